# Compiler flags.
if(EMSCRIPTEN OR ZKP_SANITIZE STREQUAL "thread")
  add_compile_definitions(ZKP_THREAD_POOL)  # see src/prover/math/parallel/runtime.h
endif()

if(EMSCRIPTEN)
  # All modules share the objects. Their atomic instructions also work in memory that is not shared.
  add_compile_options(-pthread -msimd128 -fwasm-exceptions -fexperimental-library -Wall -Wshorten-64-to-32)
  set(CMAKE_POSITION_INDEPENDENT_CODE OFF)
  # Each byte is downloaded. These options leave out what is never called, also virtual functions: a fifth of the prover.
  add_compile_options(-fno-rtti -fvisibility=hidden -flto -fwhole-program-vtables -fvirtual-function-elimination)
  set(ZKP_QUICK -Oz)
  set(ZKP_FAST -Os)
  set(ZKP_FAST_MODULES prover/math/kernels prover/math/field prover/math/points prover/math/msm prover/math/pairing prover/math/ntt
    prover/math/random prover/systems/groth16 prover/systems/plonkish prover/circom/witness/machine prover/circom/witness/unrolled)
  # The same code in the prover and in its tests.
  set(ZKP_KERNEL_OPTIONS -O3 -fno-lto -fno-whole-program-vtables -fno-virtual-function-elimination)
  return()
endif()

# Frame pointers in every build, so that a profile always has a stack.
add_compile_options(-fno-omit-frame-pointer -fstack-protector-strong -pthread)
add_compile_definitions(_GLIBCXX_ASSERTIONS)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # What Clang does by itself. Unique symbols could not be hidden in a static library.
  add_compile_options(-fno-semantic-interposition -fno-gnu-unique)
endif()
# The search for scalar operations that could be one vector operation takes up to a quarter of the compile time of field
# arithmetic, whose carries leave it nothing to find. The kernels use vectors explicitly.
add_compile_options(-fno-tree-slp-vectorize)
# For code that does not calculate: nearly all outside the prover, and these modules.
set(ZKP_QUICK -O1)
set(ZKP_QUICK_MODULES prover/engine prover/systems/groth16/system prover/tools prover/tools/audit prover/tools/chains prover/tools/check prover/tools/explain
  prover/tools/explain/sources prover/tools/per_curve prover/tools/setups prover/tools/solidity cluster/proofs/checking
  cluster/proofs/proving)

if(ZKP_STANDALONE)
  # No build type adds options. Each function has its own section, so that a linker can leave out what is never called.
  set(ZKP_FAST -O3 -fno-slp-vectorize)
  add_compile_options(-fvisibility=hidden -ffunction-sections -fdata-sections -fno-addrsig -Wall -Wshorten-64-to-32)
  if(WIN32)
    add_compile_definitions(NOMINMAX)
    add_compile_options($<$<COMPILE_LANGUAGE:CXX>:-fsized-deallocation>)  # It is the default elsewhere, and runtime/new.cpp needs it.
  endif()
  return()
endif()
if(ZKP_NETWORK)
  set(CMAKE_CXX_FLAGS_DEBUG "-O1 -g1")
  set(CMAKE_CXX_FLAGS_RELEASE "-O3")
  set(ZKP_FAST $<$<CONFIG:Debug>:-O1>)
  if(CMAKE_BUILD_TYPE STREQUAL Debug)
    set(ZKP_QUICK -O0)
  else()
    # The services and their clients mostly wait. They inline only small functions, or Clang would optimise Asio, gRPC and JSON
    # again at each call.
    set(ZKP_SERVICE_OPTIONS -mllvm=-inline-threshold=25 -mllvm=-inlinehint-threshold=25)
  endif()
  add_compile_options(-Wall -Wextra -Wshadow -Wconversion -Wsign-conversion -Wnon-virtual-dtor -Woverloaded-virtual
    -Wno-missing-field-initializers -Werror)
  set(ZKP_LINKER -fuse-ld=lld-19)
else()
  # Whatever the build type: without optimisation, proofs are too slow to use. The warnings of a project around ours,
  # and of other compilers, are not for our files. Nor are its other options: the bindings catch exceptions, and some
  # kernels need exact rounding.
  set(ZKP_FAST -O3 $<$<CXX_COMPILER_ID:Clang>:-fno-slp-vectorize>)  # In Clang, -O3 undoes an earlier -fno-tree-slp-vectorize.
  add_compile_options(-w -fno-fast-math -fno-lto -fexceptions $<$<COMPILE_LANGUAGE:CXX>:-frtti>)
  set(CMAKE_INTERPROCEDURAL_OPTIMIZATION OFF)
endif()
add_link_options(${ZKP_LINKER} -Wl,--as-needed)

if(ZKP_SANITIZE)
  # AddressSanitizer finds null pointers and wrong sizes as well. These checks take a sixth of the compile time.
  add_compile_options(-fsanitize=${ZKP_SANITIZE} -fno-sanitize=null,object-size -fno-sanitize-recover=all)
  add_link_options(-fsanitize=${ZKP_SANITIZE})
  if(NOT ZKP_SANITIZE_ALL)
    add_compile_options(-fsanitize-ignorelist=${CMAKE_CURRENT_LIST_DIR}/not_sanitized.txt)
  endif()
endif()

if(ZKP_FUZZ)
  add_compile_options(-fsanitize=fuzzer-no-link)
endif()

# Coverage leaves out libraries' headers, and the arithmetic in ours: counters there cost many times what they count.
set(ZKP_NOT_COUNTED "-fprofile-exclude-files=^(/usr/.*|.*/prover/math/(field|points|msm|pairing)/[a-z0-9_]*\\.h)$")
