#include "cluster/store/result_stream.h"

#include <algorithm>
#include <span>

namespace zkp::cluster::store {
namespace {

using Gap = ResultPage::Gap;
constexpr std::size_t kMaxExaminedEntries = 1000;

// Returns the place just before the first of these entries, which is the head if there are none.
StreamCursor place_before(std::span<const StreamEntry> entries, const StreamPiece& piece) {
  return {entries.empty() ? piece.head : entries.front().position - 1, 0, piece.epoch};
}

base::Result<ResultPage> restart_at_oldest(ResultStore& store, const ProjectId& project) {
  ZKP_TRY(const StreamPiece piece, store.read(project, 0, 1));
  return ResultPage{.gap = Gap::restored,
                    .next = place_before(piece.entries, piece),
                    .has_more = !piece.entries.empty()};
}

// Returns the entries that fill a page, and moves `next` past them and past those that do not
// match. It stops at a missing position, which the next page reports.
std::vector<const StreamEntry*> choose_entries(std::span<const StreamEntry> entries,
                                               const ResultRequest& request, StreamCursor& next) {
  std::vector<const StreamEntry*> chosen;
  std::uint64_t size_bytes = 0;
  for (const StreamEntry& entry : entries) {
    if (entry.position != next.position + 1) break;
    if (request.filter.matches(entry.task)) {
      size_bytes += entry.task.result_bytes;
      const bool is_too_large = !chosen.empty() && size_bytes > request.max_bytes;
      if (chosen.size() == request.limit || is_too_large) break;
      chosen.push_back(&entry);
    }
    next = {entry.position, entry.tag, next.epoch};
  }
  return chosen;
}

// Adds the tasks of the entries to the page. If one has been deleted meanwhile, the page ends there.
base::Status add_results(TaskStore& store, const ProjectId& project,
                         const std::vector<const StreamEntry*>& entries, ResultPage& page) {
  if (entries.empty()) return {};
  std::vector<TaskId> ids;
  ids.reserve(entries.size());
  for (const StreamEntry* entry : entries) ids.push_back(entry->task.id);
  ZKP_TRY(auto tasks, store.find_all(project, ids));
  for (const StreamEntry* entry : entries) {
    const auto found = std::ranges::find(tasks, entry->task.id, &task::Task::id);
    if (found == tasks.end() || !is_terminal(found->status)) {
      page.next = {entry->position - 1, 0, page.next.epoch};
      break;
    }
    page.results.push_back({{entry->position, entry->tag, page.next.epoch}, std::move(*found)});
  }
  return {};
}

}  // namespace

base::Result<ResultPage> read_results(Store& store, const ResultRequest& request) {
  const StreamCursor after = request.after.value_or(StreamCursor());
  const std::size_t examined =
      request.filter == ResultFilter() ? request.limit : kMaxExaminedEntries;
  // The piece begins with the cursor's own entry, whose tag shows that the history is the same.
  ZKP_TRY(const StreamPiece piece,
          store.results().read(request.project, after.position, examined + 1));
  std::span<const StreamEntry> entries = piece.entries;
  bool is_other_history = after.position > piece.head;
  if (!entries.empty() && entries.front().position == after.position) {
    is_other_history = after.tag != 0 && after.tag != entries.front().tag;
    entries = entries.subspan(1);
  }
  if (is_other_history) return restart_at_oldest(store.results(), request.project);

  const StreamCursor first = place_before(entries, piece);
  ResultPage page{.next = request.after ? after : first};
  if (page.next.epoch != piece.epoch) {
    page.gap = Gap::restored;
    page.next.epoch = piece.epoch;
  } else if (page.next.position != first.position) {
    page.gap = Gap::expired;
    page.next = first;
  } else {
    const auto chosen = choose_entries(entries, request, page.next);
    ZKP_CHECK(add_results(store.tasks(), request.project, chosen, page));
  }
  page.has_more = page.next.position < piece.head;
  return page;
}

base::Result<StreamCursor> end_of_stream(ResultStore& store, const ProjectId& project) {
  ZKP_TRY(const StreamPiece piece, store.read(project, INT64_MAX, 1));
  return StreamCursor{piece.head, piece.entries.empty() ? 0 : piece.entries.front().tag,
                      piece.epoch};
}

}  // namespace zkp::cluster::store
