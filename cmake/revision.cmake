# Writes the commit to OUTPUT, as C++. An unchanged file stays as it is, so that nothing is compiled again.
# In images, which have no repository, ZKP_REVISION is the commit.
cmake_minimum_required(VERSION 3.25...4.4)
set(revision "$ENV{ZKP_REVISION}")
if(EMSCRIPTEN)
  set(revision "")  # its linker generates all code, which would take a minute after each commit
elseif(NOT revision)
  execute_process(COMMAND git rev-parse HEAD
    WORKING_DIRECTORY ${SOURCE} OUTPUT_VARIABLE revision OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  execute_process(COMMAND git status --porcelain --untracked-files=no
    WORKING_DIRECTORY ${SOURCE} OUTPUT_VARIABLE changes ERROR_QUIET)
  if(changes)
    string(APPEND revision "-changed")
  endif()
endif()
file(CONFIGURE OUTPUT ${OUTPUT} CONTENT "#pragma once\n#define ZKP_REVISION \"@revision@\"\n" @ONLY)
