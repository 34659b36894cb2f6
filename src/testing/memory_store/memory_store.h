#pragma once

#include <memory>

#include "network/store/notifier.h"
#include "network/store/store.h"

namespace zkp::network::store {

struct MemoryOptions {
  const base::Clock* clock = nullptr;  // must outlive the store; null: the system clock
  Notifier::Delivery notifications = Notifier::Delivery::own_thread;
};

// Keeps tasks and circuits in memory. For tests and simulations.
[[nodiscard]] std::unique_ptr<Store> make_memory_store(const MemoryOptions& options = {});

struct StoreCopy {
  Store& from;
  Store& to;
};
// Replaces the content, like a backup or a restore. Sends no notifications.
// REQUIRES: both are from make_memory_store().
void copy_memory_store(const StoreCopy& copy);

}  // namespace zkp::network::store
