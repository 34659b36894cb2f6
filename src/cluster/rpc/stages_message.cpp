#include "cluster/rpc/stages_message.h"

#include <algorithm>

namespace zkp::cluster::rpc {
namespace {

using StageMilliseconds = std::chrono::duration<double, std::milli>;
constexpr StageMilliseconds kMaxStageTime = std::chrono::days(7);

// The text has names from a user's program, and goes into JSON and the database.
std::string plain_warning(std::string_view text) {
  constexpr std::size_t kMaxBytes = 1000;
  std::string plain(text.substr(0, kMaxBytes));
  std::ranges::replace_if(plain, [](char c) { return c < ' ' || c > '~'; }, '?');
  return plain;
}

}  // namespace

void write_stages(const task::Stages& stages, v1::Succeeded& message) {
  message.set_queue_ms(StageMilliseconds(stages.queue).count());
  message.set_key_ms(StageMilliseconds(stages.key).count());
  message.set_program_ms(StageMilliseconds(stages.program).count());
  message.set_witness_ms(StageMilliseconds(stages.witness).count());
  message.set_prove_ms(StageMilliseconds(stages.proof).count());
  message.set_verify_ms(StageMilliseconds(stages.verification).count());
  message.set_is_key_prepared(stages.is_key_prepared);
  message.set_has_references(stages.has_references);
  if (stages.timing) message.set_timing(std::string(name_of(*stages.timing)));
  message.set_witness_time_varies(stages.witness_time_varies);
  message.set_witness_time_warning(plain_warning(stages.witness_time_warning));
}

std::optional<task::Stages> read_stages(const v1::Succeeded& message) {
  bool is_possible = true, has_time = false;
  const auto read = [&](double ms) {
    is_possible = is_possible && ms >= 0 && ms <= kMaxStageTime.count();  // NaN fails too.
    const auto time =
        std::chrono::round<task::Stages::Duration>(StageMilliseconds(is_possible ? ms : 0));
    has_time = has_time || time.count() > 0;
    return time;
  };
  const auto timing = statement::timing_named(message.timing());
  const task::Stages stages{.queue = read(message.queue_ms()),
                            .key = read(message.key_ms()),
                            .program = read(message.program_ms()),
                            .witness = read(message.witness_ms()),
                            .proof = read(message.prove_ms()),
                            .verification = read(message.verify_ms()),
                            .is_key_prepared = message.is_key_prepared(),
                            .has_references = message.is_key_prepared() && message.has_references(),
                            .timing = timing.ok() ? std::optional(*timing) : std::nullopt,
                            .witness_time_varies = message.witness_time_varies(),
                            .witness_time_warning = plain_warning(message.witness_time_warning())};
  return is_possible && has_time ? std::optional(stages) : std::nullopt;
}

}  // namespace zkp::cluster::rpc
