# With SOLUTIONS=1, make test, stress and replay run on the reference solution, and TEST can select hidden tests. This
# file is also read in a lab's folder.

# $(call matching,FILES,REGEXP) lists the tests in some files whose names match, or nothing if REGEXP is empty.
matching = $(if $2,$(shell sed -n 's/^func \(Test[A-Za-z0-9_]*\).*testing\.T.*/\1/p' /dev/null $(wildcard $1) | grep -E -e '$2' 2>/dev/null))
hidden_tests = $(call matching,$(top)/grader/hidden/$(LAB)/*_test.go,$1)

ifneq ($(and $(LAB),$(SOLUTIONS)),)
# The overlay adds the public tests to the hidden suite, but not the further tests or the student's own. If TEST matches
# those too, both packages are tested.
selected       = $(if $(filter replay,$@),^$(TEST)$$,$(typed.TEST))
ungraded_tests = $(call matching,$(top)/$(LAB)/further_test.go $(top)/$(LAB)/own_test.go,$(selected))
in_lab         = $(lab) $1 -overlay out/_overlay/$(LAB)/overlay.json
in_suite       = $(if $(ungraded_tests),$(in_lab) && )$(in_lab) -package grader/hidden/$(LAB)
run_tests      = $(if $(call hidden_tests,$(selected)),$(in_suite),$(in_lab))

test stress replay: reference-overlay
.PHONY: reference-overlay
reference-overlay:
	@$(go_at_top) run ./grader overlay -lab $(LAB) >/dev/null
else ifneq ($(LAB),)
only_hidden = $(if $(call matching,$(top)/$(LAB)/*_test.go,$(typed.TEST)),,$(call hidden_tests,$(typed.TEST)))
$(foreach goal,$(filter test stress replay,$(goals)),$(if $(only_hidden),\
	$(warning make $(goal) runs hidden tests only on the reference solution. Run: make $(goal) $(typed_settings) SOLUTIONS=1)))
endif
