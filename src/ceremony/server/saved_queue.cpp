#include "ceremony/server/saved_queue.h"

#include <sstream>

#include <fmt/format.h>

#include "base/os/file.h"

namespace zkp::ceremony::server {

std::string text_of(const SavedQueue& queue) {
  std::string text;
  for (const auto& [contributor, circuit] : queue) {
    text += fmt::format("{} {}\n", contributor, circuit ? static_cast<int>(*circuit) : -1);
  }
  return text;
}

SavedQueue parse_saved_queue(const std::string& text) {
  std::istringstream lines(text);
  SavedQueue queue;
  std::string contributor;
  for (int circuit = 0; lines >> contributor >> circuit;) {
    queue.push_back(
        {contributor, circuit < 0 ? std::nullopt : std::optional<std::size_t>(circuit)});
  }
  return queue;
}

SavedQueue read_saved_queue(const std::filesystem::path& private_folder) {
  const auto text = base::read_file(private_folder / kQueueFile);
  return text.ok() ? parse_saved_queue(*text) : SavedQueue();
}

}  // namespace zkp::ceremony::server
