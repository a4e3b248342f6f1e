package browsertest

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// axeFile is where make axe installs axe-core, below the folder of the course.
const axeFile = "out/_npm/node_modules/axe-core/axe.min.js"

// An Auditor finds barriers to accessibility in pages, with axe-core.
type Auditor struct{ script string }

// NewAuditor reads the installed copy of axe-core: the file named by the environment variable AXE_CORE, or else the
// file that make axe installs. It skips t if there is none.
func NewAuditor(t *testing.T) *Auditor {
	t.Helper()
	if file := os.Getenv("AXE_CORE"); file != "" {
		script, err := os.ReadFile(file)
		require.NoError(t, err)
		return &Auditor{string(script)}
	}
	dir, err := os.Getwd()
	require.NoError(t, err)
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if script, err := os.ReadFile(filepath.Join(dir, filepath.FromSlash(axeFile))); err == nil {
			return &Auditor{string(script)}
		}
	}
	t.Skip("axe-core is not installed; run make axe to install it")
	return nil
}

// serious lists the serious and critical violations, with the first elements of each.
const serious = `axe.run({iframes: false, resultTypes: ["violations"]}).then(result => result.violations
	.filter(v => v.impact === "serious" || v.impact === "critical")
	.flatMap(v => v.nodes.slice(0, 3).map(node => v.id + ": " + node.html.slice(0, 200) + "\n" + node.failureSummary))
	.join("\n"))`

// Serious returns a description of the serious and critical barriers in a page, or "". It does not look into frames.
func (a *Auditor) Serious(p *Tab) string {
	p.t.Helper()
	if p.Eval(`typeof axe`) == "undefined" {
		p.Eval(a.script + ";0")
	}
	return p.Eval(serious).(string)
}
