package people

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestDelay(t *testing.T) {
	const day = 24 * time.Hour
	for status, want := range map[string][2]time.Duration{
		"Submitted for grading - 1 day 2 hours late":         {26 * time.Hour, 27 * time.Hour},
		"Submitted for grading - 2 days late - Graded":       {2 * day, 2*day + time.Hour},
		"Submitted for grading - 2 mins 47 secs late":        {167 * time.Second, 168 * time.Second},
		"Zur Bewertung abgegeben - 3 Stunden 1 Minute":       {181 * time.Minute, 182 * time.Minute},
		"Remis pour évaluation - en retard de 1 jour 2 h":    {26 * time.Hour, 27 * time.Hour},
		"Отправлено для оценивания - 1 дн. 2 час. опоздания": {26 * time.Hour, 27 * time.Hour},
		"Submitted for grading":                              {},
		"Submitted for grading - 2 weeks late":               {},
		"No submission - Assignment is overdue by: 2 days":   {},
	} {
		least, most := Row{Status: status}.Delay()
		require.Equal(t, want, [2]time.Duration{least, most}, status)
	}
}
