# The programs: they read their arguments and settings, connect the modules, and run. zkp has a folder for each group of commands.
if(EMSCRIPTEN)  # cmake/wasm.cmake makes the programs
  zkp_module(apps/zkp/node DEPS base/os)
endif()
if(NOT ZKP_NETWORK)  # cmake/standalone_libraries.cmake makes zkp
  return()
endif()

# zkp has neither gRPC nor databases, so that it starts quickly: see decision 24 in docs/decisions.
zkp_program(zkp DEPS cli/command project prover/engine/one_shot prover/tools/per_curve prover/tools/chains)
# For a quick start: the loader searches the libraries in their order, and these have most of the symbols.
target_link_options(zkp PRIVATE -lcrypto -lssl -lstdc++ LINKER:-z,pack-relative-relocs)
if(ZKP_CEREMONY)
  zkp_commands(ZKP_HAS_CEREMONY FOLDERS ceremony DEPS ceremony/contributor ceremony/server)
endif()
if(NOT ZKP_CLUSTER)
  return()
endif()
zkp_commands(ZKP_HAS_CLUSTER FOLDERS bench certs client
  DEPS cluster/catalogue cluster/client/doctor cluster/client/private_proving cluster/client/views cluster/settings prover/tools/bench)

zkp_program(zkp-network
  DEPS cli/command cluster/settings cluster/settings/database cluster/client/views cluster/proofs/checking cluster/proofs/proving
       cluster/gateway cluster/coordinator cluster/worker cluster/format_1 cluster/tracing cluster/store/sqlite cluster/consensus/solo)
add_dependencies(zkp zkp-network)
zkp_program(zkp-coordinator
  DEPS cluster/settings cluster/settings/database cluster/proofs/checking cluster/coordinator cluster/tracing cluster/consensus/raft)
zkp_program(zkp-worker DEPS cluster/settings cluster/settings/storage cluster/proofs/proving cluster/worker cluster/worker/sandbox)
zkp_program(zkp-api-gateway
  DEPS cluster/settings cluster/settings/database cluster/proofs/checking cluster/format_1 cluster/gateway ${ZKP_SYSTEMD})
