# Without options, this builds the libraries of the prover, with GCC or Clang. The presets add the network and the tests.
cmake_minimum_required(VERSION 3.25)
project(zkp-network VERSION 0.1.0 LANGUAGES C CXX)

option(ZKP_NETWORK "Build zkp and the services, as the project does: with Clang 19, and warnings as errors" OFF)
option(ZKP_TESTS "Build the tests and benchmarks" OFF)
set(ZKP_SANITIZE "" CACHE STRING "Sanitizers, as -fsanitize takes them; empty for none")
option(ZKP_COVERAGE "Instrument for gcovr" OFF)
option(ZKP_FUZZ "Build the fuzz targets (clang)" OFF)
option(ZKP_EMULATE_IFMA "For tests: run the kernels for AVX-512 IFMA on any CPU, slowly" OFF)

if(NOT CMAKE_SYSTEM_NAME STREQUAL "Linux")
  message(FATAL_ERROR "zkp-network builds only for Linux")
endif()
if(ZKP_NETWORK AND NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  message(FATAL_ERROR "The network needs Clang (docs/decisions/0001-clang-and-sanitizers.md): cmake --preset release")
endif()
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ${PROJECT_IS_TOP_LEVEL})
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_CXX_COMPILE_OPTIONS_PIE -fPIC)  # programs and libraries can share precompiled headers
# The files of a module are compiled ten at a time, as one translation unit: most of a file's time goes into the headers
# that it shares with its neighbours. So names in their unnamed namespaces must differ.
if(NOT DEFINED CMAKE_UNITY_BUILD)
  set(CMAKE_UNITY_BUILD ON)
endif()
set(CMAKE_UNITY_BUILD_BATCH_SIZE 10)

include(cmake/dependencies.cmake)
include(cmake/flags.cmake)
include(cmake/zkp_module.cmake)

if(ZKP_TESTS)
  enable_testing()
endif()
add_subdirectory(src)
include(cmake/libraries.cmake)
if(ZKP_NETWORK AND ZKP_TESTS)
  add_subdirectory(test/perf)
  add_subdirectory(test/escape)
  # What the scripts in test/ run.
  add_custom_target(programs DEPENDS zkp zkp-coordinator zkp-worker zkp-api-gateway zkp-load zkp-escape zkp_libraries)
endif()
