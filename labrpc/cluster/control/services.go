package control

import (
	"fmt"
	"slices"
	"strings"
)

// A Service is a set of nodes with a leader of their own.
type Service struct {
	Name   string // such as "group 2"; "" if the cluster has only one service
	Nodes  []int
	Leader int // the leading node, or -1
}

// Of returns a phrase that names the service in a sentence, such as " of group 2", or "" if it is the only service.
func (s Service) Of() string {
	switch s.Name {
	case "":
		return ""
	case placement:
		return " of the placement service"
	}
	return " of " + s.Name
}

const placement = "placement" // the name of service 0 if there are groups

// Divide returns the services of a cluster, without their leaders. With groups, service 0 is the placement service, and
// the others are the groups. All services are of the same size. Without groups there is one service.
func Divide(nodes, groups int) []Service {
	services := make([]Service, 1+groups)
	for i := range services {
		services[i].Leader = -1
		if groups > 0 {
			services[i].Name = fmt.Sprint("group ", i)
		}
	}
	if groups > 0 {
		services[0].Name = placement
	}
	for node := range nodes {
		s := &services[node*len(services)/nodes]
		s.Nodes = append(s.Nodes, node)
	}
	return services
}

// ServiceOf returns the index of the service to which a node belongs. It is -1 for clients.
func ServiceOf(node int, services []Service) int {
	return slices.IndexFunc(services, func(s Service) bool { return slices.Contains(s.Nodes, node) })
}

// NameOf returns the name of a node, such as "node 7" or "group 2, server 1".
func NameOf(node int, services []Service) string {
	if i := ServiceOf(node, services); i >= 0 && services[i].Name != "" {
		return fmt.Sprintf("%s, server %d", services[i].Name, slices.Index(services[i].Nodes, node))
	}
	return fmt.Sprint("node ", node)
}

// Sides describes the partition, such as "0 | 1, 2" or "group 2, server 0 | placement; group 1; group 2, servers 1, 2".
func (s Status) Sides() string {
	var sides []string
	for _, side := range s.Groups {
		sides = append(sides, list(side, s.Services))
	}
	return strings.Join(sides, " | ")
}

// list describes some nodes.
func list(nodes []int, services []Service) string {
	numbers := func(nodes []int) string { return strings.ReplaceAll(strings.Trim(fmt.Sprint(nodes), "[]"), " ", ", ") }
	var parts []string
	for _, s := range services {
		var places []int // of the nodes that belong to this service
		for i, node := range s.Nodes {
			if slices.Contains(nodes, node) {
				places = append(places, i)
			}
		}
		switch {
		case s.Name == "":
			return numbers(nodes)
		case len(places) == len(s.Nodes):
			parts = append(parts, s.Name)
		case len(places) == 1:
			parts = append(parts, fmt.Sprintf("%s, server %d", s.Name, places[0]))
		case len(places) > 1:
			parts = append(parts, fmt.Sprintf("%s, servers %s", s.Name, numbers(places)))
		}
	}
	return strings.Join(parts, "; ")
}
