# In this folder, make test PART=… is the same as make test LAB=… PART=… in the course's top folder.
# This file belongs to the course. Do not submit it.

.PHONY: help test stress replay show lint

help test stress replay show lint:
	@echo "The commands and paths below are for the course's top folder (cd ..)." >&2
	@$(MAKE) --no-print-directory -C .. $@ LAB=lab1-clocks
