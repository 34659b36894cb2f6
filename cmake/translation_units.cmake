# What the compiler reads at once: the files of a target, after a precompiled header. Most of a file's time goes into the
# headers that it shares with its neighbours (decision 1 in docs/decisions). No file that is written here contains an absolute path.

# zkp_precompile(TARGET [TEST]): precompiled headers, shared by all targets that have the same ones and the same options.
# A source with options of its own needs SKIP_PRECOMPILE_HEADERS.
function(zkp_precompile target)
  if(NOT ZKP_NETWORK AND NOT ZKP_ONLY_FILES)
    return()
  endif()
  # What most files include, directly or not.
  set(headers
    <algorithm> <array> <atomic> <chrono> <condition_variable> <filesystem> <fstream> <functional> <future> <map> <memory>
    <mutex> <optional> <ranges> <set> <span> <stop_token> <string> <string_view> <thread> <unordered_map> <variant> <vector>
    <charconv> <deque> <fmt/format.h> <instances.h>)
  set(libraries fmt::fmt nlohmann_json::nlohmann_json)
  # These headers have static objects, so they are only for targets that use their libraries.
  if(target MATCHES "^(zkp_)?(cluster_(worker|coordinator|gateway|simulation)|zkp-(network|coord|worker|api))"
      AND NOT target MATCHES "machine|sandbox|scheduler")
    list(APPEND headers <utility> <boost/asio.hpp> <grpcpp/grpcpp.h> <google/protobuf/message.h>
      <base/log/log.h> <cluster/store/store.h> <io/http/message.h>)
    list(APPEND libraries asio gRPC::grpc++)
  elseif(target MATCHES "^((zkp_)?(cli_|cluster_(client|settings)|ceremony_contributor)|zkp$|zkp-load|zkp-commands)"
      AND NOT target MATCHES "output_files")
    list(APPEND headers <CLI/CLI.hpp>)
    list(APPEND libraries CLI11::CLI11)
  endif()
  if("${ARGN}" STREQUAL "TEST")
    list(APPEND headers <gmock/gmock.h> <gtest/gtest.h> <rapidcheck.h>)
    list(APPEND libraries GTest::gmock ${ZKP_RAPIDCHECK})
  endif()
  get_target_property(options ${target} COMPILE_OPTIONS)
  # The options of all targets can have paths, which must not change the name.
  get_directory_property(options_of_all COMPILE_OPTIONS)
  list(REMOVE_ITEM options ${options_of_all})
  string(MD5 key "${headers} ${options}")
  string(SUBSTRING "precompiled_${key}" 0 20 shared)
  if(NOT TARGET ${shared})
    file(GENERATE OUTPUT ${PROJECT_BINARY_DIR}/precompiled/${shared}.cpp CONTENT "")
    add_library(${shared} OBJECT ${PROJECT_BINARY_DIR}/precompiled/${shared}.cpp)
    # CMake needs a source, but nothing links its object. So the static objects of the headers need no machine code.
    set_source_files_properties(${PROJECT_BINARY_DIR}/precompiled/${shared}.cpp PROPERTIES
      COMPILE_OPTIONS "-Xclang;-emit-llvm-bc;-Xclang;-disable-llvm-passes")
    target_include_directories(${shared} PRIVATE ${CMAKE_CURRENT_FUNCTION_LIST_DIR} ${PROJECT_SOURCE_DIR}/src)
    target_compile_options(${shared} PRIVATE ${options})
    target_link_libraries(${shared} PRIVATE ${libraries})
    target_precompile_headers(${shared} PRIVATE ${headers})
  endif()
  target_precompile_headers(${target} REUSE_FROM ${shared})
  target_include_directories(${target} PRIVATE ${CMAKE_CURRENT_FUNCTION_LIST_DIR})  # editors read the headers themselves
endfunction()

# zkp_join_sources(TARGET): replaces the sources by one file that includes them all, so names in their unnamed namespaces
# must differ. CMake's own unity builds would include them by their absolute paths. A source stays alone if it is generated, has
# options of its own, or has SKIP_UNITY_BUILD_INCLUSION.
function(zkp_join_sources target)
  get_target_property(sources ${target} SOURCES)
  get_target_property(folder ${target} SOURCE_DIR)
  set(units)
  set(includes)
  foreach(source ${sources})
    set(alone FALSE)
    if(source MATCHES "\\.cpp$")
      cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY ${folder})
      cmake_path(IS_PREFIX PROJECT_BINARY_DIR ${source} alone)
      foreach(property SKIP_UNITY_BUILD_INCLUSION COMPILE_OPTIONS COMPILE_DEFINITIONS INCLUDE_DIRECTORIES)
        get_source_file_property(value ${source} TARGET_DIRECTORY ${target} ${property})
        if(value)
          set(alone TRUE)
        endif()
      endforeach()
    endif()
    if(source MATCHES "/units/([a-z0-9_]+_seeds\\.cpp)$")  # zkp_add_seeds() has written it
      list(APPEND includes "#include \"${CMAKE_MATCH_1}\"\n")
    elseif(alone OR NOT source MATCHES "\\.cpp$")
      list(APPEND units ${source})
    else()
      cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${PROJECT_SOURCE_DIR})
      list(APPEND includes "#include \"${source}\"\n")
    endif()
  endforeach()

  list(LENGTH includes count)
  if(count LESS 2)
    return()
  endif()
  list(JOIN includes "" text)
  set(unit ${PROJECT_BINARY_DIR}/units/${target}.cpp)
  file(CONFIGURE OUTPUT ${unit} CONTENT "${text}" @ONLY)
  list(APPEND units ${unit})
  set_target_properties(${target} PROPERTIES SOURCES "${units}")
  target_compile_options(${target} PRIVATE "SHELL:-iquote \"${PROJECT_SOURCE_DIR}\"")
endfunction()

# zkp_finish_targets(FOLDER): to be called last, when the targets of the folder and of those below it have all their sources.
function(zkp_finish_targets folder)
  get_directory_property(targets DIRECTORY ${folder} BUILDSYSTEM_TARGETS)
  foreach(target ${targets})
    get_target_property(type ${target} TYPE)
    get_target_property(is_joined ${target} UNITY_BUILD)
    if(type MATCHES "UTILITY|INTERFACE")
      continue()
    endif()
    if(is_joined)
      zkp_join_sources(${target})
    endif()
    set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
    if(ZKP_SYSTEM_STAMP)
      add_dependencies(${target} system_files)
    endif()
  endforeach()
  get_directory_property(below DIRECTORY ${folder} SUBDIRECTORIES)
  foreach(other ${below})
    zkp_finish_targets(${other})
  endforeach()
endfunction()
