# What a build of standalone.cmake gives other programs: libzkp, librapidsnark and the addon for Node; and how they are installed.
# A build for Linux also links the same code with musl, as lib/musl.
set(output ${PROJECT_BINARY_DIR}/lib)
add_custom_target(zkp_libraries DEPENDS zkp-prover)

# zkp_link_shared(TARGET KIND FOLDER NAME patterns ...): a shared library or a module that exports only these functions.
function(zkp_link_shared target kind folder name)
  add_library(${target} ${kind} ${PROJECT_BINARY_DIR}/empty.cpp)
  add_dependencies(zkp_libraries ${target})
  set_target_properties(${target} PROPERTIES OUTPUT_NAME ${name} LIBRARY_OUTPUT_DIRECTORY ${folder} RUNTIME_OUTPUT_DIRECTORY ${folder}
    ARCHIVE_OUTPUT_DIRECTORY ${folder} SKIP_BUILD_RPATH ON)
  if(LINUX)  # The library stays loaded after dlclose(), because its threads may still run.
    set(script ${PROJECT_BINARY_DIR}/${target}.map)
    file(CONFIGURE OUTPUT ${script} CONTENT "{ global: ${ARGN}; local: *; };\n")
    target_link_options(${target} PRIVATE -Wl,--version-script=${script},-z,nodelete)
  elseif(WIN32)
    set_target_properties(${target} PROPERTIES PREFIX "")
  endif()
  if(folder MATCHES "/musl$")
    target_link_options(${target} PRIVATE "SHELL:-target ${CMAKE_SYSTEM_PROCESSOR}-linux-musl")
  endif()
endfunction()
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/empty.cpp CONTENT "")

# zkp_export_declared(TARGET PREFIX [FOLDER]): a DLL exports the functions that the headers in this folder of include/ declare.
function(zkp_export_declared target prefix)
  file(GLOB headers CONFIGURE_DEPENDS include${ARGN}/*.h)
  zkp_declared_functions(functions ${prefix} ${headers})
  list(TRANSFORM functions REPLACE "\\(.*" "")
  list(JOIN functions "\n" lines)
  file(CONFIGURE OUTPUT ${target}.def CONTENT "EXPORTS\n${lines}\n")
  target_link_options(${target} PRIVATE ${PROJECT_BINARY_DIR}/${target}.def)
  set_target_properties(${target} PROPERTIES LINK_DEPENDS ${PROJECT_BINARY_DIR}/${target}.def)
endfunction()

# The shared libraries of this build, by their folders.
set(folders ${output})
set(system_libraries)  # what the static libraries need, beside the C library
if(LINUX)
  list(APPEND folders ${output}/musl)
  set(system_libraries pthread m dl)
  add_library(zkp_unwind_tables STATIC cmake/runtime/unwind_tables.c)
  target_compile_options(zkp_unwind_tables PRIVATE -O2)
elseif(WIN32)
  set(system_libraries advapi32)
endif()

# zkp_library(NAME MODULES PREFIX HEADERS): the static and the shared library. The names of their functions begin with the prefix.
function(zkp_library name modules prefix headers)
  zkp_targets(targets ${modules})
  zkp_archives(archives ${targets})
  list(TRANSFORM targets REPLACE ".+" "$<TARGET_FILE:\\0>" OUTPUT_VARIABLE whole)
  list(APPEND archives ${ZKP_RUNTIME})
  if(WIN32)
    list(APPEND archives ${ZKP_TOOLCHAIN}/libmingw32.a)
  elseif(LINUX)
    list(APPEND whole $<TARGET_FILE:zkp_unwind_tables>)
  endif()
  set(static ${output}/lib${name}.a)
  add_custom_command(
    OUTPUT ${static}
    COMMAND ${PROJECT_SOURCE_DIR}/cmake/combine --toolchain ${ZKP_TOOLCHAIN} --system ${CMAKE_SYSTEM_NAME} --prefix ${prefix}
      --output ${static} --whole ${whole} --used ${archives}
    DEPENDS ${whole} ${archives} ${PROJECT_SOURCE_DIR}/cmake/combine
    COMMENT "Combining lib${name}.a" VERBATIM)
  add_custom_target(zkp_lib${name}_static DEPENDS ${static})
  install(FILES ${static} DESTINATION lib)

  foreach(folder ${folders})
    cmake_path(GET folder FILENAME variant)
    set(target zkp_lib${name}_${variant})
    zkp_link_shared(${target} SHARED ${folder} ${name} ${prefix}*)
    add_dependencies(${target} zkp_lib${name}_static)
    if(LINUX)  # With the static library, so that the linker checks what that one needs of each C library.
      target_link_libraries(${target} PRIVATE -Wl,--whole-archive ${static} -Wl,--no-whole-archive,-z,defs)
    elseif(APPLE)
      list(TRANSFORM whole PREPEND -Wl,-force_load, OUTPUT_VARIABLE loaded)
      target_link_options(${target} PRIVATE ${loaded})
      target_link_libraries(${target} PRIVATE ${targets})
    else()
      target_link_libraries(${target} PRIVATE ${targets})
      zkp_export_declared(${target} ${prefix} ${headers})
    endif()
    if(name STREQUAL zkp AND NOT WIN32)
      set_target_properties(${target} PROPERTIES SOVERSION 0)
    endif()
  endforeach()
  install(TARGETS zkp_lib${name}_lib)
  if(WIN32)  # Microsoft's linker looks for the import library under this name.
    install(FILES $<TARGET_LINKER_FILE:zkp_lib${name}_lib> DESTINATION lib RENAME ${name}.lib)
  endif()

  list(TRANSFORM system_libraries PREPEND -l OUTPUT_VARIABLE private_libraries)
  list(JOIN private_libraries " " private_libraries)
  set(to_headers ../include)
  configure_file(cmake/library.pc.in ${name}.pc @ONLY)
  install(FILES ${PROJECT_BINARY_DIR}/${name}.pc DESTINATION lib/pkgconfig)
endfunction()

zkp_library(zkp "bindings/c;bindings/arithmetic" zkp_ "")
zkp_library(rapidsnark bindings/rapidsnark groth16_ /rapidsnark)

file(GLOB sources CONFIGURE_DEPENDS src/bindings/node/*.cpp)
zkp_for_platform(sources)
add_library(zkp_node OBJECT ${sources})
target_include_directories(zkp_node SYSTEM PRIVATE ${ZKP_NODE_API_INCLUDE})
target_compile_definitions(zkp_node PRIVATE BUILDING_NODE_EXTENSION)
target_compile_options(zkp_node PRIVATE ${ZKP_QUICK})
target_link_libraries(zkp_node PUBLIC zkp_bindings_c)
foreach(folder ${folders})
  cmake_path(GET folder FILENAME variant)
  zkp_link_shared(zkp_node_${variant} MODULE ${folder} zkp napi_register_module_v1 node_api_module_get_api_version_v1)
  set_target_properties(zkp_node_${variant} PROPERTIES PREFIX "" SUFFIX .node)
  target_link_libraries(zkp_node_${variant} PRIVATE zkp_node)
  if(APPLE)
    target_link_options(zkp_node_${variant} PRIVATE -Wl,-undefined,dynamic_lookup,-exported_symbol,_napi_*,-exported_symbol,_node_api_*)
  endif()
endforeach()

install(TARGETS zkp-prover)
if(NOT LINUX)  # Linux has the whole zkp.
  zkp_program(zkp DEPS cli/command project prover/engine/one_shot prover/tools/chains prover/tools/per_curve)
  add_dependencies(zkp_libraries zkp)
  install(TARGETS zkp)
endif()
configure_file(cmake/standalone_config.cmake.in zkpConfig.cmake @ONLY)
install(FILES ${PROJECT_BINARY_DIR}/zkpConfig.cmake DESTINATION lib/cmake/zkp)
set(CMAKE_INSTALL_LIBDIR lib)
include(cmake/install_headers.cmake)
