# zkp_module(NAME [PER_CURVE | FIRST_CURVE] [EACH_CURVE names ...] [ONLY_FILES names ...] [DEPS modules and libraries ...] [TEST_DEPS libraries ...])
#
# NAME is a folder below src/, such as prover/math/field, and becomes the static library zkp_prover_math_field.
# Files of the folder are picked up by suffix:
#   x.cpp        the library
#   x_wasm.cpp   replaces x.cpp in WebAssembly; likewise x_windows.cpp, and x_standalone.cpp in the builds of standalone.cmake
#   x_test.cpp   one test program, prover_math_field_test
#   x_bench.cpp  one benchmark program, prover_math_field_x_bench
#   x_fuzz.cpp   a fuzz target each, prover_math_field_x_fuzz; the test program runs it on each file of x_fuzz.seeds/
# PER_CURVE: the module can use the types of a curve. Sources that mention ZKP_CURVE are compiled for each curve of ZKP_CURVES,
# and the others only for the first one (src/prover/math/curves/curve_constants.h). Tests of any module get the first curve.
# A folder with a curve's name below the module has further sources for that curve alone.
# FIRST_CURVE: the module can use the types of the first curve, and is compiled only for that one.
# EACH_CURVE: the tests and fuzz targets with these names, such as msm_test, are also built for each further curve. The names of
# their programs begin with the curve's.
# ONLY_FILES: a build without the network compiles only the sources with these names, or their replacements.
# TEST_DEPS: libraries of the tests and benchmarks alone.
# In a release build, modules that calculate are compiled with -O3, and other modules with -O1. Tests and debug builds are compiled with -O1
# in those that calculate, and with -O0 elsewhere.
# A file of a folder that needs other flags (a SIMD kernel) gets them by set_source_files_properties.
if(ZKP_TESTS)
  add_custom_target(benchmarks)
  # The only file that knows where the checkout is, so that all others compile to the same objects everywhere.
  add_library(zkp_source_path STATIC ${PROJECT_SOURCE_DIR}/cmake/source_path.cpp)
  target_include_directories(zkp_source_path PRIVATE ${PROJECT_SOURCE_DIR}/src)
  target_compile_definitions(zkp_source_path PRIVATE ZKP_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
endif()

# zkp_register_tests(PROGRAM MODULE): CTest runs the cases of a test program in four processes, each a quarter of them.
# A process for each case would spend most of its time on starting, and with sanitizers much more.
function(zkp_register_tests program module)
  # The search for uses of a stack frame after its return is slowest in arithmetic. The tests of the proof systems do it there.
  set(variables "")
  if(module MATCHES "^prover/math/(field|kernels|points|msm|pairing|ntt)( |$)")
    set(variables ASAN_OPTIONS=path_list_prepend:detect_stack_use_after_return=0)
  endif()
  foreach(part RANGE 3)
    add_test(NAME "${module}: part ${part}" COMMAND ${program})
    set_tests_properties("${module}: part ${part}" PROPERTIES
      ENVIRONMENT "GTEST_TOTAL_SHARDS=4;GTEST_SHARD_INDEX=${part}" ENVIRONMENT_MODIFICATION "${variables}" TIMEOUT 1800)
  endforeach()
endfunction()

# zkp_add_seeds(PROGRAM sources ...): gives a test program the test FuzzSeeds.x_fuzz for each of these fuzz targets.
function(zkp_add_seeds program)
  foreach(source ${ARGN})
    cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${PROJECT_SOURCE_DIR})
    cmake_path(REMOVE_EXTENSION source OUTPUT_VARIABLE path)
    cmake_path(GET source STEM name)
    set(test ${PROJECT_BINARY_DIR}/units/${program}_${name}_seeds.cpp)
    configure_file(${CMAKE_CURRENT_FUNCTION_LIST_DIR}/fuzz_seeds.cpp.in ${test} @ONLY)
    target_sources(${program} PRIVATE ${test})
    target_compile_options(${program} PRIVATE "SHELL:-iquote \"${PROJECT_SOURCE_DIR}\"")
  endforeach()
endfunction()

# zkp_targets(OUT names ...): the targets of modules. Other names stay as they are. The prefix keeps ours apart from those
# of a project that includes this one.
function(zkp_targets out)
  set(targets)
  foreach(name ${ARGN})
    if(IS_DIRECTORY ${PROJECT_SOURCE_DIR}/src/${name})
      string(REPLACE "/" "_" name "zkp_${name}")
    endif()
    list(APPEND targets ${name})
  endforeach()
  set(${out} ${targets} PARENT_SCOPE)
endfunction()

# zkp_archives(OUT TARGET): the static libraries of a module and of all modules below it.
function(zkp_archives out)
  set(waiting ${ARGN})
  set(seen)
  set(archives)
  while(waiting)
    list(POP_FRONT waiting target)
    string(REGEX REPLACE "^\\$<LINK_ONLY:(.*)>$" "\\1" target ${target})
    if(TARGET ${target})
      get_target_property(aliased ${target} ALIASED_TARGET)
      if(aliased)
        set(target ${aliased})
      endif()
    endif()
    if(NOT target MATCHES "^zkp_" OR target IN_LIST seen)
      continue()
    endif()
    list(APPEND seen ${target})
    get_target_property(type ${target} TYPE)
    if(type STREQUAL STATIC_LIBRARY)
      list(APPEND archives $<TARGET_FILE:${target}>)
    endif()
    get_target_property(below ${target} INTERFACE_LINK_LIBRARIES)
    if(below)
      list(APPEND waiting ${below})
    endif()
  endwhile()
  set(${out} ${archives} PARENT_SCOPE)
endfunction()

# zkp_declared_functions(OUT PREFIX headers ...): the functions with this prefix in headers of C, each as "NAME(PARAMETERS".
function(zkp_declared_functions out prefix)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${ARGN})
  set(all)
  foreach(header ${ARGN})
    file(READ ${header} text)
    string(REGEX REPLACE "/\\*([^*]|\\*+[^*/])*\\*+/|//[^\n]*" "" text "${text}")
    string(REGEX MATCHALL "${prefix}[a-z0-9_]+\\([^)]*" functions "${text}")
    list(APPEND all ${functions})
  endforeach()
  set(${out} ${all} PARENT_SCOPE)
endfunction()

# zkp_for_platform(LIST): removes the sources that are for another platform.
function(zkp_for_platform list)
  set(suffixes _wasm _windows _standalone)
  set(are_wanted "${EMSCRIPTEN}" "${WIN32}" "${ZKP_STANDALONE}")
  foreach(suffix is_wanted IN ZIP_LISTS suffixes are_wanted)
    set(removed ${${list}})
    list(FILTER removed INCLUDE REGEX "${suffix}\\.cpp$")
    if(is_wanted)
      list(TRANSFORM removed REPLACE "${suffix}\\.cpp$" ".cpp")
    endif()
    list(REMOVE_ITEM ${list} ${removed} "")
  endforeach()
  if(EMSCRIPTEN)
    list(FILTER ${list} EXCLUDE REGEX "/kernels/((avx[a-z0-9]+|simd128|relaxed)/[a-z]+|kernels|tables)\\.cpp$")  # see wasm.cmake
  else()
    list(FILTER ${list} EXCLUDE REGEX "/kernels/(simd128|relaxed)/[a-z]+\\.cpp$")
  endif()
  set(${list} ${${list}} PARENT_SCOPE)
endfunction()

list(GET ZKP_CURVES 0 first_curve)
set(ZKP_FIRST_CURVE ZKP_CURVE=${first_curve})

# zkp_compile_per_curve(LIBRARY MODULE): adds the objects for the further curves to the library of a module.
function(zkp_compile_per_curve library module)
  get_target_property(sources ${library} SOURCES)
  get_target_property(options ${library} COMPILE_OPTIONS)
  get_target_property(dependencies ${library} LINK_LIBRARIES)
  foreach(curve ${ZKP_CURVES})
    file(GLOB own CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/src/${module}/${curve}/*.cpp)
    if(curve STREQUAL first_curve)
      target_sources(${library} PRIVATE ${own})
      target_compile_definitions(${library} PRIVATE ${ZKP_FIRST_CURVE})
      continue()
    endif()
    foreach(source ${sources})
      file(STRINGS ${source} mention REGEX ZKP_CURVE LIMIT_COUNT 1)
      if(mention)
        list(APPEND own ${source})
      endif()
    endforeach()
    if(own)
      add_library(${library}_${curve} OBJECT ${own})
      target_link_libraries(${library}_${curve} PRIVATE ${dependencies})
      target_compile_definitions(${library}_${curve} PRIVATE ZKP_CURVE=${curve})
      target_compile_options(${library}_${curve} PRIVATE ${options})
      zkp_precompile(${library}_${curve})
      target_sources(${library} PRIVATE $<TARGET_OBJECTS:${library}_${curve}>)
    endif()
  endforeach()
endfunction()

function(zkp_module module)
  cmake_parse_arguments(ARG "PER_CURVE;FIRST_CURVE" "" "EACH_CURVE;ONLY_FILES;DEPS;TEST_DEPS" ${ARGN})
  set(folder ${PROJECT_SOURCE_DIR}/src/${module})
  zkp_targets(library ${module})
  string(REPLACE "/" "_" name ${module})

  file(GLOB sources CONFIGURE_DEPENDS ${folder}/*.cpp)
  if(module STREQUAL "prover/math/kernels")
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*.cpp)
  endif()
  file(GLOB tests CONFIGURE_DEPENDS ${folder}/*_test.cpp)
  file(GLOB benchmarks CONFIGURE_DEPENDS ${folder}/*_bench.cpp)
  file(GLOB fuzzers CONFIGURE_DEPENDS ${folder}/*_fuzz.cpp)
  list(REMOVE_ITEM sources ${tests} ${benchmarks} ${fuzzers} "")
  zkp_for_platform(sources)
  if(ZKP_ONLY_FILES AND ARG_ONLY_FILES)
    list(JOIN ARG_ONLY_FILES "|" names)
    list(FILTER sources INCLUDE REGEX "/(${names})(_wasm|_windows|_standalone)?\\.cpp$")
  endif()
  if(ZKP_STANDALONE)
    set(benchmarks)
  endif()
  if(NOT ZKP_TESTS OR (ARG_TEST_DEPS AND NOT ZKP_NETWORK AND NOT ZKP_STANDALONE) OR (ARG_ONLY_FILES AND ZKP_ONLY_FILES))
    set(tests)
    set(fuzzers)
    set(benchmarks)
  endif()

  zkp_targets(dependencies ${ARG_DEPS})
  zkp_targets(test_dependencies ${ARG_TEST_DEPS} zkp_source_path)

  if(sources)
    add_library(${library} STATIC ${sources})
    set(scope PUBLIC)
  else()
    add_library(${library} INTERFACE)
    set(scope INTERFACE)
  endif()
  target_include_directories(${library} ${scope} ${PROJECT_SOURCE_DIR}/src ${PROJECT_SOURCE_DIR}/include)
  target_link_libraries(${library} ${scope} ${dependencies})
  set(test_level -O0)
  set(level ${ZKP_QUICK})
  if(module MATCHES "^(prover/|ceremony/(turns|drand)|cluster/(catalogue|proofs/)|bindings/arithmetic)")
    set(test_level -O1)
    set(level ${ZKP_FAST})
  endif()
  if(module IN_LIST ZKP_QUICK_MODULES OR (EMSCRIPTEN AND NOT module IN_LIST ZKP_FAST_MODULES AND NOT module MATCHES "trusted_setup|turns"))
    set(level ${ZKP_QUICK})
  endif()
  if(sources)
    # With counters, a single kernel of the backend can take more than eight minutes to compile.
    if(ZKP_COVERAGE AND NOT module STREQUAL "prover/math/kernels")
      target_compile_options(${library} PRIVATE --coverage ${ZKP_NOT_COUNTED})
      target_link_options(${library} PUBLIC --coverage)
    endif()
    target_compile_options(${library} PRIVATE ${level})
    if(ARG_PER_CURVE)
      zkp_compile_per_curve(${library} ${module})
    elseif(ARG_FIRST_CURVE)
      target_compile_definitions(${library} PRIVATE ${ZKP_FIRST_CURVE})
    endif()
    zkp_precompile(${library})
    # `cli` keeps all inlining, or zkp would need a fifth more instructions to start.
    if(module MATCHES "^(io|ceremony|cluster)" AND level STREQUAL ZKP_QUICK)
      target_compile_options(${library} PRIVATE ${ZKP_SERVICE_OPTIONS})
    endif()
  endif()

  foreach(source ${benchmarks})
    get_filename_component(stem ${source} NAME_WE)
    add_executable(${name}_${stem} EXCLUDE_FROM_ALL ${source})
    target_link_libraries(${name}_${stem} PRIVATE ${library} benchmark::benchmark ${test_dependencies})
    target_compile_definitions(${name}_${stem} PRIVATE ${ZKP_FIRST_CURVE})
    target_compile_options(${name}_${stem} PRIVATE ${level})
    zkp_precompile(${name}_${stem})
    add_dependencies(benchmarks ${name}_${stem})
  endforeach()

  foreach(curve ${ZKP_CURVES})
    set(program ${name})
    set(label ${module})
    if(NOT curve STREQUAL first_curve)
      set(program ${curve}_${name})
      set(label "${module} on ${curve}")
      list(JOIN ARG_EACH_CURVE "|" names)
      list(FILTER tests INCLUDE REGEX "/(${names})\\.cpp$")
      list(FILTER fuzzers INCLUDE REGEX "/(${names})\\.cpp$")
    endif()
    if(tests OR fuzzers)
      add_executable(${program}_test ${tests})
      target_link_libraries(${program}_test PRIVATE ${library} GTest::gmock GTest::gtest_main ${ZKP_RAPIDCHECK} ${test_dependencies})
      target_compile_definitions(${program}_test PRIVATE ZKP_CURVE=${curve})
      target_compile_options(${program}_test PRIVATE ${test_level})
      zkp_precompile(${program}_test TEST)
      zkp_add_seeds(${program}_test ${fuzzers})
      zkp_register_tests(${program}_test ${label})
    endif()
    if(NOT ZKP_FUZZ)
      continue()
    endif()
    foreach(source ${fuzzers})
      get_filename_component(stem ${source} NAME_WE)
      add_executable(${program}_${stem} ${source})
      target_link_libraries(${program}_${stem} PRIVATE ${library} ${test_dependencies})
      target_compile_definitions(${program}_${stem} PRIVATE ZKP_CURVE=${curve})
      target_compile_options(${program}_${stem} PRIVATE ${level})
      zkp_precompile(${program}_${stem})
      target_link_options(${program}_${stem} PRIVATE -fsanitize=fuzzer)
      set_target_properties(${program}_${stem} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/fuzz)
    endforeach()
  endforeach()
endfunction()

# zkp_sources_of_program(OUT NAME): the sources below src/apps/NAME, without the folders that only some builds of zkp have.
function(zkp_sources_of_program out program)
  set(folder ${PROJECT_SOURCE_DIR}/src/apps/${program})
  file(GLOB sources CONFIGURE_DEPENDS ${folder}/*.cpp ${folder}/*/*.cpp)
  list(FILTER sources EXCLUDE REGEX "/zkp/(bench|ceremony|certs|client|node)/[^/]+$")
  zkp_for_platform(sources)
  if(ZKP_ONLY_FILES)
    list(FILTER sources EXCLUDE REGEX "/completion_command\\.cpp$")
  endif()
  set(${out} ${sources} PARENT_SCOPE)
endfunction()

# zkp_commands(MACRO FOLDERS names ... DEPS modules ...): adds these folders of src/apps/zkp to zkp. The macro tells its main.cpp.
function(zkp_commands macro)
  cmake_parse_arguments(ARG "" "" "FOLDERS;DEPS" ${ARGN})
  list(TRANSFORM ARG_FOLDERS REPLACE ".+" "${PROJECT_SOURCE_DIR}/src/apps/zkp/\\0/*.cpp")
  file(GLOB sources CONFIGURE_DEPENDS ${ARG_FOLDERS})
  zkp_targets(dependencies ${ARG_DEPS})
  target_sources(zkp PRIVATE ${sources})
  target_link_libraries(zkp PRIVATE ${dependencies})
  target_compile_definitions(zkp PRIVATE ${macro})
endfunction()

# zkp_program(NAME DEPS modules ...): the program of src/apps/NAME. The name of its target begins with zkp.
function(zkp_program program)
  cmake_parse_arguments(ARG "" "" "DEPS" ${ARGN})
  zkp_sources_of_program(sources ${program})
  zkp_targets(dependencies ${ARG_DEPS})
  if(NOT program MATCHES "^zkp")
    set(program zkp-${program})
  endif()
  add_executable(${program} ${sources})
  set_target_properties(${program} PROPERTIES OUTPUT_NAME ${ARGV0})
  target_link_libraries(${program} PRIVATE ${dependencies})
  target_compile_options(${program} PRIVATE ${ZKP_QUICK})
  if(WIN32)
    target_link_options(${program} PRIVATE ${PROJECT_SOURCE_DIR}/cmake/runtime/program.manifest)
  endif()
  zkp_precompile(${program})
  if("${ARGN}" MATCHES "cluster/(gateway|coordinator|worker)")
    target_compile_options(${program} PRIVATE ${ZKP_SERVICE_OPTIONS})
  endif()
endfunction()

# zkp_protocol(NAME ROOT files ...): the C++ of .proto files below ROOT, messages and gRPC services, as a library.
function(zkp_protocol name root)
  set(folder ${PROJECT_BINARY_DIR}/protocol)
  file(MAKE_DIRECTORY ${folder})
  set(generated)
  foreach(proto ${ARGN})
    string(REGEX REPLACE "\\.proto$" "" stem ${proto})
    set(outputs ${folder}/${stem}.pb.cc ${folder}/${stem}.pb.h ${folder}/${stem}.grpc.pb.cc ${folder}/${stem}.grpc.pb.h)
    add_custom_command(
      OUTPUT ${outputs}
      COMMAND protobuf::protoc --proto_path=${root} --cpp_out=${folder} --grpc_out=${folder}
        --plugin=protoc-gen-grpc=$<TARGET_FILE:gRPC::grpc_cpp_plugin> ${root}/${proto}
      DEPENDS ${root}/${proto} ${ZKP_SYSTEM_STAMP}
      COMMENT "Generating ${proto}")
    list(APPEND generated ${outputs})
  endforeach()
  add_custom_target(${name}_sources DEPENDS ${generated})
  # The services are one unit, because most of their time goes into gRPC's headers. The messages have static names in common.
  set(services ${ARGN})
  list(TRANSFORM services REPLACE "(.+)\\.proto$" "#include \"\\1.grpc.pb.cc\"\n")
  list(JOIN services "" text)
  file(CONFIGURE OUTPUT ${folder}/${name}_services.cc CONTENT "${text}")
  list(FILTER generated EXCLUDE REGEX "\\.grpc\\.pb\\.cc$")
  add_library(${name} STATIC ${generated} ${folder}/${name}_services.cc)
  target_include_directories(${name} SYSTEM PUBLIC ${folder})
  target_compile_options(${name} PRIVATE -w ${ZKP_QUICK} ${ZKP_SERVICE_OPTIONS})
  target_link_libraries(${name} PUBLIC gRPC::grpc++ protobuf::libprotobuf)
endfunction()

# zkp_texts(MODULE HEADER FUNCTION files ...): adds to the module FUNCTION, declared in its HEADER as returning
# std::span<const char* const>, with the contents of the files in this order.
function(zkp_texts module header function)
  zkp_targets(name ${module})
  string(REPLACE "/" "::" namespace "${module}")
  set(texts)
  foreach(file ${ARGN})
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
    file(READ ${file} text)
    string(APPEND texts "R\"text(${text})text\",\n")
  endforeach()
  set(output ${PROJECT_BINARY_DIR}/texts/${name}_${function}.cpp)
  file(GENERATE OUTPUT ${output} CONTENT "#include \"${module}/${header}\"
namespace zkp::${namespace} {
std::span<const char* const> ${function}() {
static constexpr const char* kTexts[] = {${texts}};
return kTexts;
}
}
")
  target_sources(${name} PRIVATE ${output})
endfunction()

# zkp_files(MODULE HEADER FUNCTION files ...): adds to the module FUNCTION, declared in its HEADER as returning
# std::span<const EmbeddedFile>, with the names and contents of the files. The build may make these files.
function(zkp_files module header function)
  zkp_targets(name ${module})
  string(REPLACE "/" "::" namespace "${module}")
  set(output ${PROJECT_BINARY_DIR}/files/${function}.cpp)
  add_custom_command(
    OUTPUT ${output}
    COMMAND ${CMAKE_COMMAND} -DOUTPUT=${output} -DHEADER=${module}/${header} -DNAMESPACE=zkp::${namespace}
      -DFUNCTION=${function} "-DFILES=${ARGN}" -P ${PROJECT_SOURCE_DIR}/cmake/embed.cmake
    DEPENDS ${ARGN} ${PROJECT_SOURCE_DIR}/cmake/embed.cmake ${ZKP_SYSTEM_STAMP}
    COMMENT "Embedding ${function}" VERBATIM)
  target_sources(${name} PRIVATE ${output})
endfunction()
