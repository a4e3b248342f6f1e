// Package parent lets a program notice that the process that started it has ended, even if that process was killed.
package parent
