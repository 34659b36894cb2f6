# Layer 5, tools: what people do before and after proofs. This folder has the interfaces that commands use, and the plans for
# memory and the work files with which ceremonies continue after an interruption.
#   trusted_setup  powers of tau and Groth16's phase 2      chains     keys and proofs for chains other than Ethereum
#   setups         how each proof system makes its keys     solidity   verifier contracts
#   audit          the checks of `zkp audit`                explain    why a witness is wrong
#   bench          the measurements of `zkp bench`          per_curve  puts these together for one curve
#   check          `zkp r1cs check`: missing constraints
#   constant_time  the tests with which Valgrind finds branches and addresses that depend on secrets
zkp_module(prover/tools/chains PER_CURVE DEPS prover/engine)
set_source_files_properties(chains/encoder_for.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # WebAssembly replaces it
set_source_files_properties(chains/read_export.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # and its provers lack the other curve
if(NOT ZKP_NETWORK AND NOT ZKP_ONLY_FILES)
  return()
endif()

zkp_module(prover/tools/solidity DEPS base/json prover/math/field TEST_DEPS prover/systems/groth16/formats)
file(GLOB templates CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/api/solidity/*.sol.ejs)
zkp_texts(prover/tools/solidity templates.h templates ${templates})
zkp_module(prover/tools/explain/sources DEPS base)
zkp_module(prover/tools DEPS prover/engine prover/tools/explain/sources base/crypto)
zkp_module(prover/tools/trusted_setup PER_CURVE DEPS prover/tools)
zkp_module(prover/tools/trusted_setup/powers PER_CURVE DEPS prover/tools/trusted_setup)
zkp_module(prover/tools/trusted_setup/groth16 PER_CURVE DEPS prover/tools/trusted_setup TEST_DEPS prover/tools/trusted_setup/powers)
zkp_module(prover/tools/setups PER_CURVE DEPS prover/tools/trusted_setup/groth16)
zkp_module(prover/tools/explain PER_CURVE DEPS prover/tools)
zkp_module(prover/tools/audit PER_CURVE EACH_CURVE changed_sections_test
  DEPS prover/tools/setups prover/tools/solidity TEST_DEPS prover/tools/trusted_setup/powers)
zkp_module(prover/tools/check/analysis PER_CURVE DEPS prover/circom/constraints)
if(ZKP_TESTS AND ZKP_NETWORK)  # The analysis once more, for a tiny field whose header takes the place of the real one.
  file(GLOB sources CONFIGURE_DEPENDS check/analysis/*.cpp check/analysis/toy/*.cpp ../circom/constraints/*.cpp)
  list(FILTER sources EXCLUDE REGEX "/constraints/.*_test\\.cpp$")
  add_executable(prover_tools_check_toy_test ${sources})
  target_include_directories(prover_tools_check_toy_test BEFORE PRIVATE ${PROJECT_SOURCE_DIR}/test/toy_field)
  target_compile_definitions(prover_tools_check_toy_test PRIVATE ZKP_CURVE=toy)
  target_compile_options(prover_tools_check_toy_test PRIVATE -O1)
  target_link_libraries(prover_tools_check_toy_test PRIVATE zkp_prover GTest::gtest_main)
  zkp_register_tests(prover_tools_check_toy_test prover/tools/check/analysis/toy)
endif()
zkp_module(prover/tools/check PER_CURVE DEPS prover/tools/check/analysis prover/tools/explain)
zkp_module(prover/tools/per_curve PER_CURVE DEPS prover/tools/audit prover/tools/check prover/tools/trusted_setup/powers prover/tools/explain)
if(ZKP_NETWORK)
  zkp_module(prover/tools/constant_time PER_CURVE EACH_CURVE blinding_test secrets_test DEPS prover/tools/trusted_setup/groth16)
  zkp_module(prover/tools/bench PER_CURVE DEPS prover/tools/trusted_setup/groth16)
endif()
