// exports.h: the leader and its helpers
#include <functional>
#include <memory>
#include <optional>

#include "bindings/c/handles.h"
#include "bindings/wasm/exports.h"
#include "prover/team/helper.h"
#include "prover/team/team.h"

namespace zkp::bindings {
namespace {

using prover::team::Team;

class Leader {
 public:
  base::Status begin(const prover::LoadedKey& key, base::ByteView wtns, std::size_t helpers) {
    end();
    ZKP_TRY(const auto options, default_options());
    ZKP_TRY(witness_, prover::engine::read_witness(key, wtns));
    ZKP_CHECK(prover::engine::check_size(key, witness_));
    if (helpers > 0 && (!team_ || team_->helper_count() != helpers)) {
      team_.emplace(helpers, [](std::size_t helper, base::ByteView request) {
        zkp_host_send(static_cast<unsigned>(helper), request.data(), request.size());
      });
    }
    job_.emplace(prover::Job{
        .kernels = options.kernels,
        .random = options.random,
        .progress = [](double fraction, const char* /*part*/) { zkp_host_progress(fraction); }});
    proving_ = key.begin_proof(witness_, *job_, helpers > 0 ? &*team_ : nullptr);
    return {};
  }

  base::Status take_answer(std::size_t helper, base::ByteView answer) {
    if (!proving_ || !team_) return base::Error{base::ErrorCode::internal, "no proof is under way"};
    return team_->take_answer(helper, answer);
  }

  // Goes on until the proof is complete, or the helpers are needed.
  base::Status advance(zkp_buffer** proof_json, zkp_buffer** public_json) {
    while (!team_ || team_->is_idle()) {
      const auto proof = proving_->resume();
      if (!proof.ok()) return prover::engine::with_reason_of_proof(proof.error());
      if (!*proof) continue;
      end();
      return deliver(**proof, proof_json, public_json);
    }
    return {};
  }

  void end() {
    if (team_) team_->abandon();
    proving_.reset();
    witness_ = {};
  }

 private:
  std::optional<Team> team_;
  prover::circuit::Witness witness_;
  std::optional<prover::Job> job_;
  std::unique_ptr<prover::Proving> proving_;
};

zkp_error* lead(const std::function<base::Status(Leader&)>& step, zkp_buffer** proof_json,
                zkp_buffer** public_json) {
  static Leader& leader = *new Leader;
  const auto work = [&]() -> base::Status {
    ZKP_CHECK(step(leader));
    return leader.advance(proof_json, public_json);
  };
  zkp_error* const error = call(ZKP_UNSATISFIED, work, proof_json, public_json);
  if (error != nullptr) leader.end();
  return error;
}

}  // namespace
}  // namespace zkp::bindings

using namespace zkp::bindings;  // NOLINT(google-build-using-namespace): C has no namespaces

zkp_error* zkp_wasm_begin_proof(const zkp_key* key, const void* wtns, std::size_t size,
                                unsigned helpers, zkp_buffer** proof_json,
                                zkp_buffer** public_json) {
  const auto begin = [&](Leader& leader) -> zkp::base::Status {
    ZKP_CHECK(require(key, "key"));
    ZKP_TRY(const auto file, borrow(wtns, size, zkp::files::Kind::wtns, "wtns"));
    return leader.begin(*key->held.key, file.bytes(), helpers);
  };
  return lead(begin, proof_json, public_json);
}

zkp_error* zkp_wasm_take_answer(unsigned helper, const void* answer, std::size_t size,
                                zkp_buffer** proof_json, zkp_buffer** public_json) {
  const auto take = [&](Leader& leader) {
    return leader.take_answer(helper, {static_cast<const std::uint8_t*>(answer), size});
  };
  return lead(take, proof_json, public_json);
}

zkp_error* zkp_wasm_help(void* request, std::size_t size, zkp_buffer** answer) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_TRY(const auto options, default_options());
    static auto& helper = *new zkp::prover::team::Helper(options.kernels);
    ZKP_TRY(const auto sum, helper.answer({static_cast<const std::uint8_t*>(request), size}));
    *answer = buffer_of(sum.reveal()).release();
    return {};
  };
  zkp_error* const error = call(ZKP_INTERNAL, work, answer);
  zkp_wasm_free(request, size);
  return error;
}
