# ccache, set up so that all checkouts of a machine share their results, and the rule that compiles again when the system's
# files change. Decision 1 in docs/decisions explains both. A project that includes our libraries gets neither.
if(NOT ZKP_NETWORK AND NOT ZKP_ONLY_FILES)
  return()
endif()

find_program(ZKP_CCACHE ccache)
if(ZKP_CCACHE AND CMAKE_GENERATOR STREQUAL Ninja)
  # The build folder may be a link to another disk.
  file(REAL_PATH ${CMAKE_BINARY_DIR} real_build)
  file(REAL_PATH ${PROJECT_SOURCE_DIR} to_checkout)
  cmake_path(RELATIVE_PATH to_checkout BASE_DIRECTORY ${real_build})
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_CURRENT_LIST_DIR}/compile ${CMAKE_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${to_checkout})
  if(ZKP_STANDALONE)
    set(CMAKE_C_COMPILER_LAUNCHER ${CMAKE_CXX_COMPILER_LAUNCHER})
  endif()
  # Assertions, sanitizers and debuggers then name a file as src/base/hex.cpp.
  add_compile_options(-ffile-prefix-map=${to_checkout}/= -fdebug-compilation-dir=. "SHELL:-Xclang -fno-pch-timestamp")
  if(ZKP_COVERAGE)
    # A precompiled header names its files by the folder that cmake/compile gives Clang, in which gcovr would not find them.
    add_compile_options(-ffile-prefix-map=/proc/self/cwd/${to_checkout}/=)
  endif()
else()
  add_compile_options(-ffile-prefix-map=${PROJECT_SOURCE_DIR}/=)
endif()

# Ninja compares time stamps, but a package's files keep those of the day on which it was made. So each source includes an
# empty header, which is touched when a file of the system has changed. ccache then finds what really depends on that file.
set(ZKP_SYSTEM_STAMP ${PROJECT_BINARY_DIR}/system_files.h)
add_custom_target(system_files
  COMMAND ${CMAKE_COMMAND} -DSTAMP=${ZKP_SYSTEM_STAMP}
    "-DPATHS=${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES};${ZKP_SYSTEM_PATHS}"
    -P ${CMAKE_CURRENT_LIST_DIR}/system_files.cmake
  BYPRODUCTS ${ZKP_SYSTEM_STAMP} COMMENT "Looking for changed files of the system" VERBATIM)
add_compile_options("SHELL:-include \"${ZKP_SYSTEM_STAMP}\"")
