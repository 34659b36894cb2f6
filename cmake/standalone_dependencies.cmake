# The libraries that a stand-alone build contains, from the source packages that packaging/toolchain has fetched. Their own build
# scripts would each need to be taught our toolchain, and we need only their portable code.
set(sources ${ZKP_TOOLCHAIN}/sources)
zkp_link_headers(nlohmann/json.hpp boost/locale/utf.hpp CLI/CLI.hpp toml++/toml.h xxhash.h)
foreach(library nlohmann_json::nlohmann_json Boost::headers CLI11::CLI11 spdlog::spdlog)
  add_library(${library} INTERFACE IMPORTED)
endforeach()

# zkp_contain(NAME ALIAS FOLDER SOURCES patterns ... [EXCEPT pattern] HEADERS folders ... [MACROS ...] [OWN_MACROS ...])
# Paths start at FOLDER. Users of the library also get MACROS.
function(zkp_contain name alias folder)
  cmake_parse_arguments(ARG "" "EXCEPT" "SOURCES;HEADERS;MACROS;OWN_MACROS" ${ARGN})
  list(TRANSFORM ARG_SOURCES PREPEND ${folder}/)
  list(TRANSFORM ARG_HEADERS PREPEND ${folder}/)
  file(GLOB files ${ARG_SOURCES})
  if(ARG_EXCEPT)
    list(FILTER files EXCLUDE REGEX "(${ARG_EXCEPT})[^/]*$")
  endif()
  add_library(zkp_${name} STATIC EXCLUDE_FROM_ALL ${files})
  add_library(${alias} ALIAS zkp_${name})
  set_target_properties(zkp_${name} PROPERTIES UNITY_BUILD OFF)
  target_include_directories(zkp_${name} SYSTEM PUBLIC ${ARG_HEADERS})
  target_compile_definitions(zkp_${name} PUBLIC ${ARG_MACROS} PRIVATE ${ARG_OWN_MACROS})
  target_compile_options(zkp_${name} PRIVATE -O2 -w)
endfunction()

zkp_contain(fmt fmt::fmt ${sources}/fmtlib SOURCES src/format.cc HEADERS include)
# It loads no other libraries, exports nothing, and has no use for getcontext(), which musl lacks.
zkp_contain(tbb TBB::tbb ${sources}/onetbb SOURCES src/tbb/*.cpp HEADERS include
  MACROS __TBB_NO_IMPLICIT_LINKAGE $<$<NOT:$<BOOL:${WIN32}>>:__TBB_RESUMABLE_TASKS_USE_THREADS=1>
  OWN_MACROS __TBB_BUILD __TBB_DYNAMIC_LOAD_ENABLED=0 __TBB_SOURCE_DIRECTLY_INCLUDED=1 __TBB_WEAK_SYMBOLS_PRESENT=0 NDEBUG
    __TBB_detail__export_H TBB_EXPORT=)
if(CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
  target_compile_options(zkp_tbb PRIVATE -mrtm -mwaitpkg)  # It asks the CPU before it uses these instructions.
endif()
zkp_contain(zlib ZLIB::ZLIB ${sources}/zlib SOURCES inf*.c adler32.c crc32.c zutil.c HEADERS .)
target_compile_options(zkp_zlib PRIVATE -fno-define-target-os-macros)  # It would take macOS for the Mac OS of the 1990s.
zkp_contain(bzip2 BZip2::BZip2 ${sources}/bzip2 SOURCES blocksort.c bzlib.c compress.c crctable.c decompress.c huffman.c randtable.c
  HEADERS . OWN_MACROS BZ_NO_STDIO)
target_sources(zkp_bzip2 PRIVATE ${PROJECT_SOURCE_DIR}/cmake/runtime/bzip2_failure.c)
zkp_contain(zstd zstd::zstd ${sources}/libzstd/lib SOURCES common/*.c decompress/*.c HEADERS .
  OWN_MACROS ZSTD_DISABLE_ASM ZSTD_TRACE=0 ZSTDLIB_VISIBLE= ZSTDERRORLIB_VISIBLE= NDEBUG)
set(ZKP_ZSTD zstd::zstd)
set(filters LZMA1 LZMA2 DELTA X86 POWERPC IA64 ARM ARMTHUMB ARM64 SPARC)
list(TRANSFORM filters PREPEND HAVE_DECODER_)
zkp_contain(lzma LibLZMA::LibLZMA ${sources}/xz-utils/src/liblzma SOURCES */*.c EXCEPT "encoder|_small|tablegen|_mt|hardware|outqueue|string_"
  HEADERS api MACROS LZMA_API_STATIC
  OWN_MACROS ${filters} HAVE_DECODERS HAVE_CHECK_CRC32 HAVE_CHECK_CRC64 HAVE_CHECK_SHA256 HAVE_STDBOOL_H HAVE_INTTYPES_H HAVE_STDINT_H
    TUKLIB_FAST_UNALIGNED_ACCESS NDEBUG)
foreach(folder ../common common check delta lz lzma rangecoder simple)
  target_include_directories(zkp_lzma PRIVATE ${sources}/xz-utils/src/liblzma/${folder})
endforeach()
# Only the program zkp has this one, for the hashes of ceremonies. The modules know it as their library for cryptography.
zkp_contain(sodium OpenSSL::Crypto ${sources}/libsodium/src/libsodium
  SOURCES crypto_hash/sha256/cp/*.c crypto_generichash/blake2b/ref/*.c HEADERS include include/sodium
  MACROS SODIUM_STATIC OWN_MACROS CONFIGURED NATIVE_LITTLE_ENDIAN NDEBUG)
target_sources(zkp_sodium PRIVATE ${PROJECT_SOURCE_DIR}/cmake/runtime/sodium_support.c)

# The runtime of C++, which every module links through the library for threads.
add_library(Threads::Threads INTERFACE IMPORTED)
set(ZKP_RUNTIME ${ZKP_TOOLCHAIN}/libc++.a ${ZKP_TOOLCHAIN}/libc++abi.a)
if(NOT APPLE)  # There, the system's library unwinds.
  list(APPEND ZKP_RUNTIME ${ZKP_TOOLCHAIN}/libunwind.a)
endif()
# These files come before the archives, and so replace parts of them.
set(ours ${PROJECT_SOURCE_DIR}/cmake/runtime)
if(WIN32)  # Weak functions become ordinary ones, because GNU's linker misreads the weak symbols that Clang writes there.
  set(replacements libcxx/src/verbose_abort.cpp)
  set(macro _LIBCPP_WEAK=)
  set(additions ${ours}/new.cpp ${ours}/long_paths.cpp ${ours}/utf8_paths.cpp ${ours}/stack_protector.c ${ours}/thread_exit.c)
elseif(APPLE)  # The operators new and delete become hidden. dyld would share them with the whole process.
  set(replacements libcxx/src/new.cpp)
  set(macro _LIBCPP_WEAK=)
else()  # Compiled again, that file does not insist on glibc.
  set(replacements libcxxabi/src/cxa_thread_atexit.cpp)
  set(macro _LIBCXXABI_BUILDING_LIBRARY)
  set(additions ${ours}/new.cpp ${ours}/any_libc.c ${ours}/any_libc_locale.cpp)
endif()
zkp_contain(runtime zkp::runtime ${ZKP_TOOLCHAIN}/runtime SOURCES ${replacements} HEADERS libcxx/src
  OWN_MACROS ${macro} _LIBCPP_BUILDING_LIBRARY LIBCXX_BUILDING_LIBCXXABI)
target_sources(zkp_runtime PRIVATE ${additions})
target_include_directories(zkp_runtime PRIVATE ${PROJECT_SOURCE_DIR}/src)
target_compile_options(zkp_runtime PRIVATE -fvisibility-global-new-delete=force-hidden)
list(PREPEND ZKP_RUNTIME $<TARGET_FILE:zkp_runtime>)
add_dependencies(Threads::Threads zkp_runtime)
target_link_libraries(Threads::Threads INTERFACE ${ZKP_RUNTIME})

if(ZKP_TESTS)
  set(gtest ${sources}/googletest)
  zkp_contain(gmock GTest::gmock ${gtest} SOURCES googletest/src/gtest-all.cc googlemock/src/gmock-all.cc
    HEADERS googletest/include googlemock/include googletest googlemock)
  zkp_contain(gtest_main GTest::gtest_main ${gtest} SOURCES googletest/src/gtest_main.cc HEADERS googletest/include)
  target_link_libraries(zkp_gtest_main PUBLIC GTest::gmock)
  zkp_contain(rapidcheck rapidcheck::rapidcheck ${sources}/rapidcheck SOURCES src/*.cpp src/*/*.cpp src/*/*/*.cpp
    HEADERS include extras/gtest/include)
  set(ZKP_RAPIDCHECK rapidcheck::rapidcheck)
endif()
