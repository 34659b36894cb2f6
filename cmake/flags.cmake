# Compiler flags: warnings are errors; frame pointers in every build, so that a profile always has a stack.
set(CMAKE_CXX_FLAGS_DEBUG "-O1 -g1")
set(CMAKE_CXX_FLAGS_RELEASE "-O3 -g1")
# For code that does not calculate: everything but the prover. It compiles in about half the time.
set(ZKP_QUICK -O1)
if(CMAKE_BUILD_TYPE STREQUAL Debug)
  set(ZKP_QUICK -O0)
endif()
set(ZKP_TEST_LINES $<$<CONFIG:Release>:-g0>)  # tests need line tables only for the reports of sanitizers

add_compile_options(
  -Wall -Wextra -Wshadow -Wconversion -Wsign-conversion -Wnon-virtual-dtor -Woverloaded-virtual
  -Wno-missing-field-initializers -Werror -fno-omit-frame-pointer -fstack-protector-strong -pthread)
add_compile_definitions(_GLIBCXX_ASSERTIONS)

add_link_options(-fuse-ld=lld-19 -Wl,--as-needed)
add_compile_options("SHELL:-Xclang -fno-pch-timestamp")  # so that ccache can keep precompiled headers

if(ZKP_SANITIZE)
  # AddressSanitizer finds null pointers and wrong sizes as well. These checks take a sixth of the compile time.
  add_compile_options(-fsanitize=${ZKP_SANITIZE} -fno-sanitize=null,object-size -fno-sanitize-recover=all)
  add_link_options(-fsanitize=${ZKP_SANITIZE})
endif()

# Coverage leaves out libraries' headers, and the arithmetic in ours: counters there cost many times what they count.
set(ZKP_NOT_COUNTED "-fprofile-exclude-files=^(/usr/.*|.*/prover/(field|curve)/[a-z0-9_]*\\.h)$")
