#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

// A coordinator notes who is in its queue, for its own restart and for `zkp ceremony status`.
namespace zkp::ceremony::server {

// Each line of this private file has a contributor, and then the circuit of their turn or -1.
inline constexpr const char* kQueueFile = "queue";

struct SavedPlace {
  std::string contributor;
  std::optional<std::size_t> circuit;
};
using SavedQueue = std::vector<SavedPlace>;

std::string text_of(const SavedQueue& queue);
// It leaves out what it cannot read, because that only changes the order of the queue.
SavedQueue parse_saved_queue(const std::string& text);
SavedQueue read_saved_queue(const std::filesystem::path& private_folder);

}  // namespace zkp::ceremony::server
