package course

// Processors returns the number of processors for a run, in the grader and on a student's computer alike.
//
// A plain run has one, because only then does a seed repeat it. The race detector misses some races unless goroutines
// really run at the same time. It gets no more than two, because each processor makes the watchdog slower to report an
// endless loop.
func Processors(race bool) int {
	if race {
		return 2
	}
	return 1
}
