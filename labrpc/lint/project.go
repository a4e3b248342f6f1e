package lint

// inProject returns the rule as it applies to a student's own project. Nothing there is refused, so the rules that only
// protect the grader don't apply, and all others are warnings.
func (r rule) inProject() (adapted rule, applies bool) {
	switch r {
	case ruleImport, ruleRenamed, ruleHarness, ruleUnlisted, ruleDirect, ruleLength, ruleSystem:
		return r, false
	case ruleRandom:
		r.why = "Rerunning a seed may not reproduce a failure. Use env.Rand() instead." + virtualTime
	case ruleInfinity:
		r.why = useLargestInteger
	}
	r.warning = true
	return r, true
}
