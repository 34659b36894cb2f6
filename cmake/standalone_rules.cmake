# How the builds of standalone.cmake are linked.
set(inputs "<LINK_FLAGS> -o <TARGET> <OBJECTS> <LINK_LIBRARIES>")
if(APPLE)
  # zig's own linker for macOS exports more than it is told. Whoever signs a file again or renames a library needs room in its header.
  set(link "clang-19 --target=${ZKP_TRIPLE} -fuse-ld=lld -nostdlib -Wl,-dead_strip,-x,-headerpad_max_install_names ${inputs} \
\"${ZKP_TOOLCHAIN}/runtime/libc/darwin/libSystem.tbd\"")
  set(CMAKE_CXX_CREATE_SHARED_LIBRARY "${link} -dynamiclib -install_name @rpath/<TARGET_SONAME>")
  set(CMAKE_CXX_CREATE_SHARED_MODULE "${link} -bundle")
else()
  # A later -target among a target's options replaces this one.
  set(link "\"${ZKP_TOOLCHAIN}/zig\" cc -target ${ZKP_TARGET} -O2 -s ${inputs}")
  set(CMAKE_CXX_CREATE_SHARED_LIBRARY "${link} -shared -Wl,-soname,<TARGET_SONAME>")
  set(CMAKE_CXX_CREATE_SHARED_MODULE "${link} -shared")
endif()
if(WIN32)
  set(CMAKE_CXX_CREATE_SHARED_LIBRARY "${link} -shared -Wl,--out-implib,<TARGET_IMPLIB>")
  set(CMAKE_CXX_STANDARD_LIBRARIES_INIT "")
endif()
set(CMAKE_CXX_LINK_EXECUTABLE "${link}")
