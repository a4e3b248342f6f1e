package handout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRender(t *testing.T) {
	for name, c := range map[string]struct{ page, want string }{
		"a fold": {
			"<details>\n<summary>Why `x` & y?</summary>\n\n*So.*\n\n</details>",
			"<details>\n<summary id=\"fold-why-x--y\">Why <code>x</code> &amp; y?</summary>\n" +
				"<p><em>So.</em></p>\n</details>",
		},
		"a fold without an end": {"<details>\n\nText", "<details>\n<p>Text</p>\n</details>"},
		"an end without a fold": {"</details>", "&lt;/details&gt;"},
		"a script":              {"<script>x()</script>", "&lt;script&gt;x()&lt;/script&gt;"},
		"an attribute":          {"<details ontoggle=x()>", "&lt;details ontoggle=x()&gt;"},
		"HTML in a line":        {"a <b>c<!-- d -->", "<p>a &lt;b&gt;c</p>"},
		"a link to a script":    {"[a](javascript:x())", `<p><a href="">a</a></p>`},
		"a section that has moved": {
			`<a id="old" href="b.md#new"></a>`,
			`<p><a href="b.md#new" hidden="" id="old"></a></p>`,
		},
		"a figure": {
			"![a](b.svg)",
			`<p><span class="figure on-white" tabindex="0"><img alt="a" src="here/b.svg"></span></p>`,
		},
		"a figure of other site": {"![a](https://example.org/b)", `<p><a href="https://example.org/b">a</a></p>`},
		"HTML in a summary": {
			"<details><summary><img src=x></summary></details>",
			`<details><summary id="fold-img-srcx">&lt;img src=x&gt;</summary></details>`,
		},
		"Go": {
			"```go\nif a < 1 { // <b>\n```",
			`<pre tabindex="0"><code><span class="keyword">if</span> a &lt; <span class="literal">1</span> { ` +
				`<span class="comment">// &lt;b&gt;</span>` + "\n</code></pre>",
		},
	} {
		body, err := Parse([]byte(c.page), make(IDs)).Render(Addresses{
			Link:   func(destination string) string { return destination },
			Figure: func(destination string) (string, []byte, error) { return "here/" + destination, nil, nil },
		})
		require.NoError(t, err, name)
		require.Equal(t, c.want, strings.TrimSpace(string(body)), name)
	}
}
