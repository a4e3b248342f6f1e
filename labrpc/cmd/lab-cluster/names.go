package main

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"distlabs/labrpc/cluster/control"
)

// The user selects a node by its number. If the cluster has groups, 2.1 is server 1 of group 2, 0.1 is server 1 of the
// placement service, and 2 stands for all servers of group 2.

// services returns the services of the cluster. The caller holds s.mu.
func (s *starter) services() []control.Service { return control.Divide(len(s.nodes), s.options.Groups) }

// name returns the name of a node for messages. The caller holds s.mu.
func (s *starter) name(number int) string { return control.NameOf(number, s.services()) }

// capital returns a name for the beginning of a sentence.
func capital(name string) string {
	first, size := utf8.DecodeRuneInString(name)
	return string(unicode.ToUpper(first)) + name[size:]
}

// short returns what the user types for a node.
func short(number int, services []control.Service) string {
	if len(services) == 1 {
		return strconv.Itoa(number)
	}
	service := control.ServiceOf(number, services)
	return fmt.Sprintf("%d.%d", service, slices.Index(services[service].Nodes, number))
}

// read returns the nodes that a text such as "0,2" or "1.0,2" selects. Without groups, their numbers may be too large.
func read(text string, services []control.Service) (nodes []int, err error) {
	if text == "" {
		return nil, nil
	}
	for word := range strings.SplitSeq(text, ",") {
		word = strings.TrimSpace(word)
		if len(services) > 1 {
			selected, err := readGroup(word, services)
			if err != nil {
				return nil, err
			}
			nodes = append(nodes, selected...)
			continue
		}
		n, err := strconv.Atoi(word)
		if err != nil || n < 0 {
			return nil, fmt.Errorf("%q is not a node number", word)
		}
		nodes = append(nodes, n)
	}
	return nodes, nil
}

// readGroup returns the nodes that a word such as "2.1" or "2" selects.
func readGroup(word string, services []control.Service) ([]int, error) {
	first, second, one := strings.Cut(word, ".")
	group, err := strconv.Atoi(first)
	server := 0
	if err == nil && one {
		server, err = strconv.Atoi(second)
	}
	switch {
	case err != nil || group < 0 || server < 0:
		return nil, fmt.Errorf("%q is not a server; 2.1 is server 1 of group 2, 0.1 is server 1 of the placement "+
			"service, and 2 means all servers in group 2", word)
	case group >= len(services):
		return nil, fmt.Errorf("there is no group %d; the groups are 1 to %d, and 0 is the placement service",
			group, len(services)-1)
	case server >= len(services[group].Nodes):
		return nil, fmt.Errorf("%s has no server %d; its servers are 0 to %d",
			services[group].Name, server, len(services[group].Nodes)-1)
	case one:
		return services[group].Nodes[server : server+1], nil
	}
	return services[group].Nodes, nil
}
