package control

import (
	"cmp"
	"fmt"
	"slices"
)

// latestSaved returns the saved state with a service's most recent log, or nil if no log has been measured.
func (s Status) latestSaved(service Service) (latest *Saved) {
	for _, i := range service.Nodes {
		m := s.Nodes[i].Measured
		switch {
		case m == nil || m.Saved == nil || m.Saved.Log == nil:
		case i == service.Leader:
			return m.Saved
		case latest == nil || compareLogs(m.Saved.Log, latest.Log) > 0:
			latest = m.Saved
		}
	}
	return latest
}

// compareLogs orders two logs by their last terms, if these are known, and then by their lengths.
func compareLogs(a, b *Log) int {
	byLength := cmp.Compare(a.From+len(a.Terms), b.From+len(b.Terms))
	if len(a.Terms) == 0 || len(b.Terms) == 0 {
		return byLength
	}
	return cmp.Or(cmp.Compare(a.Terms[len(a.Terms)-1], b.Terms[len(b.Terms)-1]), byLength)
}

// Members returns the nodes on which a service runs. During a change, it also returns the former members. A change is
// known only if the nodes measure; see [Client.MeasuredStatus].
func (s Status) Members(service Service) (members, former []int) {
	saved := s.latestSaved(service)
	if len(s.Services) > 1 || saved == nil || len(saved.Servers) == 0 { // groups never change
		return service.Nodes, nil
	}
	return saved.Servers, saved.Former
}

// MissingMajority says that too few of a service's members work and reach each other. It returns "" if they are enough.
func (s Status) MissingMajority(service Service, works func(node int) bool) string {
	sides := s.Groups
	if len(sides) == 0 {
		sides = [][]int{service.Nodes}
	}
	members, former := s.Members(service)
	for i, nodes := range [][]int{members, former} {
		most := 0
		for _, side := range sides {
			isAbsent := func(node int) bool { return !slices.Contains(side, node) || !works(node) }
			most = max(most, len(slices.DeleteFunc(slices.Clone(nodes), isAbsent)))
		}
		majority := len(nodes)/2 + 1
		if len(nodes) == 0 || most >= majority {
			continue
		}
		of := service.Of()
		if i > 0 {
			of = " of the former members {" + list(nodes, s.Services) + "}, which the change still needs"
		} else if len(nodes) < len(service.Nodes) {
			of = " of the service's members {" + list(nodes, s.Services) + "}"
		}
		return fmt.Sprintf("there is no majority%s (%d of %d nodes needed, %d running and connected)",
			of, majority, len(nodes), most)
	}
	return ""
}

// MissingMajorities returns [Status.MissingMajority] for each service that has a measured log and lacks a majority. It
// assumes that nodes on other computers work.
func (s Status) MissingMajorities() (texts []string) {
	works := func(i int) bool {
		n := s.Nodes[i]
		return !n.Here || n.Up && !n.Paused && !n.Silent
	}
	for _, service := range s.Services {
		if text := s.MissingMajority(service, works); text != "" && s.latestSaved(service) != nil {
			texts = append(texts, text)
		}
	}
	return texts
}
