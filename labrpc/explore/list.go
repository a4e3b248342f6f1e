package explore

import (
	"encoding/json"
	"fmt"
	"strings"
)

// An Item is an element of a state that is a list.
type Item struct {
	Name   string `json:"name"`             // by which a violation marks it; see package about
	Text   string `json:"text,omitempty"`   // what a picture shows instead of the name; may be ""
	Remark string `json:"remark,omitempty"` // follows in brackets; may be ""
}

// Named returns an item that a picture shows as its name.
func Named[T any](name T) Item { return Item{Name: fmt.Sprint(name)} }

func (i Item) String() string {
	text := i.Text
	if text == "" {
		text = i.Name
	}
	if i.Remark != "" {
		text += " (" + i.Remark + ")"
	}
	return text
}

// List returns a state that lists elements, so that a violation can mark one of them. The state keeps its Value if
// there are no elements. It leaves out those after the first most.
func List[T any](s State, elements []T, most int, describe func(T) Item) State {
	var list struct {
		Items []Item `json:"items"`
		IsCut bool   `json:"cut,omitempty"`
	}
	if len(elements) == 0 {
		return s
	}
	var texts []string
	for _, element := range elements[:min(most, len(elements))] {
		item := describe(element)
		list.Items = append(list.Items, item)
		texts = append(texts, item.String())
	}
	if list.IsCut = len(elements) > most; list.IsCut {
		texts = append(texts, "…")
	}
	data, _ := json.Marshal(list) // strings have no errors
	s.Value, s.Data = strings.Join(texts, ", "), string(data)
	return s
}
