package people

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestRostersLoseNoStudentsAndGainNoTitles(t *testing.T) {
	many := ""
	for i := range 30 {
		many += fmt.Sprintf("Ada Adler,a%d@example.org,Student\n", i)
	}
	for _, tc := range []struct {
		text     string
		students int
	}{
		{many + "Name,Email,Role\nZoe Zorn,z@example.org,Student", 31},
		{"Distributed Systems\nAda Adler,ada\nname,login\nZoe Zorn,zoe", 2},
		{"Ada Adler\nBen Brook\nname\nZoe Zorn", 3},
		{"Zoe Zorn\nname\nBen Brook\nAda Adler", 3},
		{"Team 1,t1\nname,login\nTeam 2,t2", 2},
		{"ada,team1\nstudent,hand_in\nben,team1", 2},
		{"ada,ada@example.org\nlogin,email", 1},
		{"Ada Adler,\nBen Brook,ben@example.org\nname,email\nZoe Zorn,zoe@example.org", 3},
		{"  Points Possible,,\n\"Adler, Ada\",7001,91\nStudent,ID,SIS User ID\n\"Zorn, Zoe\",7002,92", 2},
		{"name,section\nAda,A\nBen,\"\nCleo,B\nDan,\"", 4},
		{"Distributed Systems\nname\nAda Adler\nZoe Zorn", 2},
		{"Verteilte Systeme\nname\nAda Adler\nZoe Zorn", 2},
		{"Distributed Systems,CS425\nname,login\nAda Adler,ada", 1},
		{"Distributed Systems,2025\nname,SID\nAda Adler,91001", 1},
		{"Distributed Systems,cs425\nname,login\nAda Adler,ada", 1},
		{"Ben Brook,bb425\nname,login\nAda Adler,aa1234", 2},
		{"Kim Lee,kim@example.org,\n,,\nname,email,login\nAda Adler,a@example.org,ada", 1},
		{"Ben Brook,b@example.org,ben\n,,\nname,email,login\nAda Adler,a@example.org,ada", 2},
		{"Dozentin;Lee;kim@example.org\nVorname;Nachname;E-Mail-Adresse\nAda;Adler;a@example.org", 1},
		{"name,email\nAda,a@example.org\nTotal enrolled: 9,\nExported on 2025-10-12,", 1},
		{"name,SID\nAda,1\nBen,2\nTotal,2\n2 students\nAntal deltagare:,2\nPage 1 of 1", 2},
		{"name,SID\nAda,1\nTotal Order,2\nCount Basie,3\nStudent 4,4\ntotal5,", 5},
		{"name,note\nAda,\nBen,group: 1", 2},
		{"note,name\n,Ada\nupdated by Kim,Ben", 2},
		{"Instructor:,kim@example.org\nExported,2025-10-12\nname,email\nZoe Zorn,z@example.org", 1},
	} {
		list, err := Read(write(t, tc.text))
		require.NoError(t, err)
		assert.Len(t, list.Rows, tc.students, tc.text)
	}
}
