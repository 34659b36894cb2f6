# How zig links the builds of standalone.cmake. A later -target among a target's options replaces this one.
set(link "\"${ZKP_TOOLCHAIN}/zig\" cc -target ${ZKP_TARGET} -O2 -s <LINK_FLAGS> -o <TARGET> <OBJECTS> <LINK_LIBRARIES>")
set(CMAKE_CXX_LINK_EXECUTABLE "${link}")
set(CMAKE_CXX_CREATE_SHARED_MODULE "${link} -shared")
if(WIN32)
  set(CMAKE_CXX_CREATE_SHARED_LIBRARY "${link} -shared -Wl,--out-implib,<TARGET_IMPLIB>")
  set(CMAKE_CXX_STANDARD_LIBRARIES_INIT "")
elseif(APPLE)
  # Whoever ships the library signs it again, or changes its name, and needs room in the header for that.
  set(CMAKE_CXX_CREATE_SHARED_LIBRARY "${link} -shared -Wl,-headerpad_max_install_names,-install_name,@rpath/<TARGET_SONAME>")
else()
  set(CMAKE_CXX_CREATE_SHARED_LIBRARY "${link} -shared -Wl,-soname,<TARGET_SONAME>")
endif()
