package document

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/net/html"
	"golang.org/x/text/encoding/unicode"
)

var images = map[string][]byte{
	"my figure.png": []byte("\x89PNG\r\n"),
	"states.svg":    []byte(`<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>`),
	"page.png":      []byte("<html><script>alert(1)</script>"),
	"large.png":     []byte("\x89PNG" + strings.Repeat("x", 700)),
}

func render(text string) string {
	return string(Markdown([]byte(text), &Images{Read: func(path string) []byte { return images[path] }, Room: 1000}))
}

func TestMarkdownIsFormatted(t *testing.T) {
	const text = "# Design\r\n\r\n**Locks** in a map<key>.\r\n\r\n|a|b|\r\n|-|-|\r\n|1|2|\r\n\r\n![the *flow*](my%20figure.png) [paper](https://example.org/?a&b)\r\n"
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text)
	require.NoError(t, err)
	for _, file := range []string{text, "\ufeff" + text, utf16} {
		for _, want := range []string{
			"<h3>Design</h3>", "<strong>Locks</strong> in a map&lt;key&gt;.", "<td>2</td>",
			`<img alt="the flow" src="data:image/png;base64,iVBORw0K">`, `paper <span class="soft">(https://example.org/?a&amp;b)</span>`,
		} {
			require.Contains(t, render(file), want)
		}
	}
}

func TestAStudentsTextStaysText(t *testing.T) {
	for _, text := range []string{
		"<script>alert(1)</script>",
		"a <img src=x onerror=alert(1)> b",
		"<!-- alert(1) -->",
		"</pre></div><style>alert(1)</style>",
		"[x](javascript:alert(1))",
		"<javascript:alert(1)>",
		"![alert(1)](https://example.org/x.png)",
		"![alert(1)](//example.org/x.png)",
		"![alert(1)](page.png)",
		"![alert(1)](data:text/html;base64,PHNjcmlwdD4=)",
		`![" onload="alert(1)](states.svg)`,
		"```\"><script>alert(1)</script>\nx\n```",
		"# alert(1) {#points onclick=x}\n\u202e",
	} {
		for _, page := range []string{render(text), string(Plain([]byte(text)))} {
			require.Contains(t, page, "alert(1)", "nothing is dropped")
			require.NotContains(t, page, "\u202e")
			root, err := html.Parse(strings.NewReader(page))
			require.NoError(t, err)
			for n := range root.Descendants() {
				if n.Type == html.ElementNode {
					require.Contains(t, strings.Fields("html head body p pre code span img h3"), n.Data, page)
				}
				for _, a := range n.Attr {
					require.True(t, a.Key == "class" || a.Key == "alt" || a.Key == "src" && strings.HasPrefix(a.Val, "data:image/"), page)
				}
			}
		}
	}
}

func TestLimits(t *testing.T) {
	twice := render("![](large.png) ![](large.png) ![](none.png)")
	require.Equal(t, 1, strings.Count(twice, "<img"))
	require.Contains(t, twice, "no room for it")
	require.Contains(t, twice, "none.png isn&#39;t shown, because it is missing")

	for _, text := range []string{
		strings.Repeat("|a", 10_000) + "\n" + strings.Repeat("|-", 10_000) + strings.Repeat("\nx", 20_000),
		strings.Repeat("- a\n", 200_000),
		strings.Repeat(">", 90_000),
		strings.Repeat("- ", 40_000),
		strings.Repeat("[a](", 20_000),
		"[a]: " + strings.Repeat("x", 50_000) + "\n\n" + strings.Repeat("[a] ", 4_000),
	} {
		require.True(t, strings.HasPrefix(render(text), "<pre>"), "%.20q is shown as it was typed", text)
	}
}
