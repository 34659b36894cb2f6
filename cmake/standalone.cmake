# Cross-compiles libraries that need only the system's C library: decision 73 in docs/decisions. Clang compiles, as for the network,
# with the headers and libraries of zig. ZKP_TOOLCHAIN is a folder that packaging/toolchain has prepared. packaging/library runs all this.
list(APPEND CMAKE_TRY_COMPILE_PLATFORM_VARIABLES ZKP_TOOLCHAIN)
include(${ZKP_TOOLCHAIN}/target.cmake)
set(ZKP_STANDALONE ON)

string(REGEX MATCH "^[^-]+" CMAKE_SYSTEM_PROCESSOR ${ZKP_TARGET})
if(ZKP_TARGET MATCHES windows)
  set(CMAKE_SYSTEM_NAME Windows)
  set(CMAKE_RC_COMPILER llvm-rc-19)
elseif(ZKP_TARGET MATCHES macos)
  set(CMAKE_SYSTEM_NAME Darwin)
  set(CMAKE_SYSTEM_VERSION 20)  # That of macOS 11. Without one, CMake knows nothing of @rpath.
  set(CMAKE_INSTALL_NAME_TOOL /usr/bin/llvm-install-name-tool-19)
else()
  set(CMAKE_SYSTEM_NAME Linux)
endif()
set(CMAKE_C_COMPILER clang-19)
set(CMAKE_CXX_COMPILER clang++-19)
set(CMAKE_C_COMPILER_TARGET ${ZKP_TRIPLE})
set(CMAKE_CXX_COMPILER_TARGET ${ZKP_TRIPLE})
set(CMAKE_TRY_COMPILE_TARGET_TYPE STATIC_LIBRARY)
set(CMAKE_USER_MAKE_RULES_OVERRIDE ${CMAKE_CURRENT_LIST_DIR}/standalone_rules.cmake)

# The headers of libc++ come first, then those of Clang, and then those of the C library.
list(TRANSFORM ZKP_MACROS PREPEND -D OUTPUT_VARIABLE options)
list(TRANSFORM ZKP_C_HEADERS REPLACE ".+" "-idirafter \"${ZKP_TOOLCHAIN}/runtime/libc/include/\\0\"" OUTPUT_VARIABLE headers)
list(APPEND options ${headers} -nostdlibinc)
if(ZKP_TARGET MATCHES "^aarch64-linux")
  list(APPEND options -mno-outline-atomics)  # Only libgcc has those functions.
endif()
list(JOIN options " " CMAKE_C_FLAGS_INIT)
set(CMAKE_CXX_FLAGS_INIT "-nostdinc++ -isystem \"${ZKP_TOOLCHAIN}/runtime/libcxx/include\" -isystem \"${ZKP_TOOLCHAIN}/runtime/libcxxabi/include\" \
-D_LIBCPP_HARDENING_MODE=_LIBCPP_HARDENING_MODE_FAST ${CMAKE_C_FLAGS_INIT}")
