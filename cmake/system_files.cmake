# Touches the empty file STAMP if a file below PATHS has changed since the last call. It compares the times of the last change
# of status, which the kernel sets and no program can keep.
cmake_minimum_required(VERSION 3.25...4.4)
set(existing)
foreach(path ${PATHS})
  if(EXISTS ${path})
    list(APPEND existing ${path})
  endif()
endforeach()
list(REMOVE_DUPLICATES existing)

# A folder that this user cannot read has nothing that the compiler includes.
execute_process(COMMAND find -H ${existing} -readable -printf "%p %C@\n" -o -prune
  OUTPUT_VARIABLE listing COMMAND_ERROR_IS_FATAL ANY)
string(MD5 state "${listing}")
set(earlier)
if(EXISTS ${STAMP} AND EXISTS ${STAMP}.state)
  file(READ ${STAMP}.state earlier)
endif()
if(NOT state STREQUAL earlier)
  file(TOUCH ${STAMP})
  file(WRITE ${STAMP}.state ${state})
endif()
