# The programs for WebAssembly, which scripts/wasm builds: docs/decisions/0048.
option(ZKP_WASM_NAMES "Keep the names of functions, for profiles" OFF)

# With more than -O1, emscripten would call wasm-opt, which makes the kernels twice as slow.
add_link_options(-O1 -fwasm-exceptions -sALLOW_MEMORY_GROWTH -sMAXIMUM_MEMORY=4GB -sSTACK_SIZE=2MB -sAUTO_JS_LIBRARIES=0
  -sAUTO_NATIVE_LIBRARIES=0 $<IF:$<BOOL:${ZKP_WASM_NAMES}>,--profiling-funcs,-Wl$<COMMA>--strip-all$<COMMA>--compress-relocations>)

# The prover exports the functions of these headers, except for those that take a path.
file(GLOB headers CONFIGURE_DEPENDS include/zkp.h src/bindings/wasm/*.h)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${headers})
set(exports)
foreach(header ${headers})
  file(READ ${header} text)
  string(REGEX REPLACE "/\\*([^*]|\\*+[^*/])*\\*+/|//[^\n]*" "" text "${text}")
  string(REGEX MATCHALL "zkp_[a-z0-9_]+\\([^)]*" functions "${text}")
  list(APPEND exports ${functions})
endforeach()
list(FILTER exports EXCLUDE REGEX "char\\* path")
list(TRANSFORM exports REPLACE "^([a-z0-9_]+).*" "LINKER:--export-if-defined=\\1")

# zkp_prover(NAME sources ...): NAME.wasm. What the sources define is not taken from the modules.
function(zkp_prover name)
  add_executable(${name}.wasm ${ARGN})
  set_target_properties(${name}.wasm PROPERTIES SUFFIX "" RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR} UNITY_BUILD OFF)
  target_compile_options(${name}.wasm PRIVATE ${ZKP_FAST})
  target_link_libraries(${name}.wasm PRIVATE zkp_bindings_wasm)
  target_link_options(${name}.wasm PRIVATE --no-entry -sSTANDALONE_WASM -sFILESYSTEM=0 -sINITIAL_HEAP=1MB -Wl,--stack-first
    -Wl,--whole-archive,$<TARGET_FILE:zkp_bindings_wasm>,$<TARGET_FILE:zkp_bindings_c>,--no-whole-archive ${exports})
endfunction()

zkp_prover(zkp src/prover/backend/kernels.cpp)
file(GLOB relaxed CONFIGURE_DEPENDS src/prover/backend/*_relaxed.cpp)
zkp_prover(zkp-relaxed src/prover/backend/kernels.cpp ${relaxed})
target_compile_options(zkp-relaxed.wasm PRIVATE -mrelaxed-simd)
