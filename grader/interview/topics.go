package interview

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"os"
	"regexp"
	"strings"

	"distlabs/grader/internal/disk"
)

// A Topic is the staff's question about a part of a lab, with its answers.
type Topic struct {
	Question string
	Because  string   // the expected answer
	Also     []string // other right answers
	Test     string   // the test that fails without the lines that the question is about
	Rule     string   // the rule that is then violated
}

var (
	topicHeading = regexp.MustCompile(`(?m)^## (\w+).*$`)
	lines        = regexp.MustCompile("^`(Test\\w+)` violates `(\\w+)`$")
)

// The beginnings of the paragraphs and the items of a list after a question.
const (
	because   = "**Because:** "
	alsoRight = "**Also right:** "
	without   = "**Without the lines:** "
)

// ReadTopics reads the questions about a lab, by part. Each question has a section, and a part may have several:
//
//	## 4A: votes
//
//	How does your program …?
//
//	**Because:** Otherwise, …
//
//	**Also right:** …
//
//	**Without the lines:** `TestLateVotesDoNotCount4A` violates `ElectionQuorum`
//
// If the file does not exist, ReadTopics returns no topics and no error.
func ReadTopics(path string) (map[string][]*Topic, error) {
	text, err := os.ReadFile(path)
	if disk.Missing(err) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	topics := make(map[string][]*Topic)
	headings := topicHeading.FindAllSubmatchIndex(text, -1)
	for i, at := range headings {
		end := len(text)
		if i+1 < len(headings) {
			end = headings[i+1][0]
		}
		part := string(text[at[2]:at[3]])
		t := new(Topic)
		for paragraph := range strings.SplitSeq(string(text[at[1]:end]), "\n\n") {
			paragraph = strings.Join(strings.Fields(paragraph), " ")
			if rest, ok := strings.CutPrefix(paragraph, because); ok {
				t.Because = rest
			} else if rest, ok := strings.CutPrefix(paragraph, alsoRight); ok {
				t.Also = append(t.Also, rest)
			} else if rest, ok := strings.CutPrefix(paragraph, without); ok {
				m := lines.FindStringSubmatch(rest)
				if m == nil {
					return nil, fmt.Errorf("%s, part %s: after %q, write `TEST` violates `RULE`",
						path, part, strings.TrimSpace(without))
				}
				t.Test, t.Rule = m[1], m[2]
			} else if t.Question == "" {
				t.Question = paragraph
			} else if paragraph != "" {
				return nil, fmt.Errorf("%s, part %s: %q is neither a question nor an answer", path, part, paragraph)
			}
		}
		if t.Question == "" || t.Because == "" || t.Test == "" {
			return nil, fmt.Errorf("%s, part %s needs a question, and paragraphs that begin with %q and %q",
				path, part, strings.TrimSpace(because), strings.TrimSpace(without))
		}
		topics[part] = append(topics[part], t)
	}
	return topics, nil
}

// topicFor chooses one of a part's questions for a student, or returns nil if there are none. The choice depends only on
// the name, so preparing a few students' pages again gives them the same questions.
func topicFor(student string, topics []*Topic) *Topic {
	if len(topics) == 0 {
		return nil
	}
	sum := sha256.Sum256([]byte(student))
	return topics[binary.BigEndian.Uint64(sum[:])%uint64(len(topics))]
}
