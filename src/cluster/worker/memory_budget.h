#pragma once

#include <cstdint>
#include <list>
#include <mutex>
#include <optional>
#include <stop_token>

namespace zkp::cluster::worker {

// Divides a worker's memory. Proofs and setups come first, background work second, and the idle
// keys and programs get what is left. Thread-safe.
class MemoryBudget {
 public:
  explicit MemoryBudget(std::uint64_t max_bytes) : max_bytes_(max_bytes) {}

  // Exists while some work uses memory. Background work passes `stop`, which is requested as soon
  // as the memory does not suffice for it.
  class Reservation {
   public:
    Reservation(MemoryBudget& budget, std::uint64_t bytes,
                std::optional<std::stop_source> stop = std::nullopt);
    ~Reservation();
    Reservation(const Reservation&) = delete;
    Reservation& operator=(const Reservation&) = delete;

   private:
    friend class MemoryBudget;
    MemoryBudget& budget_;
    const std::uint64_t bytes_;
    std::optional<std::stop_source> stop_;
  };

  [[nodiscard]] std::uint64_t max_bytes() const { return max_bytes_; }
  // Returns the memory that loaded keys and programs may keep now.
  [[nodiscard]] std::uint64_t room_for_files() const;
  // Stops the background work that does not fit beside loaded files that cannot be evicted.
  void make_room_for_files(std::uint64_t bytes);

 private:
  const std::uint64_t max_bytes_;
  mutable std::mutex mutex_;
  std::list<Reservation*> reservations_;  // The oldest one comes first.
};

// Returns freed memory to the system. malloc would keep all that lies between blocks in use.
void release_freed_memory();

}  // namespace zkp::cluster::worker
