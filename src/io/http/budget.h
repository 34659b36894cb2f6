#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <utility>

namespace zkp::io::http {

// Limits what all clients use together: bytes of memory, or connections. Each use has an owner,
// such as a project. The last eighth is kept for owners that use at most an eighth, so that no
// owner can take everything. It is thread-safe.
class Budget {
 public:
  explicit Budget(std::uint64_t amount) : amount_(amount), eighth_(amount / 8), free_(amount) {}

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
    [[nodiscard]] bool grow(std::uint64_t amount) {
      if (!budget_.take(owner_, amount)) return false;
      held_ += amount;
      return true;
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
  bool take(const std::string& owner, std::uint64_t amount) {
    const std::lock_guard lock(mutex_);
    const auto used = used_.find(owner);
    const std::uint64_t then_used = (used == used_.end() ? 0 : used->second) + amount;
    if (free_ < amount + (then_used > eighth_ ? eighth_ : 0)) return false;
    free_ -= amount;
    used_[owner] = then_used;
    return true;
  }
  void give_back(const std::string& owner, std::uint64_t amount) {
    const std::lock_guard lock(mutex_);
    free_ += amount;
    const auto used = used_.find(owner);
    used->second -= amount;
    if (used->second == 0) used_.erase(used);
  }

  const std::uint64_t amount_, eighth_;
  std::mutex mutex_;
  std::uint64_t free_;
  std::map<std::string, std::uint64_t> used_;  // The key is the owner.
};

}  // namespace zkp::io::http
