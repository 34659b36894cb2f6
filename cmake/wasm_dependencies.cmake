# For WebAssembly, only libraries that consist of headers: scripts/setup wasm. They get a folder of their own, because the
# headers of the system's C library stand beside them.
set(folder ${PROJECT_BINARY_DIR}/headers)
file(MAKE_DIRECTORY ${folder})
foreach(header fmt/format.h nlohmann/json.hpp boost/locale/utf.hpp CLI/CLI.hpp xxhash.h)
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
# Locales would be a tenth of the prover. The native build checks the format strings.
add_compile_definitions(FMT_HEADER_ONLY "FMT_STATIC_THOUSANDS_SEPARATOR=','" FMT_CONSTEVAL=)

# What has no such headers is replaced by the files x_wasm.cpp.
foreach(library fmt::fmt nlohmann_json::nlohmann_json Boost::headers CLI11::CLI11
    Threads::Threads TBB::tbb ZLIB::ZLIB LibLZMA::LibLZMA BZip2::BZip2 OpenSSL::Crypto spdlog::spdlog)
  add_library(${library} INTERFACE IMPORTED)
endforeach()
