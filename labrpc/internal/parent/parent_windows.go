package parent

import "os"

// Wait returns when the process that has started this one, and has this number, has ended.
func Wait(number int) {
	if p, err := os.FindProcess(number); err == nil { // otherwise it has ended already
		p.Wait()
	}
}
