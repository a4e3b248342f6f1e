package cli

import (
	"path/filepath"

	"distlabs/grader/grading"
	"distlabs/grader/intake/fetch"
	"distlabs/grader/internal/disk"
	"distlabs/grader/report"
)

// keepFilesPrivate closes the files that the command will create to other accounts, unless they are meant for students.
func (c *commandLine) keepFilesPrivate() {
	destination := "out"
	switch command := c.command.(type) {
	case *releaseCommand, *solutionsCommand, *workflowCommand, *classroom50Command, *autogradeCommand:
		return
	case *regradeCommand:
		destination = command.New
	}
	for _, short := range "ro" { // -o takes precedence
		for _, flag := range c.parsed.Flags() {
			if flag.Short == short && flag.Target.String() != "" {
				destination = flag.Target.String()
			}
		}
	}
	disk.KeepNewFilesPrivate(destination)
}

// closeOldReport closes a report's files if an earlier version left them, and with them the salt, open to everybody. It
// leaves the folder alone, because the staff may have created it.
func closeOldReport(out string) {
	if disk.IsPublic(filepath.Join(out, grading.StateFile)) {
		for _, name := range append(report.Files(), grading.Lists, "grader.db", "roster.csv", grading.StateFile) {
			disk.MakePrivate(filepath.Join(out, name))
		}
	}
}

// closeOldClones closes the clones that an earlier version has fetched into a folder.
func closeOldClones(folder string) {
	for _, clone := range fetch.Clones(folder) {
		if records := fetch.RecordFolder(clone); disk.IsPublic(records) {
			disk.MakePrivate(clone, records)
		}
	}
}
