# For WebAssembly, only libraries that consist of headers: scripts/setup wasm.
zkp_link_headers(fmt/format.h nlohmann/json.hpp boost/locale/utf.hpp CLI/CLI.hpp toml++/toml.h xxhash.h)
# Locales would be a tenth of the prover. The native build checks the format strings.
add_compile_definitions(FMT_HEADER_ONLY "FMT_STATIC_THOUSANDS_SEPARATOR=','" FMT_CONSTEVAL=)

# What has no such headers is replaced by the files x_wasm.cpp.
foreach(library fmt::fmt nlohmann_json::nlohmann_json Boost::headers CLI11::CLI11
    Threads::Threads TBB::tbb ZLIB::ZLIB LibLZMA::LibLZMA BZip2::BZip2 OpenSSL::Crypto spdlog::spdlog)
  add_library(${library} INTERFACE IMPORTED)
endforeach()
