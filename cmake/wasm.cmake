# The programs for WebAssembly, which scripts/wasm builds: decision 47 in docs/decisions.
option(ZKP_WASM_NAMES "Keep the names of functions, for profiles" OFF)
set(CMAKE_CXX_LINKER_LAUNCHER ${CMAKE_CURRENT_LIST_DIR}/link-wasm ${CMAKE_BINARY_DIR})

# With more than -O1, emscripten would call wasm-opt, which makes the kernels twice as slow.
add_link_options(-O1 -fwasm-exceptions -sALLOW_MEMORY_GROWTH -sMAXIMUM_MEMORY=4GB -sSTACK_SIZE=2MB -sAUTO_JS_LIBRARIES=0
  -sAUTO_NATIVE_LIBRARIES=0 $<IF:$<BOOL:${ZKP_WASM_NAMES}>,--profiling-funcs,-Wl$<COMMA>--strip-all$<COMMA>--compress-relocations>)

# The prover exports the functions of these headers, except for those that take a path.
file(GLOB headers CONFIGURE_DEPENDS include/zkp.h src/bindings/wasm/*.h)
zkp_declared_functions(exports zkp_ ${headers})
list(FILTER exports EXCLUDE REGEX "char\\* path")
list(TRANSFORM exports REPLACE "^([a-z0-9_]+).*" "LINKER:--export-if-defined=\\1")

# zkp_objects(NAME CURVE sources ...): objects that are compiled for one curve.
function(zkp_objects name curve)
  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${ARGN})
  target_include_directories(${name} PRIVATE src)
  target_compile_definitions(${name} PRIVATE ZKP_CURVE=${curve})
endfunction()

# zkp_reactor(NAME CURVE BACKEND sources ...): NAME.wasm, which has no main() and needs no JavaScript of emscripten.
function(zkp_reactor name curve backend)
  add_executable(${name}.wasm ${ARGN})
  set_target_properties(${name}.wasm PROPERTIES SUFFIX "" RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
  target_link_libraries(${name}.wasm PRIVATE zkp_${backend} zkp_${backend}_${curve})
  target_link_options(${name}.wasm PRIVATE --no-entry -sSTANDALONE_WASM -sFILESYSTEM=0 -sINITIAL_HEAP=1MB -Wl,--stack-first)
endfunction()

# Each program has one backend with vectors, and a list of backends that names it.
foreach(backend simd128 relaxed)
  file(GLOB sources CONFIGURE_DEPENDS src/prover/math/kernels/${backend}/*.cpp)
  zkp_objects(zkp_${backend} ${first_curve} src/prover/math/kernels/kernels.cpp)
  set(libraries zkp_${backend})
  foreach(curve ${ZKP_CURVES})
    zkp_objects(zkp_${backend}_${curve} ${curve} src/prover/math/kernels/tables.cpp ${sources})
    list(APPEND libraries zkp_${backend}_${curve})
  endforeach()
  set_target_properties(${libraries} PROPERTIES UNITY_BUILD OFF)
  foreach(library ${libraries})
    target_compile_options(${library} PRIVATE ${ZKP_KERNEL_OPTIONS} $<$<STREQUAL:${backend},relaxed>:-mrelaxed-simd>)
  endforeach()
endforeach()

# Each prover has one curve: zkp.wasm the first, and zkp-CURVE.wasm another.
file(GLOB bindings CONFIGURE_DEPENDS src/bindings/wasm/*.cpp)
foreach(curve ${ZKP_CURVES})
  zkp_objects(zkp_bindings_wasm_${curve} ${curve} ${bindings})
  target_link_libraries(zkp_bindings_wasm_${curve} PUBLIC zkp_bindings_c zkp_prover_math_msm_runners)
  target_compile_options(zkp_bindings_wasm_${curve} PRIVATE ${ZKP_QUICK})
  zkp_precompile(zkp_bindings_wasm_${curve})
  string(REPLACE zkp-${first_curve} zkp name zkp-${curve})
  zkp_reactor(${name} ${curve} simd128)
  zkp_reactor(${name}-relaxed ${curve} relaxed)
  foreach(prover ${name}.wasm ${name}-relaxed.wasm)
    target_link_libraries(${prover} PRIVATE zkp_bindings_wasm_${curve})
    target_link_options(${prover} PRIVATE ${exports} -Wl,--whole-archive,$<TARGET_FILE:zkp_bindings_c>,--no-whole-archive)
  endforeach()
endforeach()

# The page of a hosted ceremony loads contribute-CURVE.wasm or contribute-CURVE-relaxed.wasm, with snarkjs' name of the curve.
file(GLOB bindings CONFIGURE_DEPENDS src/ceremony/browser/*.cpp)
# These modules have their own BLAKE2b, so the linker must be able to leave out the one that calls Node.
set_source_files_properties(src/base/crypto/blake2b_wasm.cpp DIRECTORY src PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
foreach(curve ${ZKP_CURVES})
  zkp_objects(zkp_ceremony_browser_${curve} ${curve} ${bindings} src/bindings/wasm/system.cpp)
  target_link_libraries(zkp_ceremony_browser_${curve} PUBLIC zkp_ceremony_turns)
  target_compile_options(zkp_ceremony_browser_${curve} PRIVATE ${ZKP_QUICK})
  zkp_precompile(zkp_ceremony_browser_${curve})
  string(REPLACE bn254 bn128 name contribute-${curve})
  string(REPLACE _ "" name ${name})
  zkp_reactor(${name} ${curve} simd128)
  zkp_reactor(${name}-relaxed ${curve} relaxed)
  foreach(module ${name}.wasm ${name}-relaxed.wasm)
    target_link_libraries(${module} PRIVATE zkp_ceremony_browser_${curve})
  endforeach()
endforeach()

# Its public page loads judge.wasm.
file(GLOB sources CONFIGURE_DEPENDS src/ceremony/judge/*.cpp src/ceremony/record/*.cpp src/ceremony/drand/drand.cpp)
list(FILTER sources EXCLUDE REGEX "_(test|fuzz)\\.cpp$")
zkp_objects(zkp_ceremony_judge ${first_curve} ${sources} src/bindings/wasm/system.cpp)
target_link_libraries(zkp_ceremony_judge PUBLIC zkp_ceremony_turns zkp_base_json)
target_compile_options(zkp_ceremony_judge PRIVATE ${ZKP_QUICK})
zkp_precompile(zkp_ceremony_judge)
zkp_reactor(judge ${first_curve} simd128)
target_link_libraries(judge.wasm PRIVATE zkp_ceremony_judge)

# For test/browsers/kernels.mjs: the fuzz targets that compare backends.
add_custom_target(comparisons)
foreach(curve ${ZKP_CURVES})
  foreach(source kernels/kernels_fuzz points/batch_adder_fuzz ntt/domain_fuzz)
    get_filename_component(name ${source}-${curve} NAME)
    zkp_objects(zkp_${name} ${curve} src/prover/math/${source}.cpp)
    target_compile_options(zkp_${name} PRIVATE ${ZKP_FAST})
    zkp_precompile(zkp_${name})
    foreach(backend simd128 relaxed)
      zkp_reactor(${name}-${backend} ${curve} ${backend} $<TARGET_OBJECTS:zkp_${name}>)
      target_link_libraries(${name}-${backend}.wasm PRIVATE zkp_bindings_wasm_${curve})
      set_target_properties(${name}-${backend}.wasm PROPERTIES EXCLUDE_FROM_ALL ON)
      target_link_options(${name}-${backend}.wasm PRIVATE
        LINKER:--export=LLVMFuzzerTestOneInput,--export=zkp_wasm_allocate,--export=zkp_wasm_kernels)
      add_dependencies(comparisons ${name}-${backend}.wasm)
    endforeach()
  endforeach()
endforeach()

# The commands for Node: zkp-commands.wasm, and emscripten's code for its threads in zkp-commands.cjs.
zkp_sources_of_program(sources zkp)
add_executable(zkp-commands ${sources})
set_target_properties(zkp-commands PROPERTIES SUFFIX .cjs RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
target_compile_options(zkp-commands PRIVATE ${ZKP_QUICK})
zkp_precompile(zkp-commands)
zkp_targets(modules cli/command project apps/zkp/node prover/engine/one_shot prover/tools/chains prover/tools/per_curve)
list(TRANSFORM ZKP_CURVES PREPEND zkp_simd128_ OUTPUT_VARIABLE kernels)
target_link_libraries(zkp-commands PRIVATE zkp_simd128 ${kernels} ${modules})
target_link_options(zkp-commands PRIVATE -Wl,--whole-archive,$<TARGET_FILE:zkp_apps_zkp_node>,--no-whole-archive
  -pthread -Wno-pthreads-mem-growth -sPROXY_TO_PTHREAD -sENVIRONMENT=node -sMIN_NODE_VERSION=180000 -sMODULARIZE -sFILESYSTEM=0
  -sEXPORTED_RUNTIME_METHODS=wasmMemory)
# src/apps/zkp/node/main_thread.cpp replaces emscripten_proxy_sync, to avoid a race in emscripten_proxy_finish. That function
# gets no replacement, so the link fails if any other code still calls it.
target_link_options(zkp-commands PRIVATE LINKER:--wrap=emscripten_proxy_sync,--wrap=emscripten_proxy_finish)
