# Hosted ceremonies. This folder has what an organiser does with a ceremony's folder, and its verification.
#   turns      the mathematics of one turn, on top of prover/tools/trusted_setup
#   record     the signed record of all turns            drand        checks the public random value that ends a ceremony
#   server     the coordinator, which gives out turns    contributor  takes a turn from the command line
#   browser    takes a turn in a page                    judge        checks receipts in a page
# cmake/wasm.cmake builds the last two for web/ceremony.
zkp_module(ceremony/turns PER_CURVE EACH_CURVE turns_test DEPS prover/tools/trusted_setup/groth16 prover/tools/trusted_setup/powers)
if(TARGET ceremony_turns_test)  # its erasure_test.cpp searches what operator delete gets
  target_link_options(ceremony_turns_test PRIVATE LINKER:--wrap=_ZdlPvm,--wrap=_ZdlPvmSt11align_val_t)
endif()
if(EMSCRIPTEN)
  return()
endif()

zkp_module(ceremony/constant_time PER_CURVE EACH_CURVE contributions_test DEPS ceremony/turns prover/tools/constant_time)
zkp_module(ceremony/drand PER_CURVE DEPS prover/systems/groth16/formats base/crypto TEST_DEPS base/text)
if(bls12_381 IN_LIST ZKP_CURVES)
  target_compile_definitions(zkp_ceremony_drand PUBLIC ZKP_HAS_DRAND)
endif()
zkp_module(ceremony/record DEPS base/json base/text ceremony/drand ceremony/turns Boost::headers)
zkp_module(ceremony DEPS ceremony/record base/log base/text files prover/tools/per_curve)
zkp_module(ceremony/contributor DEPS ceremony cli/program io/http_client)
zkp_module(ceremony/server DEPS ceremony io/http)
# docs/site/add-prover puts the WebAssembly modules into web/ceremony.
file(GLOB pages CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/web/ceremony/*.*)
zkp_files(ceremony/server pages.h page_files ${pages} ${PROJECT_SOURCE_DIR}/web/dashboard.css ${PROJECT_SOURCE_DIR}/web/logo.svg)
