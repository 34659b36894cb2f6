#include "ceremony/spare_record.h"

#include <fmt/format.h>

#include "base/log/log.h"
#include "base/os/file_calls.h"
#include "base/os/folder.h"
#include "base/os/new_file.h"
#include "ceremony/public_files.h"
#include "ceremony/record/limits.h"

namespace zkp::ceremony {
namespace {

std::string text_in(const std::filesystem::path& path) {
  auto text = base::read_file(path, kMaxRecordBytes);
  return text.ok() ? *std::move(text) : "";
}

std::optional<Record> unbroken_record(std::string_view text) {
  auto entries = parse_entry_lines(without_torn_line(text));
  Record record;
  if (!entries.ok() || entries->empty() || record.extend(*std::move(entries))) return std::nullopt;
  return record;
}

bool has_keys_of(const Record& record, const RecordFolders& folders) {
  for (std::size_t i = 0; i < record.circuits().size(); ++i) {
    const std::string name =
        FileNames(record.beginning(), i).after(record.contributions_to(i).size());
    if (!base::status_of(folders.published / name) && !base::status_of(folders.spare / name))
      return false;
  }
  return true;
}

base::Status keep_other_entries(const std::string& spare, const Record& record,
                                const std::filesystem::path& folder) {
  const auto other = unbroken_record(spare);
  if (!other) return {};
  const Entry& last = other->entries().back();
  if (last.number <= record.entries().size() && record.entries()[last.number - 1].hash == last.hash)
    return {};
  const std::filesystem::path kept = folder / fmt::format("replaced-{:.8}.jsonl", last.hash);
  base::log_error("The record lacks entries that were signed. {} has them", kept.string());
  return base::write_file(kept, base::as_bytes(spare));
}

}  // namespace

void mend_record_in(const RecordFolders& folders) {
  const std::filesystem::path path = folders.published / kRecordFile,
                              copy = folders.spare / kRecordFile;
  const std::string text = text_in(path), spare = text_in(copy);
  if (text == spare) return;
  const std::string_view lines = without_torn_line(text);
  const std::optional<Record> record = unbroken_record(text);
  if (!record || (lines.size() < spare.size() && spare.starts_with(lines))) {
    const std::string mended = spare + text.substr(std::min(spare.size(), text.size()));
    if (const auto whole = unbroken_record(mended);
        whole && (!record || has_keys_of(*whole, folders))) {
      if (base::write_file(path, base::as_bytes(mended)).ok())
        base::log_error("{} is damaged, and is restored from {}", path.string(), copy.string());
      return;
    }
  }
  if (record && base::make_folder(folders.spare).ok() &&
      keep_other_entries(spare, *record, folders.spare).ok())
    (void)base::write_file(copy, base::as_bytes(lines));
}

}  // namespace zkp::ceremony
