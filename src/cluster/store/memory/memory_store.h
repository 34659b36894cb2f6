#pragma once

#include <memory>

#include "cluster/store/notifier.h"
#include "cluster/store/store.h"

// A store for tests and simulations: SQLite's driver with a database in memory.
namespace zkp::cluster::store {

struct MemoryOptions {
  // The store's clock, which must outlive it, or null for the system clock.
  const base::Clock* clock = nullptr;
  Notifier::Delivery notifications = Notifier::Delivery::own_thread;
};

[[nodiscard]] std::unique_ptr<Store> make_memory_store(const MemoryOptions& options = {});

struct StoreCopy {
  Store& from;
  Store& to;
};
// Replaces one store's content with another store's, like a backup or a restore. It sends no
// notifications.
// REQUIRES: both stores were made by make_memory_store().
void copy_memory_store(const StoreCopy& copy);

}  // namespace zkp::cluster::store
