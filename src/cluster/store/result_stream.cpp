#include "cluster/store/result_stream.h"

#include <algorithm>
#include <span>

namespace zkp::cluster::store {
namespace {

using Gap = ResultPage::Gap;
constexpr std::size_t kMaxExaminedEntries = 1000;
// A small page examines few entries, because each can have kilobytes of labels.
constexpr std::uint64_t kMinBytesOfResult = 512;

// Returns the place just before the first of these entries, which is the head if there are none.
StreamCursor place_before(std::span<const StreamEntry> entries, const StreamPiece& piece) {
  return {entries.empty() ? piece.head : entries.front().position - 1, 0, piece.epoch};
}

base::Result<StreamPiece> read_piece(ResultStore& store, const StreamPlace& place,
                                     std::size_t limit) {
  ZKP_TRY(std::vector<StreamPiece> pieces, store.read({place}, limit));
  return std::move(pieces.at(0));
}

base::Result<ResultPage> restart_at_oldest(ResultStore& store, const ProjectId& project) {
  ZKP_TRY(const StreamPiece piece, read_piece(store, {project, 0}, 1));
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

std::optional<PagePlan> plan_page(const StreamPiece& piece, const ResultRequest& request) {
  const StreamCursor after = request.after.value_or(StreamCursor());
  std::span<const StreamEntry> entries = piece.entries;
  if (after.position > piece.head) return std::nullopt;
  // The piece begins with the cursor's own entry, whose tag shows that the history is the same.
  if (!entries.empty() && entries.front().position == after.position) {
    if (after.tag != 0 && after.tag != entries.front().tag) return std::nullopt;
    entries = entries.subspan(1);
  }
  const StreamCursor first = place_before(entries, piece);
  PagePlan plan{.next = request.after ? after : first};
  if (plan.next.epoch != piece.epoch) {
    plan.gap = Gap::restored;
    plan.next.epoch = piece.epoch;
  } else if (plan.next.position != first.position) {
    plan.gap = Gap::expired;
    plan.next = first;
  } else {
    plan.entries = choose_entries(entries, request, plan.next);
  }
  return plan;
}

base::Result<ResultPage> read_results(Store& store, const ResultRequest& request) {
  const std::size_t examined = std::clamp<std::uint64_t>(
      request.max_bytes / kMinBytesOfResult, 1,
      request.filter == ResultFilter() ? request.limit : kMaxExaminedEntries);
  const StreamPlace place{request.project, request.after ? request.after->position : 0};
  ZKP_TRY(const StreamPiece piece, read_piece(store.results(), place, examined + 1));
  const std::optional<PagePlan> plan = plan_page(piece, request);
  if (!plan) return restart_at_oldest(store.results(), request.project);
  ResultPage page{.gap = plan->gap, .next = plan->next};
  ZKP_CHECK(add_results(store.tasks(), request.project, plan->entries, page));
  page.has_more = page.next.position < piece.head;
  return page;
}

base::Result<StreamCursor> end_of_stream(ResultStore& store, const ProjectId& project) {
  ZKP_TRY(const StreamPiece piece, read_piece(store, {project, INT64_MAX}, 1));
  return StreamCursor{piece.head, piece.entries.empty() ? 0 : piece.entries.front().tag,
                      piece.epoch};
}

}  // namespace zkp::cluster::store
