package simtest

// Measured records a short table of measurements that earn no points, such as the cost of a design. If the run passes,
// "lab test" and the student's report show these lines.
func (w *World) Measured(lines []string) {
	w.run.mu.Lock()
	defer w.run.mu.Unlock()
	w.run.result.Measured = lines
}
