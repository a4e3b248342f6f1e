package raft_test

import "distlabs/lab4-raft/rafttest"

// tolerant is for a graded test that leaves all slips to other tests; see [rafttest.Slips].
func tolerant(o options) options {
	o.Tolerate = rafttest.AnySlip
	return o
}
