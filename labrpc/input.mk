# The Makefile includes this file, which reads make's command line and checks it for mistakes.

comma = ,
goals = $(or $(MAKECMDGOALS),help)

# $(typed.NAME) is a variable's value if it was set on the command line, and otherwise empty.
typed_names := $(sort $(foreach name,$(.VARIABLES),$(if $(findstring command line,$(origin $(name))),$(name))))
$(foreach name,$(typed_names),$(eval typed.$(name) := $$($(name))))

# $(call lab_named,NAME) is the folder of the lab with this full name, short name or number, or empty. full_name keeps
# unknown names.
labs     := $(patsubst $(top)/%/.,%,$(wildcard $(top)/lab[0-9]*-*/.))
lab_named = $(foreach short,$(patsubst ./%,%,$(1:/=)),$(filter $(short) $(short)-% lab$(short)-%,$(labs)))
full_name = $(if $(filter 1-1,$(words $1)-$(words $(call lab_named,$1))),$(call lab_named,$1),$1)

# On the command line, LABS means the same as LAB, and PARTS the same as PART.
singular     = $(patsubst LABS,LAB,$(patsubst PARTS,PART,$1))
typed_labs  := $(call full_name,$(or $(typed.LAB),$(typed.LABS)))
typed_parts := $(or $(typed.PART),$(typed.PARTS))
ifneq ($(filter-out $(typed_labs),$(call full_name,$(typed.LABS))),)
$(error LAB and LABS mean the same, so write only one of them)
endif
ifneq ($(filter-out $(typed_parts),$(typed.PARTS)),)
$(error PART and PARTS mean the same, so write only one of them)
endif
override LAB  := $(or $(typed_labs),$(call full_name,$(LAB)))
override PART := $(or $(typed_parts),$(PART))

# To make, any value means yes, so these values are removed from the switches.
no = 0 n no false off N No NO False FALSE Off OFF
$(foreach name,SOLUTIONS RACE PAUSES APPLIED,$(if $(filter $(no),$($(name))),$(eval override $(name) =)))

# This table lists the variables that each target uses. If you type one of ours that no requested target uses, make
# warns you. If the row has the name with a "!", make stops instead. LABS stands for a list, and LAB for a single lab.
# grader/input.mk has the rows for the staff's targets.
uses.help   =
uses.test   = LAB $(if $(LAB),PART TEST SEED RACE $(staff_options),!PART !TEST $(if $(SOLUTIONS),!SOLUTIONS))
uses.stress = LAB $(if $(LAB),PART,!PART) TEST RUNS SEED RACE $(staff_options)
uses.replay = LAB $(if $(LAB),,!PART) TEST RUNS SEED RACE $(staff_options)
uses.show   = LAB $(if $(LAB),,!PART) TEST
uses.lint   = LAB $(if $(LAB),,!PART)

ours = LAB LABS PART PARTS TEST RUNS SEED RACE SOLUTIONS

# No target uses these likely slips, so they always get a message.
misspelt = lab labs part parts test runs seed race solutions RUN SEEDS SOLUTION

# A target's advice ends the messages about its variables.
needs_lab     = $(if $(LAB),,Its other variables need a lab$(comma) so add LAB=$(some_lab).)
advice.help   = It just lists the targets. To run tests, use make test LAB=$(some_lab).
advice.test   = $(or $(needs_lab),$(if $(typed.RUNS),To try many seeds$(comma) use make stress.))
advice.stress = $(needs_lab)
advice.replay = $(needs_lab)
advice.show   = $(needs_lab)
advice.lint   = $(needs_lab)

digits      = 0 1 2 3 4 5 6 7 8 9
lab_of_part = $(firstword $(foreach n,$(digits),$(if $(filter $n%,$(typed_parts)),$(call lab_named,lab$n))))
some_lab    = $(or $(LAB),$(lab_of_part),FOLDER)

# The Makefile's last line runs the checks. In each of them, $(goal) is a requested target.
check_input = $(check_words) $(foreach goal,$(checked),$(check_one_lab) $(check_refused)) $(check_unused)
has_row     = $(filter file,$(origin uses.$1))
checked     = $(strip $(foreach goal,$(goals),$(if $(call has_row,$(goal)),$(goal))))
stop        = $(error $(strip make $(goal) $1)$(newline))

# make adds a full stop to an error. A line break keeps it out of a command that you might copy.
define newline


endef

# $(call settings,NAMES) repeats typed variables as NAME=VALUE, with quotes if the shell needs them.
settings       = $(foreach name,$1,$(name)=$(call quoted,$(typed.$(name))))
shell_symbols  = | * ? [ ( ) ^ $$ \ & ; < >
quoted         = $(if $(strip $(word 2,$1) $(foreach c,$(shell_symbols),$(findstring $c,$1))),'$1',$1)
typed_settings = $(call settings,$(typed_names))
given          = $(foreach name,$(ours) $(misspelt),$(if $(typed.$(name)),$(name)))
usable         = $(filter-out !%,$(uses.$(goal)))
right_ones     = Here, make $(goal) uses $(if $(usable),only $(subst $() ,$(comma) ,$(usable)),no variables). $(advice.$(goal))

lab_list      = $(subst $(comma), ,$(typed_labs))
check_one_lab = $(if $(and $(word 2,$(lab_list)),$(filter LAB,$(usable))),\
	$(call stop,takes one lab at a time: write LAB=$(firstword $(lab_list))))

refused       = $(strip $(foreach name,$(given),$(if $(filter !$(call singular,$(name)),$(uses.$(goal))),$(name))))
check_refused = $(if $(refused),$(call stop,can't use $(call settings,$(refused)). $(right_ones)))

# An unknown variable that names a file or folder was probably meant as input. That doesn't apply to the variables that
# Go, the system or our commands read, or to those that the makefiles define.
external  = GO% CGO_% GCCGO CC CC_% CXX CXX_% CPP FC AR AS LD %FLAGS PKG_CONFIG% SDKROOT DEVELOPER_DIR LD_% DYLD_%
external += PATH CPATH LIBRARY_PATH %_INCLUDE_PATH HOME PWD SHELL MAKE% TMPDIR TMP TEMP TZ ZONEINFO BROWSER EDITOR PAGER
external += XDG_% GIT_% SSH_% SSL_% CCACHE_% PG% DISTLABS_% GRADER_%
is_defined    = $(shell grep -l '^$1 *[?:]*=' $(MAKEFILE_LIST))
unknown_names = $(filter-out $(ours) $(misspelt) $(external),$(typed_names))
unknown_paths = $(foreach name,$(unknown_names),$(if $(call existing_path,$(name)),$(if $(call is_defined,$(name)),,$(name))))

# Without "/.", make would take a folder such as "class (1)" for a member of an archive.
existing_path = $(if $(typed.$1),$(wildcard $(escaped_value) $(escaped_value)/.))
escaped_value = $(subst $() ,\ ,$(typed.$1))

# A target without a row may use any variable, and a sub-make inherits variables that were meant for its parent.
used         = $(call singular,$(foreach goal,$(checked),$(usable)))
unused       = $(strip $(foreach name,$(given) $(unknown_paths),$(if $(filter $(call singular,$(name)),$(used)),,$(name))))
stay_quiet   = $(filter-out $(checked),$(goals))$(filter-out 0,$(MAKELEVEL))
check_unused = $(if $(stay_quiet),,$(if $(unused),\
	$(warning $(strip make $(goals) ignores $(call settings,$(unused)). $(foreach goal,$(checked),$(right_ones))))))

# Without LAB= in front of it, make would take a lab's folder for a second target, which needs no work.
targets       = $(shell sed -n -e 's/^\.PHONY://p' -e '/=/d' -e 's/^\([a-zA-Z][^:]*\):.*/\1/p' $(MAKEFILE_LIST))
strays        = $(filter-out $(filter-out out,$(targets)),$(goals))
real_goals    = $(or $(filter-out $(strays),$(goals)),$(if $(strip $(call lab_named,$(goals))),test))
unknown_words = $(strip $(foreach stray,$(strays),$(if $(call variable_for,$(stray)),,$(stray))))
corrected     = make $(real_goals) $(foreach stray,$(strays),$(call variable_for,$(stray))=$(stray)) $(typed_settings)
check_words   = $(foreach goal,$(if $(strays),$(firstword $(real_goals))),$(call stop,doesn't understand "$(strays)". \
	$(or $(stray.$(goal)),$(if $(unknown_words),Write options as NAME=VALUE; make help has examples.,Run: $(corrected)))))

# $(call variable_for,WORD) is the variable that a word looks like a value of, or empty.
part_names   = $(foreach n,$(digits),$(addprefix $n,A B C D E F K P a b c d e f k p))
variable_for = $(if $(call lab_named,$1),LAB,$(if $(filter Test%,$1),TEST,$(if $(filter $(part_names),$(subst $(comma), ,$1)),PART)))
