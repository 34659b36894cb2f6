# A project that finds the installed libraries. EXAMPLE is the program of the guide. It is a project in C, unless WITH_CXX is on.
cmake_minimum_required(VERSION 4.4)
project(installed C)

find_package(zkp REQUIRED)
find_package(zkp ${zkp_VERSION} REQUIRED)  # as another part of a project would

function(program name source)
  add_executable(${name} ${source})
  target_link_libraries(${name} PRIVATE ${ARGN})
endfunction()

if(WITH_CXX)
  enable_language(CXX)
  program(both_shared ../both.cpp zkp::zkp zkp::rapidsnark)
  program(both_static ../both.cpp zkp::static zkp::rapidsnark_static)
else()
  program(prove_shared ${EXAMPLE} zkp::zkp)
  program(prove_static ${EXAMPLE} zkp::static)
  program(rapidsnark_shared ../rapidsnark.c zkp::rapidsnark)
  program(rapidsnark_static ../rapidsnark.c zkp::rapidsnark_static)
endif()
