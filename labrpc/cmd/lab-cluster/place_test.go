package main

import (
	"net"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOthersMustReachANode(t *testing.T) {
	resolve := func(_, address string) (*net.TCPAddr, error) {
		host, _, err := net.SplitHostPort(address)
		ip := net.ParseIP(host)
		if host == "ada" || host == "localhost" {
			ip = net.IPv4(127, 0, 1, 1)
		}
		return &net.TCPAddr{IP: ip}, err
	}
	for _, c := range []struct {
		here, other string
		elsewhere   bool // the other node runs on another computer
		want        string
	}{
		{"192.168.0.7:4000", "192.168.0.8:4000", true, ""},
		{"ada:4000", "ben:4000", true, "cannot reach ada:4000, because it resolves to 127.0.1.1"},
		{"127.0.0.1:4000", "192.168.0.8:4000", true, ""},
		{"ada:4000", "ada:4001", false, ""},
		{"127.0.0.1:4000", "localhost:4001", true, ""}, // from another terminal of the same computer
	} {
		here, other := &node{here: true, address: c.here}, &node{number: 1, here: !c.elsewhere, address: c.other}
		err := reachable(here, []*node{here, other}, resolve)
		if c.want == "" {
			require.NoError(t, err, c)
		} else {
			require.ErrorContains(t, err, c.want)
		}
		elsewhere := &node{address: "ada:1"}
		require.NoError(t, reachable(elsewhere, []*node{here, other}, resolve), "a node of another computer")
	}
}
