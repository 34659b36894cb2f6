#include "cluster/gateway/requests/lanes.h"

#include <algorithm>
#include <thread>

namespace zkp::cluster::gateway {
namespace {

io::http::FairPool::Options pool_options(const LanePool::Options& options) {
  const std::size_t cores = std::max(1U, std::thread::hardware_concurrency());
  const std::size_t quick = options.quick_threads;
  // A project's heavy calls hold at most half of the 8 connections for queries.
  const std::size_t heavy = std::clamp<std::size_t>(cores, 2, 4);
  return {
      .lanes = {{.threads = quick + quick / 4 + 1, .max_threads_per_owner = quick},
                {.threads = 2 * heavy + 4, .max_threads_per_owner = heavy, .charges_waiting = true},
                {.threads = 8,
                 .max_threads_per_owner = 6,
                 .charges_waiting = !options.has_object_storage},
                {.threads = options.registrations, .charges_waiting = true},
                {.threads = 2, .charges_waiting = true},
                {.threads = 2}},
      .cores_per_owner = static_cast<double>(cores) / 4};
}

}  // namespace

LanePool::LanePool(const Options& options) : pool_(pool_options(options)) {}

}  // namespace zkp::cluster::gateway
