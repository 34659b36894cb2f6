// Implements the functions of exports.h for keys.
#include "bindings/c/handles.h"
#include "bindings/c/timing.h"
#include "bindings/wasm/exports.h"
#include "prover/engine/stale_key.h"
#include "prover/systems/groth16/system/groth16_system.h"

struct zkp_wasm_arrival {
  zkp::prover::systems::groth16::PointsAhead points;
};

using namespace zkp::bindings;  // NOLINT(google-build-using-namespace): C has no namespaces

zkp_wasm_arrival* zkp_wasm_begin_key() { return new zkp_wasm_arrival; }

zkp_error* zkp_wasm_continue_key(zkp_wasm_arrival* arrival, const void* zkey, std::size_t size) {
  return call(ZKP_INTERNAL, [&] {
    arrival->points.extend({static_cast<const std::uint8_t*>(zkey), size});
    return zkp::base::Status();
  });
}

zkp_error* zkp_wasm_finish_key(zkp_wasm_arrival* arrival, const void* zkey, std::size_t size,
                               zkp_key** key) {
  if (arrival->points.g1.empty()) return zkp_key_borrow(zkey, size, nullptr, key);
  const auto work = [&]() -> zkp::base::Status {
    ZKP_TRY(auto file, borrow(zkey, size, zkp::files::Kind::zkey, "zkey"));
    ZKP_TRY(auto loaded, zkp::prover::systems::groth16::load_compact_key(
                             file.bytes(), std::move(arrival->points)));
    ZKP_TRY(HeldKey held, HeldKey::of(std::move(file), std::move(loaded)));
    *key = new zkp_key(std::move(held), named_timing(nullptr, nullptr, nullptr));
    return {};
  };
  return call(ZKP_INVALID_ARGUMENT, work, key);
}

void zkp_wasm_free_arrival(zkp_wasm_arrival* arrival) { delete arrival; }

zkp_error* zkp_wasm_refuse_stale_key(const zkp_key* key, const void* r1cs, std::size_t size,
                                     const char* name, std::size_t name_size) {
  return call(ZKP_INVALID_ARGUMENT, [&]() -> zkp::base::Status {
    ZKP_TRY(const auto job, default_job());
    return zkp::prover::engine::refuse_stale_key(key->held.key->file(),
                                                 {static_cast<const std::uint8_t*>(r1cs), size},
                                                 std::string(name, name_size), job);
  });
}
