package labcheck

// A knownFailure is a run of a students' test that a mutant is known to fail.
type knownFailure struct {
	test string
	seed uint64 // one of otherSeeds, or 0 for the test's default seed
}

// knownFailures lists the mutants for which TestCostlyStudentsFindMutants would otherwise search for seconds. Run that
// test with -v to see the times and the failing runs. An outdated entry only costs time, because the search follows.
var knownFailures = map[string]knownFailure{
	"E123-election-travels-a-hundred-hops":                {test: "TestFurtherLargeRing2C", seed: 4},
	"E76-asks-only-whether-the-holder-is-up":              {test: "TestFurtherTwoCoordinators2D"},
	"F16-deposed-leader-never-runs":                       {test: "TestFurtherGenerated4A", seed: 1},
	"F17-commit-index-goes-back":                          {test: "TestFurtherGenerated4B"},
	"K20b-executes-while-it-loads":                        {test: "TestCrashesAndSnapshots5B", seed: 4},
	"R113-second-snapshot-is-forgotten":                   {test: "TestFurtherGeneratedWithPauses4D"},
	"R118-does-not-wait-for-a-slow-service":               {test: "TestFurtherGenerated4B"},
	"R127-voter-with-an-empty-log":                        {test: "TestFurtherGenerated4D"},
	"R128-commands-postpone-heartbeats":                   {test: "TestFurtherGenerated4B", seed: 1},
	"R132-late-reply-confirms-a-newer-snapshot":           {test: "TestFollowerTakesOverASnapshot4D", seed: 3},
	"R135-loser-forgets-its-vote":                         {test: "TestFurtherGenerated4C", seed: 2},
	"R168-follower-reports-its-last-entry":                {test: "TestAgreementAfterABadNetwork4B", seed: 4},
	"R171-snapshot-reply-without-term":                    {test: "TestFurtherGenerated4D"},
	"R174-received-vote-delays":                           {test: "TestFurtherGenerated4A", seed: 5},
	"R194-appliers-take-turns":                            {test: "TestFurtherGenerated4B"},
	"R211-refuses-forever-after-a-repeated-snapshot":      {test: "TestFurtherGenerated4D"},
	"R213-lonely-leader-keeps-its-acknowledgements":       {test: "TestFurtherLeaderIsReElected4B"},
	"R223-no-op-and-late-reply-confirms-a-newer-snapshot": {test: "TestSnapshotsOnABadNetwork4D", seed: 3},
	"R67-old-commands-after-the-snapshot":                 {test: "TestFurtherGenerated4D"},
	"R71-kill-does-nothing":                               {test: "TestFurtherKilledLeader4A"},
	"R81-commit-index-falls":                              {test: "TestFurtherGenerated4B"},
	"R87-sends-again-without-waiting":                     {test: "TestFurtherFewRequests4B"},
	"S15-waits-for-the-other-client":                      {test: "TestFurtherMoveIsInterrupted5E"},
	"S37-completed-for-the-wrong-group":                   {test: "TestFurtherMoveIsInterrupted5E"},
}
