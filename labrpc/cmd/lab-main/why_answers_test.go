package main

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/tool/why"
)

// All answers share the time that the student gives, and it is real time.
func TestShare(t *testing.T) {
	c := explainer{limit: time.Hour, began: time.Now(), spent: 2 * time.Hour}
	require.Greater(t, c.share(why.LineTime, 3), 10*time.Minute)
	require.LessOrEqual(t, c.share(why.LineTime, 3), 20*time.Minute)
	c.began = c.began.Add(-2 * time.Hour)
	require.Equal(t, minAnswerTime, c.share(why.LineTime, 3))

	usual := explainer{spent: processors * time.Second}
	require.Equal(t, (why.LineTime-time.Second)/2, usual.share(why.LineTime, 2))
}

// A search that has found nothing continues if there was little time for it.
func TestFinalAnswers(t *testing.T) {
	var line, page explainer
	page.engine.First = "9A"
	short := why.Answer{Kind: why.Nothing, Tried: why.Tried{Time: time.Second}}
	require.False(t, line.final(&short, 4*time.Second))
	require.True(t, line.final(&short, 2*time.Second))
	require.True(t, page.final(&short, 4*time.Second))
	short.Tried.Unfinished = 1
	require.False(t, page.final(&short, time.Second))
	require.True(t, line.final(&why.Answer{Kind: why.Stated}, time.Hour))
}
