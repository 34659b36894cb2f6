#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

namespace zkp::io::http {

// Limits what all clients use together: bytes of memory, or connections. Each use has an owner,
// such as a project. The last eighth is kept for owners that use at most an eighth, so that no
// owner can take everything. It is thread-safe.
class Budget {
 public:
  explicit Budget(std::uint64_t amount) : amount_(amount), eighth_(amount / 8) {}

  // The amount that one request or connection has reserved, which the destructor releases. It is
  // not thread-safe. REQUIRES: the budget outlives it.
  class Reservation {
   public:
    explicit Reservation(Budget& budget) : budget_(budget) {}
    ~Reservation() { release(); }
    Reservation(const Reservation&) = delete;
    Reservation& operator=(const Reservation&) = delete;

    // REQUIRES: nothing is reserved.
    void set_owner(std::string owner) { owner_ = std::move(owner); }
    // Reserves more. Returns false and changes nothing if too little is free.
    // With `share`, the owner must afterwards have at most this fraction of the budget.
    [[nodiscard]] bool grow(std::uint64_t amount, double share = 1) {
      if (!budget_.take(owner_, amount, share)) return false;
      held_ += amount;
      return true;
    }
    // Counts what is in use already and cannot be given up. Others get nothing while the budget is
    // exceeded.
    void overdraw(std::uint64_t amount) {
      (void)budget_.take(owner_, amount, std::nullopt);
      held_ += amount;
    }
    // Returns whether grow() would succeed if there were no other reservations.
    [[nodiscard]] bool could_grow(std::uint64_t amount) const {
      return held_ + amount <= budget_.amount_ - budget_.eighth_;
    }
    void shrink_to(std::uint64_t amount) {
      if (held_ > amount) budget_.give_back(owner_, std::exchange(held_, amount) - amount);
    }
    void release() { shrink_to(0); }

   private:
    Budget& budget_;
    std::string owner_;
    std::uint64_t held_ = 0;
  };

 private:
  bool take(const std::string& owner, std::uint64_t amount, std::optional<double> share) {
    const std::lock_guard lock(mutex_);
    const auto used = used_.find(owner);
    const std::uint64_t then_used = (used == used_.end() ? 0 : used->second) + amount;
    const bool fits = taken_ + amount + (then_used > eighth_ ? eighth_ : 0) <= amount_;
    if (share && !(fits && static_cast<double>(then_used) <= *share * static_cast<double>(amount_)))
      return false;
    taken_ += amount;
    used_[owner] = then_used;
    return true;
  }
  void give_back(const std::string& owner, std::uint64_t amount) {
    const std::lock_guard lock(mutex_);
    taken_ -= amount;
    const auto used = used_.find(owner);
    used->second -= amount;
    if (used->second == 0) used_.erase(used);
  }

  const std::uint64_t amount_, eighth_;
  std::mutex mutex_;
  std::uint64_t taken_ = 0;
  std::map<std::string, std::uint64_t> used_;  // The key is the owner.
};

}  // namespace zkp::io::http
