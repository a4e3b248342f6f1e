package kvraft_test

import "distlabs/lab5-kvraft/kvtest"

// tolerant is for a graded test that leaves all slips to other tests; see [kvtest.Slips].
func tolerant(o options) options {
	o.Tolerate = kvtest.AnySlip
	return o
}
