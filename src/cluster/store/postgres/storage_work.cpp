#include "cluster/store/postgres/storage_work.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "base/log/log.h"
#include "base/pause.h"
#include "cluster/store/postgres/contents.h"
#include "cluster/store/postgres/storage_watch.h"

namespace zkp::cluster::store {
namespace {

constexpr std::size_t kWorkPieceBytes = 8 << 20;

constexpr postgres::PgQuery kNextNames{
    "next_stored_names",
    "SELECT name FROM (SELECT digest AS name FROM artifacts UNION ALL "
    "SELECT format('part:%s:%s', part_of, number) FROM artifact_parts) AS names "
    "WHERE name > $1 ORDER BY name LIMIT 1000"};
// Lists the coordinators that are running, or that ran last.
constexpr postgres::PgQuery kCoordinators{
    "coordinator_buckets",
    "SELECT coordinator, place FROM coordinator_buckets WHERE seen_at > "
    "(SELECT max(seen_at) FROM coordinator_buckets) - interval '30 seconds' ORDER BY coordinator"};
constexpr postgres::PgQuery kIsBeingWritten{
    "is_being_written",
    "SELECT upload_id IS NOT NULL AND block_digests IS NULL FROM artifact_objects WHERE key = $1"};

}  // namespace

StorageWork::StorageWork(const PostgresOptions& options, std::shared_ptr<io::s3::Bucket> bucket,
                         std::stop_token stop, bool adopts)
    : bucket_(std::move(bucket)),
      contents_(std::make_shared<postgres::Contents>(
          options, bucket_,
          adopts ? postgres::Ownership::Role::adoption : postgres::Ownership::Role::command)),
      stop_(std::move(stop)),
      stops_bucket_(stop_, [this] { bucket_->stop(); }) {}

base::Status StorageWork::take_bucket() {
  postgres::Ownership& ownership = contents_->ownership();
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  base::Status owned = ownership.refresh();
  if (ownership.is_claiming()) base::log_info("{}", owned.error().message);
  while (!owned.ok() && ownership.is_claiming()) {
    if (!base::pause(std::chrono::milliseconds(500), stop_)) {
      return base::Error{base::ErrorCode::cancelled, "interrupted"};
    }
    owned = ownership.refresh();
    // After the deadline, the cause is a failure of the storage or of the database.
    if (std::chrono::steady_clock::now() > deadline) break;
  }
  return owned;
}

// Fails unless all coordinators use this bucket. They hand out the files, so they must find them.
base::Status StorageWork::check_coordinators() {
  ZKP_TRY(const postgres::Rows rows, contents_->query(kCoordinators));
  std::string problem = rows.empty() ? "no coordinator has said which bucket it uses" : "";
  for (int row = 0; row < rows.count() && problem.empty(); ++row) {
    const std::string place = rows.text(row, 1);
    if (place == bucket_->place()) continue;
    problem = fmt::format("{} uses {}", rows.text(row, 0), place.empty() ? "no bucket" : place);
  }
  if (problem.empty()) return {};
  return base::Error{
      base::ErrorCode::failed_precondition,
      fmt::format("{}, so it could not read files in {}. Check this command's --s3-url. If it "
                  "is right, start all coordinators with it. Nothing was moved",
                  problem, bucket_->place())};
}

base::Result<StorageWork::Moved> StorageWork::move(Place to, const OnMoved& on_moved) {
  ZKP_CHECK(bucket_->probe());
  if (to == Place::objects) ZKP_CHECK(check_coordinators());
  ZKP_CHECK(take_bucket());
  Moved moved;
  ZKP_CHECK(for_each_file([&](const Stored& stored) -> base::Status {
    if (stored.key.empty() == (to == Place::database)) return {};
    bool is_unreadable = false;
    const auto source = [&](const io::s3::Sink& sink) {
      base::Status written;
      base::Status read =
          read_all(stored, [&](base::ByteView piece) { return written = sink(piece); });
      is_unreadable = !read.ok() && written.ok();
      return read;
    };
    const base::Status replaced = replace(stored, source, to);
    if (replaced.ok()) {
      moved.files += 1;
      moved.bytes += stored.size_bytes;
      on_moved(stored.name, stored.size_bytes);
    } else if (!has_changed(stored)) {
      if (!is_unreadable || stop_.stop_requested()) return replaced;
      ZKP_CHECK(bucket_->probe());  // During an outage, all files would seem damaged.
      moved.left.push_back({stored.name, stored.key, replaced.error().message});
    }
    return {};
  }));
  ZKP_CHECK(contents_->drop_retired());  // A killed move may have left some behind.
  ZKP_CHECK(contents_->delete_objects());
  return moved;
}

base::Result<StorageWork::Checked> StorageWork::check(const CheckOptions& options) {
  ZKP_CHECK(bucket_->probe());
  if (options.removes) ZKP_CHECK(contents_->ownership().check_relation());
  Checked checked;
  ZKP_CHECK(for_each_file(
      [&](const Stored& stored) { return check_file(stored, options.reads, checked); }));
  ZKP_CHECK(find_unknown(checked));
  if (options.removes) {
    ZKP_CHECK(remove_unknown(options.is_forced, checked));
  } else if (std::ranges::any_of(checked.unknown, postgres::is_our_key)) {
    checked.relation = contents_->ownership().check_relation();
  }
  return checked;
}

base::Result<std::string> StorageWork::repair(base::ByteView file) {
  ZKP_TRY(const Stored old, contents_->find(base::digest_name(base::sha256(file))));
  ZKP_CHECK(take_bucket());
  ZKP_CHECK(replace(
      old, [&](const io::s3::Sink& sink) { return sink(file); },
      old.key.empty() ? Place::database : Place::objects));
  ZKP_CHECK(contents_->delete_objects());
  return old.name;
}

base::Status StorageWork::for_each_file(const std::function<base::Status(const Stored&)>& use) {
  for (std::string name;;) {
    ZKP_TRY(const postgres::Rows names,
            contents_->query(kNextNames, postgres::Params().text(name)));
    if (names.empty()) return {};
    for (int row = 0; row < names.count(); ++row) {
      name = names.text(row, 0);
      const auto stored = contents_->find(name);
      if (!stored.ok() && stored.error().code != base::ErrorCode::not_found) return stored.error();
      if (stored.ok()) ZKP_CHECK(use(*stored));
    }
  }
}

// Fails with data_loss if a file does not match its digest.
base::Status StorageWork::read_all(const Stored& stored, const io::s3::Sink& sink) {
  base::Sha256Stream digest;
  for (std::uint64_t offset = 0; offset < stored.size_bytes; offset += kWorkPieceBytes) {
    if (stop_.stop_requested()) return base::Error{base::ErrorCode::cancelled, "interrupted"};
    ZKP_TRY(const base::Bytes piece, contents_->read(stored, offset, kWorkPieceBytes));
    digest.update(piece);
    ZKP_CHECK(sink(piece));
  }
  if (parse_part_name(stored.name) || base::digest_name(digest.finish()) == stored.name) return {};
  return base::Error{base::ErrorCode::data_loss, "its bytes have another digest"};
}

base::Status StorageWork::replace(const Stored& old, const Source& source, Place place) {
  postgres::NewContent::Options options{.as_object = place == Place::objects,
                                        .copy_of = old.content};
  if (const auto part = parse_part_name(old.name)) options.part_of = part->upload;
  ZKP_TRY(const auto content, postgres::NewContent::begin(contents_, options));
  ZKP_CHECK(source([&](base::ByteView piece) { return content->append(piece); }));
  ZKP_TRY(Stored copy, content->finish());
  copy.name = old.name;
  ZKP_CHECK(read_all(copy, [](base::ByteView) { return base::Status(); }));
  return contents_->replace(old, copy);
}

// Returns whether another process has moved or deleted the file.
bool StorageWork::has_changed(const Stored& stored) {
  const auto now = contents_->find(stored.name);
  return now.ok() ? now->content != stored.content : now.error().code == base::ErrorCode::not_found;
}

base::Status StorageWork::check_file(const Stored& stored, bool reads, Checked& checked) {
  (stored.key.empty() ? checked.in_database : checked.in_objects) += 1;
  checked.bytes += stored.size_bytes;
  const auto note = [&](std::vector<Damage>& list, std::string cause) {
    if (!has_changed(stored)) list.push_back({stored.name, stored.key, std::move(cause)});
    return base::Status();
  };
  if (!stored.key.empty()) {
    ZKP_TRY(const auto size_bytes, bucket_->size_bytes(stored.key));
    if (!size_bytes) return note(checked.missing, "the object is missing");
    checked.bytes_in_objects += *size_bytes;
    if (*size_bytes != stored.size_bytes) {
      return note(checked.damaged,
                  fmt::format("the object has {} bytes, want {}", *size_bytes, stored.size_bytes));
    }
  }
  if (!reads) return {};
  base::Status read = read_all(stored, [](base::ByteView) { return base::Status(); });
  if (read.ok() || stop_.stop_requested()) return read;
  if (io::s3::is_storage_error(read.error())) {
    ZKP_CHECK(bucket_->probe());
  } else if (read.error().code != base::ErrorCode::data_loss && !has_changed(stored)) {
    return read;
  }
  return note(checked.damaged, read.error().message);
}

// An object is deleted before its row. So an object is unknown if it still exists after its row was
// not found.
base::Status StorageWork::find_unknown(Checked& checked) {
  const auto row_of = [&](const std::string& key) {
    return contents_->query(kIsBeingWritten, postgres::Params().text(key));
  };
  const auto check_object = [&](const std::string& key) -> base::Status {
    if (postgres::is_our_key(key)) {
      ZKP_TRY(const postgres::Rows row, row_of(key));
      if (!row.empty()) return {};
      ZKP_TRY(const auto size_bytes, bucket_->size_bytes(key));
      if (!size_bytes) return {};
      checked.unknown_bytes += *size_bytes;
    }
    checked.unknown.push_back(key);
    return {};
  };
  ZKP_CHECK(bucket_->list([&](const std::vector<std::string>& keys) -> base::Status {
    for (const std::string& key : keys) ZKP_CHECK(check_object(key));
    return {};
  }));
  ZKP_TRY(const auto uploads, bucket_->unfinished(""));
  for (const io::s3::Bucket::Multipart& upload : uploads) {
    ZKP_TRY(const postgres::Rows row, row_of(upload.key));
    if (!row.empty() && row.flag(0, 0)) {
      checked.being_written += 1;
    } else {
      checked.unfinished.push_back(upload.key);
    }
  }
  return {};
}

base::Status StorageWork::remove_unknown(bool is_forced, Checked& checked) {
  // A missing file suggests a wrong bucket, but even a good backup can lack a part of an upload.
  const auto is_file = [](const Damage& damage) { return !parse_part_name(damage.name); };
  const bool looks_wrong = checked.unknown_bytes > checked.bytes_in_objects ||
                           std::ranges::any_of(checked.missing, is_file);
  checked.is_removal_refused =
      !is_forced && looks_wrong && std::ranges::any_of(checked.unknown, postgres::is_our_key);
  if (checked.is_removal_refused) return {};
  ZKP_CHECK(take_bucket());
  ZKP_CHECK(contents_->delete_objects());
  for (auto* const keys : {&checked.unknown, &checked.unfinished}) {
    for (const std::string& key : *keys) {
      if (!postgres::is_our_key(key)) continue;
      ZKP_CHECK(keys == &checked.unknown ? bucket_->remove(key) : bucket_->abort(key));
      checked.removed.push_back(key);
    }
    std::erase_if(*keys, postgres::is_our_key);
  }
  return {};
}

}  // namespace zkp::cluster::store
