// This program prints the table of labs. Its tests add grader/labs.go and the other files of the table, whose package
// cannot be imported.
package main

import (
	"encoding/json"
	"os"
)

func main() {
	if err := json.NewEncoder(os.Stdout).Encode(labs); err != nil {
		panic(err)
	}
}
