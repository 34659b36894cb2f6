# What other programs link: libzkp, librapidsnark and the addon for Node; and how they are installed.
include(GNUInstallDirs)

set(output ${PROJECT_BINARY_DIR}/lib)
set(third_party TBB::tbb fmt::fmt ZLIB::ZLIB LibLZMA::LibLZMA BZip2::BZip2 ${ZKP_ZSTD} Threads::Threads)
set(third_party_names tbb fmt z lzma bz2 zstd pthread)  # an installed library finds them without their CMake packages
add_custom_target(zkp_libraries DEPENDS zkp-prover)

# zkp_object(OUT NAME MODULES PATTERN): libNAME.o, with the modules and what they use of others. Only the symbols that match
# the pattern remain global, so none can collide with a program's own, or with its versions of templates.
function(zkp_object out name modules pattern)
  zkp_targets(targets ${modules})
  zkp_archives(archives ${targets})
  list(TRANSFORM targets REPLACE ".+" "$<TARGET_FILE:\\0>" OUTPUT_VARIABLE whole)
  set(object ${PROJECT_BINARY_DIR}/lib${name}.o)
  set(cross)
  if(CMAKE_CXX_COMPILER_TARGET)
    set(cross --target=${CMAKE_CXX_COMPILER_TARGET})
  endif()
  # AddressSanitizer has a common symbol, which cannot be made local.
  add_custom_command(
    OUTPUT ${object}
    COMMAND ${CMAKE_CXX_COMPILER} ${cross} ${ZKP_LINKER} -r -nostdlib -Wl,--force-group-allocation,--strip-debug -o ${object}
      -Wl,--whole-archive ${whole} -Wl,--no-whole-archive,--start-group ${archives} -Wl,--end-group
    COMMAND ${CMAKE_OBJCOPY} --wildcard --keep-global-symbol=${pattern} --keep-global-symbol=___asan_globals_registered
      --remove-section=.llvm_addrsig ${object}
    DEPENDS ${archives}
    COMMENT "Combining the modules of lib${name}" VERBATIM)
  add_custom_target(zkp_lib${name}_object DEPENDS ${object})  # so that its two users do not make it at once
  set(${out} ${object} PARENT_SCOPE)
endfunction()

# zkp_library(NAME MODULES PATTERN HEADERS SHARED STATIC): libNAME.so and libNAME.a, as zkp::SHARED and zkp::STATIC.
# HEADERS: their folder below include/.
function(zkp_library name modules pattern headers shared static)
  zkp_object(object ${name} "${modules}" ${pattern})
  foreach(kind shared static)
    set(target zkp_lib${name}_${kind})
    string(TOUPPER ${kind} type)
    add_library(${target} ${type} ${object})
    add_library(zkp::${${kind}} ALIAS ${target})
    add_dependencies(${target} zkp_lib${name}_object)
    add_dependencies(zkp_libraries ${target})
    set_target_properties(${target} PROPERTIES OUTPUT_NAME ${name} EXPORT_NAME ${${kind}} LINKER_LANGUAGE CXX
      LIBRARY_OUTPUT_DIRECTORY ${output} ARCHIVE_OUTPUT_DIRECTORY ${output} INSTALL_RPATH $ORIGIN/zkp
      BUILD_WITH_INSTALL_RPATH ON)
    target_include_directories(${target} INTERFACE
      $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/include${headers}> $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}${headers}>)
    install(TARGETS ${target} EXPORT zkp)
  endforeach()
  target_link_libraries(zkp_lib${name}_shared PRIVATE ${third_party})
  zkp_export_only(zkp_lib${name}_shared ${pattern})
  foreach(found plain IN ZIP_LISTS third_party third_party_names)
    target_link_libraries(zkp_lib${name}_static PRIVATE $<BUILD_INTERFACE:${found}>$<INSTALL_INTERFACE:${plain}>)
  endforeach()
  target_link_libraries(zkp_lib${name}_static PRIVATE stdc++ m)

  list(JOIN third_party_names " -l" private_libraries)
  set(private_libraries "-l${private_libraries} -lstdc++ -lm")
  cmake_path(RELATIVE_PATH CMAKE_INSTALL_FULL_INCLUDEDIR BASE_DIRECTORY ${CMAKE_INSTALL_FULL_LIBDIR} OUTPUT_VARIABLE to_headers)
  configure_file(cmake/library.pc.in ${name}.pc @ONLY)
  install(FILES ${PROJECT_BINARY_DIR}/${name}.pc DESTINATION ${CMAKE_INSTALL_LIBDIR}/pkgconfig)
endfunction()

# zkp_export_only(TARGET patterns ...). The library stays loaded after dlclose(), because its threads may still run.
function(zkp_export_only target)
  set(script ${PROJECT_BINARY_DIR}/${target}.map)
  file(CONFIGURE OUTPUT ${script} CONTENT "{ global: ${ARGN}; local: *; };\n")
  target_link_options(${target} PRIVATE LINKER:--version-script=${script},-z,nodelete)
  set_target_properties(${target} PROPERTIES LINK_DEPENDS ${script})
endfunction()

zkp_library(zkp "bindings/c;bindings/arithmetic" zkp_* "" zkp static)
set_target_properties(zkp_libzkp_shared PROPERTIES VERSION ${PROJECT_VERSION} SOVERSION 0)
zkp_library(rapidsnark bindings/rapidsnark groth16_* /rapidsnark rapidsnark rapidsnark_static)

if(ZKP_NODE_API_INCLUDE)
  file(GLOB sources CONFIGURE_DEPENDS src/bindings/node/*.cpp)
  zkp_for_platform(sources)
  add_library(zkp_node MODULE ${sources})
  target_include_directories(zkp_node PRIVATE src)
  target_include_directories(zkp_node SYSTEM PRIVATE ${ZKP_NODE_API_INCLUDE})
  target_compile_options(zkp_node PRIVATE ${ZKP_QUICK})
  target_link_libraries(zkp_node PRIVATE zkp_bindings_c)
  zkp_export_only(zkp_node napi_register_module_v1 node_api_module_get_api_version_v1)
  set_target_properties(zkp_node PROPERTIES PREFIX "" OUTPUT_NAME zkp SUFFIX .node LIBRARY_OUTPUT_DIRECTORY ${output}
    BUILD_RPATH $ORIGIN)
  add_dependencies(zkp_libraries zkp_node)
endif()

cmake_path(RELATIVE_PATH CMAKE_INSTALL_FULL_LIBDIR BASE_DIRECTORY ${CMAKE_INSTALL_FULL_BINDIR} OUTPUT_VARIABLE to_libraries)
# Without the last property, CMake reserves room for that path with empty entries, which mean the current folder.
set_target_properties(zkp-prover PROPERTIES INSTALL_RPATH $ORIGIN/${to_libraries}/zkp BUILD_WITH_INSTALL_RPATH ON)
install(TARGETS zkp-prover)
install(EXPORT zkp NAMESPACE zkp:: FILE zkpConfig.cmake DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/zkp)
include(cmake/install_headers.cmake)
