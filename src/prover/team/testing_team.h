#pragma once

#include <utility>
#include <vector>

#include "base/random.h"
#include "prover/team/helper.h"
#include "prover/team/team.h"

// Only tests include this.
namespace zkp::prover::team {

// A team and its helpers on one thread. They answer in a random order.
class LocalTeam {
 public:
  LocalTeam(std::size_t helper_count, const backend::Kernels& kernels)
      : team(helper_count,
             [this](std::size_t helper, base::ByteView request) {
               under_way.emplace_back(helper, base::Bytes(request.begin(), request.end()));
               sent_bytes += request.size();
               ++request_counts[helper];
             }),
        request_counts(helper_count),
        helpers_(helper_count, Helper(kernels)),
        random_(helper_count) {}

  base::Status work_until_idle() {
    while (!team.is_idle()) {
      std::swap(under_way[random_.next_u64() % under_way.size()], under_way.back());
      const auto [helper, request] = std::move(under_way.back());
      under_way.pop_back();
      ZKP_TRY(const base::SecretBytes answer, helpers_[helper].answer(request));
      ZKP_CHECK(team.take_answer(helper, answer.reveal()));
    }
    return {};
  }

  Team team;
  std::vector<std::pair<std::size_t, base::Bytes>> under_way;
  std::size_t sent_bytes = 0;
  std::vector<std::size_t> request_counts;

 private:
  std::vector<Helper> helpers_;
  base::SeededRandom random_;
};

}  // namespace zkp::prover::team
