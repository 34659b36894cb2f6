# The modules, in the order of their dependencies: a module may use only those above it in this list, and
# scripts/check-layering rejects any other include. cmake/zkp_module.cmake explains the arguments.
zkp_module(base DEPS fmt::fmt Threads::Threads)
zkp_module(base/os DEPS base)
# Only programs change malloc's settings, so the libraries must be able to leave that object out.
set_source_files_properties(base/os/proof_memory.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
zkp_module(base/json DEPS base nlohmann_json::nlohmann_json)
# Files as users bring them: what they are, and how to unpack them.
zkp_module(files DEPS base/os)
target_link_libraries(zkp_files PRIVATE Boost::headers ZLIB::ZLIB LibLZMA::LibLZMA BZip2::BZip2 ${ZKP_ZSTD})
# What a proof is about: the prover and the network both use these types.
zkp_module(statement DEPS base nlohmann_json::nlohmann_json)

if(ZKP_NETWORK OR ZKP_ONLY_FILES)  # libzkp needs no OpenSSL
  zkp_module(base/crypto ONLY_FILES blake2b sha256 DEPS base/os OpenSSL::Crypto)
endif()

add_subdirectory(prover)

# The prover for other programs. cmake/libraries.cmake makes libraries of these, and of bindings/node.
zkp_module(bindings DEPS files prover/engine)
zkp_module(bindings/c DEPS bindings prover/tools/chains)
target_compile_definitions(zkp_bindings_c PRIVATE ZKP_VERSION="${PROJECT_VERSION}")
zkp_module(cli/output_files DEPS files prover/circom/formats/generic)
if(NOT EMSCRIPTEN)
  zkp_module(bindings/arithmetic PER_CURVE EACH_CURVE arithmetic_test DEPS bindings/c)  # for other provers
  zkp_module(bindings/rapidsnark DEPS bindings TEST_DEPS bindings/c)
  zkp_program(prover DEPS bindings/rapidsnark cli/output_files prover/engine/one_shot)
endif()

if(NOT ZKP_NETWORK AND NOT ZKP_ONLY_FILES)
  return()
endif()

zkp_module(base/log ONLY_FILES none DEPS base spdlog::spdlog nlohmann_json::nlohmann_json)
# Strings, times, hosts and the escapes of URLs.
zkp_module(base/text ONLY_FILES none DEPS base ${ZKP_TEXT_LIBRARIES})
zkp_module(base/version DEPS base)
add_custom_target(revision
  COMMAND ${CMAKE_COMMAND} -DSOURCE=${PROJECT_SOURCE_DIR} -DOUTPUT=${PROJECT_BINARY_DIR}/revision/revision.h
    -DEMSCRIPTEN=${EMSCRIPTEN} -P ${PROJECT_SOURCE_DIR}/cmake/revision.cmake
  BYPRODUCTS ${PROJECT_BINARY_DIR}/revision/revision.h VERBATIM)
add_dependencies(zkp_base_version revision)
target_compile_definitions(zkp_base_version PRIVATE ZKP_VERSION="${PROJECT_VERSION}")
target_include_directories(zkp_base_version PRIVATE ${PROJECT_BINARY_DIR}/revision)

# The arguments and the output of all programs.
zkp_module(cli/output ONLY_FILES answer progress_line report table voice
  DEPS base/os nlohmann_json::nlohmann_json CLI11::CLI11)
zkp_module(cli/program ONLY_FILES command_line report_error signal_stop timing_setting
  DEPS cli/output base/crypto base/log base/text base/version files prover/math/kernels statement CLI11::CLI11)
zkp_module(cli/command DEPS cli/output_files cli/program)

# Projects: zkp.toml, the run of circom, and what a build remembers.
zkp_module(project DEPS base/crypto base/json files prover/tools/solidity)
file(GLOB starter CONFIGURE_DEPENDS project/starter/*)
zkp_texts(project starter.h starter_texts ${starter})
set_source_files_properties(project/toml_parser.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

if(ZKP_NETWORK)
  zkp_module(base/reloaded DEPS base/log base/os)
  add_subdirectory(io)
endif()
# Neither of these two products uses the other.
if(ZKP_CEREMONY)
  add_subdirectory(ceremony)
endif()
if(ZKP_CLUSTER)
  add_subdirectory(cluster)
endif()
add_subdirectory(apps)
