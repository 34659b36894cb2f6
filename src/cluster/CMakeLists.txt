# The network that proves tasks for clients. Its three programs are in `gateway`, `coordinator` and `worker`, and the folders
# before those hold what they share.

# --- Tasks, and where they are stored and sent. These modules know nothing of proofs -----------------------------------------
zkp_module(cluster/task DEPS base/crypto base/log statement)
zkp_module(cluster/protocol_version DEPS base)
zkp_module(cluster/store DEPS cluster/task)
zkp_module(cluster/store/testing DEPS cluster/store)  # the conformance suite, and stores that fail
zkp_module(cluster/store/sqlite DEPS cluster/store ${SQLite3_LIBRARIES} TEST_DEPS cluster/store/testing)
zkp_module(cluster/store/memory DEPS cluster/store/sqlite cluster/store/testing)  # only for tests
zkp_module(cluster/store/postgres
  DEPS cluster/protocol_version io/s3 cluster/store PostgreSQL::PostgreSQL
  TEST_DEPS cluster/store/testing)
zkp_texts(cluster/store/postgres migrations.h functions ${PROJECT_SOURCE_DIR}/api/sql/postgres/functions.sql)
foreach(database sqlite postgres)
  file(GLOB migrations CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/api/sql/${database}/[0-9]*.sql)
  zkp_texts(cluster/store/${database} migrations.h migrations ${migrations})
  file(GLOB conversion CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/api/sql/${database}/format_1/*.sql)
  zkp_texts(cluster/store/${database} migrations.h format_1_conversion ${conversion})
endforeach()

zkp_protocol(cluster_protocol ${PROJECT_SOURCE_DIR}/api
  zkp/v1/worker.proto zkp/v1/administration.proto zkp/v1/cluster.proto opentelemetry/otlp_traces.proto)
zkp_module(cluster/rpc
  DEPS io/certificates cluster/protocol_version io/s3 cluster/store cluster_protocol gRPC::grpc++
  TEST_DEPS cluster/store/memory)
if(ZKP_SANITIZE STREQUAL "thread")
  add_library(zkp_grpc_for_tsan OBJECT ${PROJECT_SOURCE_DIR}/cmake/grpc_for_tsan.cpp)
  target_link_libraries(zkp_grpc_for_tsan PRIVATE gRPC::grpc++)
  target_link_libraries(zkp_cluster_rpc INTERFACE $<TARGET_OBJECTS:zkp_grpc_for_tsan>)
endif()
zkp_module(cluster/consensus DEPS base/os cluster/task)
zkp_module(cluster/consensus/solo DEPS cluster/consensus)
zkp_module(cluster/consensus/raft DEPS base/text io/certificates cluster/consensus cluster/protocol_version cluster_protocol)
target_link_libraries(zkp_cluster_consensus_raft PUBLIC ${ZKP_RAFT} ${ZKP_UV})

# --- What the programs need of the prover: the built-in circuits, two interfaces, and their implementations -------------------
zkp_module(cluster/catalogue FIRST_CURVE DEPS prover/circom/formats base/crypto base/json statement TEST_DEPS prover/tools/check)
# Each family of circuits gives the same names to its parts.
file(GLOB families CONFIGURE_DEPENDS catalogue/*_family.cpp)
set_source_files_properties(${families} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
zkp_module(cluster/proofs DEPS prover/systems)
zkp_module(cluster/proofs/checking PER_CURVE DEPS cluster/proofs cluster/catalogue prover/tools/solidity prover/tools/setups base/log)
zkp_module(cluster/proofs/proving PER_CURVE DEPS cluster/proofs cluster/catalogue prover/tools/trusted_setup/groth16 base/log)

# --- What else they share ---------------------------------------------------------------------------------------------------
zkp_module(cluster/input_seal DEPS cluster/task TEST_DEPS prover/systems/groth16/private_proving prover/systems/groth16/formats)
zkp_module(cluster/format_1 DEPS cluster/proofs cluster/input_seal cluster/store)
zkp_module(cluster/receipts DEPS base/json base/text io/certificates)
zkp_module(cluster/status DEPS io/http prometheus-cpp::core)
zkp_module(cluster/tracing/otlp DEPS base/crypto base/log io/curl cluster_protocol ZLIB::ZLIB TEST_DEPS io/s3)
zkp_module(cluster/tracing DEPS cluster/tracing/otlp cluster/store TEST_DEPS cluster/store/memory)
zkp_module(cluster/settings DEPS cli/program io/certificates cluster/consensus cluster/input_seal)
zkp_module(cluster/settings/storage DEPS base/reloaded cli/program io/s3)
zkp_module(cluster/settings/database DEPS cluster/settings/storage cluster/store/postgres)

# --- The worker ---------------------------------------------------------------------------------------------------------------
zkp_module(cluster/worker/machine DEPS cluster/task)  # its decisions, without I/O
zkp_module(cluster/worker/sandbox DEPS base/log base/os base/text OpenSSL::Crypto TEST_DEPS escape)
target_link_libraries(zkp_cluster_worker_sandbox PUBLIC ${ZKP_SECCOMP})
zkp_module(cluster/worker
  DEPS cluster/proofs cluster/input_seal cluster/receipts cluster/status cluster/worker/machine cluster/rpc
  TEST_DEPS cluster/proofs/proving cluster/store/memory)

# --- The coordinator ----------------------------------------------------------------------------------------------------------
zkp_module(cluster/coordinator/scheduler DEPS cluster/task)  # its decisions, without I/O
zkp_module(cluster/coordinator
  DEPS cluster/proofs cluster/status cluster/coordinator/scheduler cluster/store cluster/consensus cluster/rpc
       asio nlohmann_json::nlohmann_json
  TEST_DEPS cluster/proofs/checking cluster/store/memory cluster/consensus/solo)
# Boost.Asio is slow to compile.
set_source_files_properties(coordinator/threads.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# For tests: coordinators and workers in one thread, with virtual time.
zkp_module(cluster/simulation DEPS cluster/coordinator cluster/worker cluster/store/memory)

# --- The gateway --------------------------------------------------------------------------------------------------------------
zkp_module(cluster/gateway/requests
  DEPS cluster/proofs base/json files cluster/input_seal cluster/status cluster/store cluster/rpc)
zkp_module(cluster/gateway/access DEPS cluster/gateway/requests)
zkp_module(cluster/gateway/lookup DEPS cluster/gateway/requests TEST_DEPS cluster/store/memory)
zkp_module(cluster/gateway/uploads DEPS cluster/gateway/access)
zkp_module(cluster/gateway/tasks
  DEPS cluster/gateway/uploads cluster/gateway/lookup
  TEST_DEPS cluster/proofs/checking cluster/store/memory)
zkp_module(cluster/gateway/circuits DEPS cluster/gateway/tasks)
zkp_module(cluster/gateway/webhooks DEPS cluster/gateway/tasks io/curl)
zkp_module(cluster/gateway/cluster DEPS cluster/gateway/webhooks)
zkp_module(cluster/gateway/results DEPS cluster/gateway/tasks)
zkp_module(cluster/gateway
  DEPS cluster/gateway/circuits cluster/gateway/cluster cluster/gateway/results cluster/gateway/webhooks
  TEST_DEPS cluster/proofs/checking cluster/store/memory)

file(GLOB dashboard LIST_DIRECTORIES false CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/web/*)
zkp_files(cluster/gateway embedded_files.h dashboard_files ${dashboard} /usr/share/javascript/chart.js/chart.min.js)

set(site_program ${PROJECT_SOURCE_DIR}/docs/site/build)
set(site_folder ${PROJECT_BINARY_DIR}/documentation)
file(GLOB_RECURSE site_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/docs/*)
file(GLOB client_pages CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/clients/*/README.md)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/docs/site/pages.yaml)
execute_process(COMMAND ${site_program} --files OUTPUT_VARIABLE site COMMAND_ERROR_IS_FATAL ANY)
string(REGEX MATCHALL "[^\n]+" site "${site}")
list(TRANSFORM site PREPEND ${site_folder}/)
add_custom_command(
  OUTPUT ${site}
  COMMAND ${site_program} ${site_folder}
  DEPENDS ${site_sources} ${dashboard} ${PROJECT_SOURCE_DIR}/api/openapi.yaml ${client_pages}
  COMMENT "Building the documentation" VERBATIM)
zkp_files(cluster/gateway embedded_files.h documentation_files ${site})

# --- The client of the HTTP API in `zkp` --------------------------------------------------------------------------------------
zkp_module(cluster/client
  DEPS cli/program base/json io/http_client nlohmann_json::nlohmann_json
  TEST_DEPS cluster/catalogue io/http)
zkp_module(cluster/client/views DEPS cli/output statement)  # the API's answers as text
zkp_module(cluster/client/doctor DEPS cluster/client TEST_DEPS io/http)
zkp_module(cluster/client/private_proving
  DEPS cluster/client prover/engine cluster/input_seal cluster/receipts
  TEST_DEPS io/http prover/systems/groth16/formats)
