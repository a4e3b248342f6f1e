package lint

import "strings"

// Explains reports whether the mistake behind a warning could cause a test's failure. Both are given by the names of
// their rules, such as "TimeAsSeed" and "LeaderElected".
func Explains(warning, failure string) bool {
	// Package simtest declares these names, but it imports this package.
	isDeadlock := failure == "StoppedClock"
	isRace := failure == "DataRace"
	isPanic := strings.HasSuffix(failure, "Panic")
	namesOwnCause := isRace || isPanic || failure == ruleSpin.name
	switch warning {
	case ruleCopy.name, ruleReceiver.name, ruleReply.name, ruleLocalCopy.name: // a lost change can break any rule
		return true
	case ruleNoUnit.name, ruleTwoUnits.name: // so can a wait that is a million times too short or too long
		return true
	case LockHeld, MissingUnlock, ruleTwice.name:
		return isDeadlock
	case HandlerWaits:
		return !namesOwnCause
	case ruleTimeSeed.name, ruleTimeID.name:
		return !namesOwnCause && !isDeadlock
	case ruleBreak.name: // the loop may spin, or keep waiting after its timeout
		return !isRace && !isPanic && !isDeadlock
	case ruleLateAdd.name:
		return !isDeadlock && failure != ruleSpin.name
	case ruleInfinity.name:
		return !isRace && !isDeadlock
	}
	return warning == failure // BusyLoop
}
