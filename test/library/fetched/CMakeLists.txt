# A project that builds the libraries from the commit REVISION of the git repository REPOSITORY, which must change none of its
# settings. EXAMPLE is the program of the guide.
cmake_minimum_required(VERSION 4.4)
project(fetched C CXX)
include(FetchContent)

# Sets `out` to the lines NAME=VALUE of these cache entries and of the options of this folder.
function(settings out)
  set(lines)
  foreach(name ${ARGN})
    string(APPEND lines "${name}=${${name}} $CACHE{${name}}\n")
  endforeach()
  foreach(name COMPILE_DEFINITIONS COMPILE_OPTIONS INCLUDE_DIRECTORIES LINK_OPTIONS)
    get_directory_property(value ${name})
    string(APPEND lines "${name}=${value}\n")
  endforeach()
  set(${out} "${lines}" PARENT_SCOPE)
endfunction()

# These settings are common, and zkp's targets inherit them.
set(CMAKE_CXX_VISIBILITY_PRESET hidden)
string(APPEND CMAKE_CXX_FLAGS " -fno-exceptions -fno-rtti")

get_cmake_property(names CACHE_VARIABLES)
list(APPEND names BUILD_SHARED_LIBS BUILD_TESTING CMAKE_CXX_STANDARD CMAKE_CXX_COMPILER_LAUNCHER CMAKE_POSITION_INDEPENDENT_CODE
  CMAKE_RUNTIME_OUTPUT_DIRECTORY CMAKE_UNITY_BUILD)
settings(before ${names})
FetchContent_Declare(zkp GIT_REPOSITORY ${REPOSITORY} GIT_TAG ${REVISION})
FetchContent_MakeAvailable(zkp)
settings(after ${names})
if(NOT before STREQUAL after)
  file(WRITE ${CMAKE_BINARY_DIR}/before "${before}")
  file(WRITE ${CMAKE_BINARY_DIR}/after "${after}")
  execute_process(COMMAND diff ${CMAKE_BINARY_DIR}/before ${CMAKE_BINARY_DIR}/after)
  message(FATAL_ERROR "zkp changed the settings of the project")
endif()

# The project's own programs have no options, so that any of zkp's would show.
unset(CMAKE_CXX_VISIBILITY_PRESET)
unset(CMAKE_CXX_FLAGS)

# zkp has folders and a program of these names.
add_executable(prover ${EXAMPLE})
add_executable(base ${EXAMPLE})
add_executable(files ../rapidsnark.c)
add_executable(timing ../timing.c)
add_executable(both ../both.cpp)
target_link_libraries(prover PRIVATE zkp::zkp)
target_link_libraries(base PRIVATE zkp::static)
target_link_libraries(files PRIVATE zkp::rapidsnark)
target_link_libraries(timing PRIVATE zkp::zkp)
target_link_libraries(both PRIVATE zkp::static zkp::rapidsnark_static)
