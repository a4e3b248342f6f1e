package intake

// IsRepository reports whether the submission is read with git.
func (h Source) IsRepository() bool {
	return h.Path != "" && len(h.Inside) == 0 && !h.ignoreGit && h.refused == nil && gitDir(h.home()) != ""
}
