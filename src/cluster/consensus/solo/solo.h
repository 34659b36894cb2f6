#pragma once

#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

#include "cluster/consensus/consensus.h"

namespace zkp::cluster::consensus {

// Implements Consensus for a cluster of one node, which becomes the leader in start() and keeps one
// term. The store distinguishes processes by their terms, so each process must use a higher term
// than the previous one. Workers' records are kept in memory only. Members cannot be added.
class Solo final : public Consensus {
 public:
  struct Options {
    std::string node_id;
    std::string address;     // Workers connect to it.
    std::uint64_t term = 1;  // The term must be at least 1.
  };
  explicit Solo(const Options& options);
  ~Solo() override;

  base::Status start(std::function<void(const State&)> on_change) override;
  void stop() override;
  [[nodiscard]] State state() const override;
  [[nodiscard]] std::shared_ptr<const Agreement> agreement() const override;
  void propose(Command command, Done done) override;
  void add_member(Member member, Done done) override;
  void remove_member(std::string id, Done done) override;
  void transfer(std::string id, Done done) override;

 private:
  using Call = std::function<void()>;

  void serve();
  // Queues a call for the thread. Returns false if it is not running. REQUIRES: mutex_ is held.
  bool enqueue(Call call);
  void refuse(const Done& done, base::Error why);

  mutable std::mutex mutex_;
  std::condition_variable changed_;
  bool running_ = false;
  std::deque<Call> calls_;
  State state_;
  std::shared_ptr<const Agreement> agreement_;
  std::thread thread_;
};

}  // namespace zkp::cluster::consensus
