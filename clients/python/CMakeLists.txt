# Puts libzkp and the licences into the wheel. It compiles the library, unless ZKP_PREFIX names an installation whose library
# is self-contained, as packaging/build does.
cmake_minimum_required(VERSION 3.25)
project(zkp-network-python LANGUAGES NONE)

add_custom_target(zkp_python)
if(ZKP_PREFIX)
  file(REAL_PATH ${ZKP_PREFIX}/lib/libzkp.so library)
  install(DIRECTORY ${ZKP_PREFIX}/share/doc/zkp/ DESTINATION ${SKBUILD_METADATA_DIR}/licenses)
else()
  enable_language(C CXX)
  add_subdirectory(../.. zkp EXCLUDE_FROM_ALL)
  add_dependencies(zkp_python zkp_libzkp_shared)
  set(library $<TARGET_FILE:zkp::zkp>)
  install(FILES ../../LICENSE DESTINATION ${SKBUILD_METADATA_DIR}/licenses)
endif()
install(FILES ${library} DESTINATION zkp_network RENAME libzkp.so)
