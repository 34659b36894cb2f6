#include "cluster/worker/memory_budget.h"

#include <algorithm>
#include <malloc.h>

namespace zkp::cluster::worker {
namespace {

// The process itself and the blocks that malloc keeps for the next proof get this much memory, but
// at most an eighth of all.
constexpr std::uint64_t kProcessBytes = 64 << 20;

}  // namespace

MemoryBudget::Reservation::Reservation(MemoryBudget& budget, std::uint64_t bytes,
                                       std::optional<std::stop_source> stop)
    : budget_(budget), bytes_(bytes), stop_(std::move(stop)) {
  {
    const std::lock_guard lock(budget_.mutex_);
    budget_.reservations_.push_back(this);
  }
  budget_.make_room_for_files(0);
}

MemoryBudget::Reservation::~Reservation() {
  if (stop_) release_freed_memory();
  const std::lock_guard lock(budget_.mutex_);
  budget_.reservations_.remove(this);
}

std::uint64_t MemoryBudget::room_for_files() const {
  const std::lock_guard lock(mutex_);
  std::uint64_t room = max_bytes_ - std::min(kProcessBytes, max_bytes_ / 8);
  for (const Reservation* each : reservations_) {
    const bool is_ending = each->stop_ && each->stop_->stop_requested();
    if (!is_ending) room -= std::min(room, each->bytes_);
  }
  return room;
}

void MemoryBudget::make_room_for_files(std::uint64_t bytes) {
  const std::lock_guard lock(mutex_);
  std::uint64_t room = max_bytes_ - std::min(max_bytes_, bytes);
  for (const Reservation* each : reservations_) {
    if (!each->stop_) room -= std::min(room, each->bytes_);
  }
  for (Reservation* each : reservations_) {
    if (!each->stop_ || each->stop_->stop_requested()) continue;
    if (each->bytes_ > room) {
      each->stop_->request_stop();
    } else {
      room -= each->bytes_;
    }
  }
}

void release_freed_memory() {
#if defined(__GLIBC__)
  ::malloc_trim(0);
#endif
}

}  // namespace zkp::cluster::worker
