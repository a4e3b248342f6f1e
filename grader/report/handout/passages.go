package handout

import (
	"html"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	table "github.com/yuin/goldmark/extension/ast"
)

// A Passage is a place that a search can lead to: a section, a fold or a rule's definition.
type Passage struct {
	ID    string // in the HTML document
	Title string
	Under string   // the heading of its part, or else the page's title
	Text  string   // one line for each paragraph or row
	Terms []string // the terms that it emphasises, which is how handouts introduce them
	Rules []string // the rules that it defines

	Answers map[string]string // for each term that is in a folded answer, the ID of the fold
}

// maxTermWords tells a term from an emphasised sentence, such as a caption.
const maxTermWords = 4

var (
	answerSummary   = regexp.MustCompile(`(?i)\b(answer|solution|hint|spoiler)s?\b|\?`)
	standardSummary = regexp.MustCompile(`^(Common mistakes|Rules)\b`) // these folds end every part
	ruleInProse     = regexp.MustCompile(`under the rule name (\w+)`)  // a whole section defines this rule
)

// Passages splits the page into passages. It leaves out the text of folded answers, but adds their terms and tests to
// the section with the question. Call it before [Page.Render], which changes the page.
func (p *Page) Passages() []*Passage {
	s := splitter{page: p}
	s.current = s.add("", p.Title())
	for _, n := range nodes(p.doc) {
		s.visit(n)
	}
	return slices.DeleteFunc(s.all, func(passage *Passage) bool { return passage.ID == "" && passage.Text == "" })
}

// A splitter holds the state of [Page.Passages].
type splitter struct {
	page *Page
	all  []*Passage
	part Heading // of the current part, or zero
	position
	outside []position // where to continue after each open fold
}

type position struct {
	current  *Passage
	inAnswer bool
	answerID string // of the answer's fold; "" outside an answer, or if the fold has no summary
}

func (s *splitter) add(id, title string) *Passage {
	passage := &Passage{ID: id, Title: title, Under: s.page.Title()}
	if s.part.Text != "" {
		passage.Under = s.part.Text
	}
	s.all = append(s.all, passage)
	return passage
}

func (s *splitter) visit(n ast.Node) {
	if block, ok := n.(*ast.HTMLBlock); ok {
		s.visitFolds(block)
	}
	isTestInAnswer := s.inAnswer && n.Kind() == ast.KindCodeSpan && strings.HasPrefix(s.page.words(n), "Test")
	if n.Kind() == ast.KindEmphasis || isTestInAnswer {
		if term := s.page.words(n); len(term) > 1 && len(strings.Fields(term)) <= maxTermWords {
			s.addTerm(term)
		}
	}
	if s.inAnswer {
		return
	}
	switch n := n.(type) {
	case *ast.Heading:
		heading := Heading{Level: n.Level, Text: s.page.words(n)}
		if heading.Part() != "" {
			s.part = heading
		} else if heading.Level <= s.part.Level {
			s.part = Heading{}
		}
		s.current = s.add(idOf(n), heading.Text)
	case *ast.Paragraph, *ast.TextBlock:
		s.visitParagraph(s.page.words(n))
	case *ast.FencedCodeBlock, *ast.CodeBlock:
		s.current.Text += string(n.Lines().Value(s.page.source))
	case *table.TableRow:
		s.visitRow(n)
	}
}

func (s *splitter) addTerm(term string) {
	s.current.Terms = append(s.current.Terms, term)
	if s.answerID == "" {
		return
	}
	if s.current.Answers == nil {
		s.current.Answers = make(map[string]string)
	}
	s.current.Answers[term] = s.answerID
}

func (s *splitter) visitParagraph(text string) {
	s.current.Text += text + "\n"
	if m := ruleInProse.FindStringSubmatch(text); m != nil {
		s.current.Rules = append(s.current.Rules, m[1])
	}
}

func (s *splitter) visitRow(row *table.TableRow) {
	var cells []string
	for cell := row.FirstChild(); cell != nil; cell = cell.NextSibling() {
		cells = append(cells, s.page.words(cell))
	}
	names := s.page.definedIn(row)
	if names == nil {
		s.current.Text += strings.Join(cells, " · ") + "\n"
		return
	}
	rule := s.add(idOf(row), strings.Join(names, ", "))
	rule.Rules = names
	rule.Text = strings.Join(cells[1:], " · ")
}

// visitFolds enters and leaves folds. Instructors write folds too, so a fold counts as an answer if it follows a
// question, if it has no summary, or if its summary asks a question or announces an answer.
func (s *splitter) visitFolds(block *ast.HTMLBlock) {
	before := block.PreviousSibling()
	afterQuestion := before != nil && strings.Contains(s.page.words(before), "?")
	for _, m := range foldPieces(block, s.page.source) {
		last := len(s.outside) - 1
		switch piece, summary := m[0], m[1]; {
		case opensFold(piece):
			s.outside = append(s.outside, s.position)
			s.inAnswer = true // until its summary shows otherwise
		case last < 0:
		case piece == "</details>":
			s.position, s.outside = s.outside[last], s.outside[:last]
		case summary != "" && !s.outside[last].inAnswer:
			title := html.UnescapeString(codeMarks.Replace(summary))
			if afterQuestion && !standardSummary.MatchString(title) || answerSummary.MatchString(title) {
				s.current.Text += title + "\n"
				s.answerID = idOf(block)
			} else {
				s.position = position{current: s.add(idOf(block), title)}
			}
		}
	}
}

var codeMarks = strings.NewReplacer("`", "", "<code>", "", "</code>", "")
