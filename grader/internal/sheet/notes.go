package sheet

import (
	"regexp"
	"slices"
)

// Unlike the lists in harmless.go, these words name the dangerous cases, so a refusal in other words goes unnoticed.
// That is deliberate: a note can give any reason, and asking about every note would hold most extensions.

const (
	refusalWords = ` denied deny rejected declined refused withdrawn pending abgelehnt refusée? denegad[oa] rechazad[oa]
		rifiutat[oa] negad[oa] afgewezen отказано отклонено `

	// These words can precede a refusal that is about the request, unlike "visa denied" and "flight cancelled".
	aboutRequest = ` the this it extension request approval was is has been later now since still `
)

var (
	alwaysRefuses  = anyWord(`revoked unapproved (not|never|.*n['’]t).(yet.|been.)?(approved|granted|accepted) no.extension`)
	mayRefuse      = anyWord(refusalWords)
	refusesRequest = patternOf(`(?i)(^|\pP|\b(but|then|and)\b)\s*(` + oneOf(aboutRequest) + `\s+)*` +
		oneOf(refusalWords+` cancell?ed`) + `(\PL|$)`)
	grants = anyWord(`approved granted genehmigt bewilligt aprobad[oa] approuvée? accordée?
		approvat[oa] aprovad[oa] goedgekeurd одобрено`)
	labNumber = regexp.MustCompile(`(?i)\blab[ #_-]?(\d+)`)
)

// Contradicts reports whether a note seems to refuse an extension, or names only other labs than the given one.
func Contradicts(note, lab string) bool {
	own, named := labNumber.FindStringSubmatch(lab), labNumber.FindAllStringSubmatch(note, -1)
	isOwn := func(m []string) bool { return own == nil || m[1] == own[1] }
	isRefusal := alwaysRefuses.MatchString(note) || refusesRequest.MatchString(note) ||
		mayRefuse.MatchString(note) && !grants.MatchString(note)
	return isRefusal || named != nil && !slices.ContainsFunc(named, isOwn)
}
