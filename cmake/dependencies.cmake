# Every library that the project uses, found once. scripts/setup installs them.

# zkp_link_headers(HEADER ...): gives a build for another system those of this machine's libraries that consist of headers. They get a
# folder of their own, because the headers of this machine's C library stand beside them.
macro(zkp_link_headers)
  set(folder ${PROJECT_BINARY_DIR}/headers)
  file(MAKE_DIRECTORY ${folder})
  foreach(header ${ARGN})
    string(REGEX MATCH "^[^/]+" name ${header})
    find_path(ZKP_HEADERS_${name} ${header} PATHS /usr/local/include /usr/include NO_CMAKE_FIND_ROOT_PATH)
    if(NOT ZKP_HEADERS_${name})
      message(FATAL_ERROR "The header ${header} is missing. On Debian and Ubuntu: scripts/setup wasm")
    endif()
    file(CREATE_LINK ${ZKP_HEADERS_${name}}/${name} ${folder}/${name} SYMBOLIC)
    list(APPEND ZKP_SYSTEM_PATHS ${ZKP_HEADERS_${name}}/${name})  # see compiler_cache.cmake
  endforeach()
  include_directories(SYSTEM ${folder})
  set(ZKP_XXHASH ${folder})
endmacro()

if(EMSCRIPTEN)
  include(${CMAKE_CURRENT_LIST_DIR}/wasm_dependencies.cmake)
  return()
endif()

find_path(ZKP_NODE_API_INCLUDE node_api.h  # without it, the addon for Node is left out
  PATHS ${PROJECT_SOURCE_DIR}/clients/js/node_modules/node-api-headers/include NO_DEFAULT_PATH NO_CMAKE_FIND_ROOT_PATH)
if(ZKP_STANDALONE)  # see standalone_dependencies.cmake
  return()
endif()

# zkp_want_versions(MODE LIBRARY VERSION ...): a message of this mode for each library that is older. The versions below are those
# of Debian 12, where the tests run. find_package() would also refuse some newer ones.
function(zkp_want_versions mode)
  while(ARGN)
    list(POP_FRONT ARGN library oldest)
    if(${library}_VERSION AND ${library}_VERSION VERSION_LESS oldest)
      message(${mode} "The oldest tested version of ${library} is ${oldest}, but this system has ${${library}_VERSION}")
    endif()
  endwhile()
endfunction()

# Of the prover's libraries: scripts/setup library.
find_package(Threads REQUIRED)
find_package(fmt)
find_package(nlohmann_json)
find_package(TBB)
find_package(Boost CONFIG)  # only headers
find_package(ZLIB)
find_package(LibLZMA)
find_package(BZip2)
find_library(ZKP_ZSTD zstd)
find_path(ZKP_XXHASH xxhash.h)  # only its header
foreach(found fmt_FOUND nlohmann_json_FOUND TBB_FOUND Boost_FOUND ZLIB_FOUND LibLZMA_FOUND BZip2_FOUND ZKP_ZSTD ZKP_XXHASH)
  if(NOT ${found})
    string(REGEX REPLACE "_FOUND|ZKP_" "" library ${found})
    message(FATAL_ERROR "The library ${library} is missing. On Debian and Ubuntu: apt install libfmt-dev nlohmann-json3-dev "
      "libtbb-dev libboost-dev zlib1g-dev liblzma-dev libbz2-dev libzstd-dev libxxhash-dev")
  endif()
endforeach()
zkp_want_versions(WARNING fmt 9.1 nlohmann_json 3.11 TBB 2021.8 Boost 1.74)

if(ZKP_TESTS)  # scripts/setup test
  find_package(GTest REQUIRED)
  find_package(benchmark REQUIRED)
  find_library(ZKP_RAPIDCHECK rapidcheck REQUIRED)
endif()

if(NOT ZKP_NETWORK)
  return()
endif()
# The list of installed packages stands for compilers, generators and libraries: see compiler_cache.cmake.
set(ZKP_SYSTEM_PATHS /var/lib/dpkg/status)
find_package(OpenSSL 3 REQUIRED)
find_package(spdlog REQUIRED)
find_package(CLI11 REQUIRED)
find_path(ZKP_TOML toml++/toml.h REQUIRED)  # only its headers
find_package(Boost 1.81 CONFIG REQUIRED)
find_package(CURL 7.88 REQUIRED)  # only its header: see src/io/curl/libcurl.h
find_package(EXPAT 2.5 REQUIRED)
find_package(PkgConfig REQUIRED)
zkp_want_versions(FATAL_ERROR spdlog 1.10 CLI11 2.1)
if(ZKP_CLUSTER)
  find_package(SQLite3 3.40 REQUIRED)
  find_package(PostgreSQL 15 REQUIRED)
  find_package(Protobuf REQUIRED)
  block(SCOPE_FOR VARIABLES PROPAGATE gRPC_VERSION)
    # conda's Node comes with another Abseil, which CMake would find through the PATH.
    set(CMAKE_FIND_USE_SYSTEM_ENVIRONMENT_PATH OFF)
    find_package(gRPC CONFIG REQUIRED)
  endblock()
  find_package(prometheus-cpp REQUIRED)
  zkp_want_versions(FATAL_ERROR Protobuf 3.21 gRPC 1.51 prometheus-cpp 1.0)
  pkg_check_modules(RAFT REQUIRED raft>=0.22)  # Ubuntu 24.04 has 0.22.0
  find_library(ZKP_RAFT raft REQUIRED)
  find_library(ZKP_UV uv REQUIRED)
  find_library(ZKP_SECCOMP seccomp REQUIRED)
  find_library(ZKP_SYSTEMD systemd REQUIRED)
endif()

# Boost.URL and Abseil are linked as archives. As a dozen shared libraries, they would slow down each start of zkp.
pkg_check_modules(ABSEIL REQUIRED absl_strings absl_time)
list(FILTER ABSEIL_LIBRARIES INCLUDE REGEX "^absl_")
set(ZKP_TEXT_LIBRARIES Boost::headers)
foreach(name boost_url ${ABSEIL_LIBRARIES})
  find_library(ZKP_ARCHIVE_${name} lib${name}.a REQUIRED)
  list(APPEND ZKP_TEXT_LIBRARIES ${ZKP_ARCHIVE_${name}})
endforeach()
