package main

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/cluster/control"
)

// announce prints that a node leads its service. The caller holds s.mu.
func (s *starter) announce(n *node) {
	s.reached(control.ServiceOf(n.number, s.services()))
	s.named = n
	term := ""
	if n.report.Term > 0 {
		term = fmt.Sprintf(" of term %d", n.report.Term)
	}
	s.say("%s is the %s%s.", capital(s.name(n.number)), s.about.Goal, term)
}

// announceOther prints which node leads if the one that was printed last no longer does. A node that was paused or
// separated from the others may have regarded itself as the leader all the time. Without terms, its reports then do not
// change when the others accept it again. The caller holds s.mu.
func (s *starter) announceOther() {
	leads := func(n *node) bool { return n.report.Leader && n.report.Term == 0 && !n.paused }
	if s.ended || s.named == nil || leads(s.named) {
		return
	}
	if i := slices.IndexFunc(s.nodes, leads); i >= 0 {
		s.announce(s.nodes[i])
	}
}

// reached records that a service has reached the goal of its lab. The caller holds s.mu.
func (s *starter) reached(service int) {
	if s.works == nil {
		s.works = make(map[int]bool)
	}
	s.works[service] = true
}

// settling is the time after which the nodes must have reached the goal of their lab.
const settling = 15 * time.Second

// checkWorks prints what to do if the student's code does not work.
func (s *starter) checkWorks() {
	s.mu.Lock()
	defer s.mu.Unlock()
	elsewhere := slices.ContainsFunc(s.nodes, func(n *node) bool { return !n.here }) // the leader may be there
	for i, service := range s.services() {
		if s.works[i] || s.ended || elsewhere {
			continue
		}
		testArgs := strings.TrimSpace(s.about.Test + " " + s.options.Part)
		s.say("There is still no %s%s. Test your code: %s test %s", s.about.Goal, service.Of(), s.self, testArgs)
		return
	}
}
