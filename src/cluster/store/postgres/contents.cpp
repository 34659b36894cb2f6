#include "cluster/store/postgres/contents.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "base/hex.h"
#include "base/os/system_random.h"

namespace zkp::cluster::store::postgres {
namespace {

constexpr PgQuery kFindFile{
    "find_file",
    "SELECT upload_id, size_bytes, chunk_bytes, key "
    "FROM artifacts LEFT JOIN artifact_objects USING (upload_id) WHERE digest = $1"};
constexpr PgQuery kFindPart{"find_part",
                            "SELECT upload_id, size_bytes, chunk_bytes, key "
                            "FROM artifact_parts LEFT JOIN artifact_objects USING (upload_id) "
                            "WHERE part_of = $1 AND number = $2"};
constexpr PgQuery kReadChunk{
    "read_chunk",
    "SELECT substring(bytes FROM $3::bigint::integer FOR $4::bigint::integer) "
    "FROM artifact_chunks WHERE upload_id = $1 AND number = $2"};
constexpr PgQuery kReadDigests{"read_block_digests",
                               "SELECT substring(block_digests FROM $2::bigint::integer * 32 + 1 "
                               "FOR $3::bigint::integer * 32) "
                               "FROM artifact_objects WHERE key = $1"};

// The key is NULL for a content in the database.
constexpr PgQuery kBeginContent{
    "begin_content",
    "WITH content AS (INSERT INTO artifact_uploads (part_of, copy_of, begun_at) "
    "VALUES ($1::uuid, nullif($2::bigint, 0), CASE WHEN $1::uuid IS NULL THEN now() ELSE "
    "'infinity' END) RETURNING "
    "id), "
    "object AS (INSERT INTO artifact_objects (key, upload_id) "
    "SELECT $3::text, id FROM content WHERE $3::text IS NOT NULL "
    "ON CONFLICT (key) DO UPDATE SET upload_id = excluded.upload_id) "
    "SELECT id FROM content"};
constexpr PgQuery kAppendChunk{"append_chunk",
                               "INSERT INTO artifact_chunks (upload_id, number, bytes) "
                               "VALUES ($1, $2, $3) ON CONFLICT DO NOTHING"};
constexpr PgQuery kFinishObject{
    "finish_object",
    "UPDATE artifact_objects SET block_digests = $2, "
    "unsettled_at = CASE WHEN $3::bigint > 0 THEN now() END WHERE key = $1 RETURNING key"};
// Deletes a content that no file or part uses. $2 is 1 for a copy, which is spared once it has lost
// its copy_of. That protects it even while the commit that replaces its original is running.
constexpr PgQuery kDropContent{
    "drop_content",
    "DELETE FROM artifact_uploads u WHERE u.id = $1 AND (u.copy_of IS NOT NULL) = ($2::bigint = 1) "
    "AND NOT EXISTS (SELECT FROM artifacts a WHERE a.upload_id = u.id) "
    "AND NOT EXISTS (SELECT FROM artifact_parts p WHERE p.upload_id = u.id)"};

// Replaces the content $1 of a file or part with the content $2, and "retires" $1: a begun_at of
// -infinity marks it for deletion.
constexpr PgQuery kReplaceContent{
    "replace_content",
    "WITH file AS (UPDATE artifacts SET upload_id = $2, chunk_bytes = $3 "
    "WHERE upload_id = $1 RETURNING 1), "
    "part AS (UPDATE artifact_parts SET upload_id = $2, chunk_bytes = $3 "
    "WHERE upload_id = $1 RETURNING 1) "
    "UPDATE artifact_uploads "
    "SET copy_of = NULL, begun_at = CASE WHEN id = $1 THEN '-infinity' ELSE begun_at END "
    "WHERE id IN ($1, $2) AND EXISTS (SELECT FROM file UNION ALL SELECT FROM part)"};

constexpr PgQuery kListRetired{"retired_contents",
                               "SELECT id FROM artifact_uploads WHERE begun_at = '-infinity'"};
constexpr PgQuery kDropSomeChunks{"drop_some_chunks",
                                  "DELETE FROM artifact_chunks WHERE (upload_id, number) IN ("
                                  "SELECT c.upload_id, c.number FROM artifact_uploads u JOIN "
                                  "artifact_chunks c ON c.upload_id = u.id "
                                  "WHERE u.id = $1 OR u.copy_of = $1 LIMIT 64) RETURNING number"};

// A request that timed out can still arrive. So the row of such an "unsettled" object stays for 15
// minutes, and the object is deleted again: after growing pauses, and once more at the end.
constexpr PgQuery kListDeleted{"deleted_objects",
                               "SELECT key, block_digests IS NOT NULL, "
                               "coalesce(unsettled_at < now() - interval '15 minutes', true) "
                               "FROM artifact_objects WHERE upload_id IS NULL"};
constexpr PgQuery kSettleObject{"settle_object",
                                "UPDATE artifact_objects SET unsettled_at = NULL WHERE key = $1"};
constexpr PgQuery kUnfinishObject{
    "unfinish_object", "UPDATE artifact_objects SET block_digests = NULL WHERE key = $1"};
constexpr PgQuery kDeleteObjectRow{"forget_object", "DELETE FROM artifact_objects WHERE key = $1"};

}  // namespace

Contents::Contents(const PostgresOptions& options, std::shared_ptr<io::s3::Bucket> bucket,
                   Ownership::Role role)
    : pool_(options), bucket_(std::move(bucket)) {
  if (has_bucket()) ownership_.emplace(pool_, *bucket_, role, options.claim_time);
}

base::Result<Rows> Contents::query(const PgQuery& query, const Params& params) {
  return pool_.read(query, params);
}

base::Result<Rows> Contents::write(const PgQuery& query, const Params& params) {
  return pool_.write(query, params);
}

base::Result<io::s3::Bucket*> Contents::bucket() const {
  if (has_bucket()) return bucket_.get();
  return io::s3::storage_error("a file is stored there, but the setting --s3-url is missing");
}

base::Result<io::s3::Bucket*> Contents::own_bucket() {
  if (ownership_) ZKP_CHECK(ownership_->check());
  return bucket();
}

std::chrono::milliseconds Contents::upkeep_interval() const {
  constexpr std::chrono::milliseconds kMax{10'000};
  return has_bucket() ? std::min(bucket_->endpoint().options().timeout, kMax) : kMax;
}

base::Result<Stored> Contents::find(const std::string& name) {
  const auto part = parse_part_name(name);
  ZKP_TRY(const Rows rows, part ? query(kFindPart, Params().id(part->upload).count(part->number))
                                : query(kFindFile, Params().text(name)));
  if (rows.empty()) {
    return base::Error{base::ErrorCode::not_found, fmt::format("there is no artifact {}", name)};
  }
  return Stored{name, rows.number(0, 0), rows.unsigned_number(0, 1), rows.unsigned_number(0, 2),
                rows.text(0, 3)};
}

base::Result<base::Bytes> Contents::read(const Stored& stored, std::uint64_t offset,
                                         std::size_t max) {
  const std::uint64_t begin = std::min(offset, stored.size_bytes);
  const std::uint64_t end = begin + std::min<std::uint64_t>(max, stored.size_bytes - begin);
  if (begin == end) return base::Bytes();
  return stored.key.empty() ? read_chunks(stored, begin, end) : read_object(stored, begin, end);
}

base::Result<base::Bytes> Contents::read_chunks(const Stored& stored, std::uint64_t begin,
                                                std::uint64_t end) {
  base::Bytes bytes;
  for (std::uint64_t offset = begin; offset < end; offset = begin + bytes.size()) {
    const std::uint64_t within = offset % stored.chunk_bytes;
    const std::uint64_t count = std::min(end - offset, stored.chunk_bytes - within);
    Params params;
    params.number(stored.content).count(offset / stored.chunk_bytes);
    params.count(within + 1).count(count);  // SQL counts bytes from 1.
    ZKP_TRY(const Rows rows, query(kReadChunk, params));
    const base::Bytes piece = rows.empty() ? base::Bytes() : rows.bytes(0, 0);
    if (piece.size() != count) {
      return base::Error{base::ErrorCode::data_loss,
                         fmt::format("artifact {}: {} bytes at offset {}, expected {}", stored.name,
                                     piece.size(), offset, count)};
    }
    bytes.insert(bytes.end(), piece.begin(), piece.end());
  }
  return bytes;
}

base::Result<base::Bytes> Contents::read_object(const Stored& stored, std::uint64_t begin,
                                                std::uint64_t end) {
  ZKP_TRY(io::s3::Bucket* const objects, bucket());
  ZKP_TRY(const base::Bytes digests, block_digests(stored, begin, end));
  base::Bytes bytes;
  bytes.reserve(end - begin);
  const auto collect = [&](base::ByteView block) {
    const base::ByteView wanted = block.first(std::min(block.size(), end - begin - bytes.size()));
    bytes.insert(bytes.end(), wanted.begin(), wanted.end());
    return base::Status();
  };
  ZKP_CHECK(objects->read({.key = stored.key,
                           .signed_query = {},
                           .begin = begin,
                           .size_bytes = stored.size_bytes,
                           .block_digests = digests},
                          collect));
  return bytes;
}

base::Result<base::Bytes> Contents::block_digests(const Stored& stored, std::uint64_t begin,
                                                  std::uint64_t end) {
  const std::uint64_t first = begin / io::s3::kBlockBytes;
  const std::uint64_t count = (end + io::s3::kBlockBytes - 1) / io::s3::kBlockBytes - first;
  ZKP_TRY(const Rows rows,
          query(kReadDigests, Params().text(stored.key).count(first).count(count)));
  if (!rows.empty()) return rows.bytes(0, 0);
  return base::Error{base::ErrorCode::unavailable, stored.name + " has just been moved or deleted"};
}

base::Result<bool> Contents::is_lost(const Stored& stored) {
  if (stored.key.empty()) return false;
  ZKP_TRY(io::s3::Bucket* const objects, own_bucket());
  ZKP_TRY(const auto size_bytes, objects->size_bytes(stored.key));
  return size_bytes != stored.size_bytes;
}

base::Status Contents::replace(const Stored& old, const Stored& copy) {
  ZKP_CHECK(write(kReplaceContent,
                  Params().number(old.content).number(copy.content).count(copy.chunk_bytes)));
  return drop_retired();
}

base::Status Contents::drop_retired() {
  ZKP_TRY(const Rows retired, query(kListRetired));
  for (int row = 0; row < retired.count(); ++row) {
    const std::int64_t content = retired.number(row, 0);
    for (bool has_chunks = true; has_chunks;) {
      ZKP_TRY(const Rows dropped, write(kDropSomeChunks, Params().number(content)));
      has_chunks = !dropped.empty();
    }
    ZKP_CHECK(write(kDropContent, Params().number(content).number(0)));
  }
  return {};
}

base::Status Contents::delete_objects(std::chrono::steady_clock::time_point deadline) {
  ZKP_TRY(io::s3::Bucket* const objects, own_bucket());
  const std::lock_guard lock(deleting_);
  ZKP_TRY(const Rows rows, query(kListDeleted));
  std::set<std::string> unsettled;
  for (int row = 0; row < rows.count(); ++row) {
    const std::string key = rows.text(row, 0);
    const bool is_complete = rows.flag(row, 1), is_last_time = rows.flag(row, 2);
    const auto now = std::chrono::steady_clock::now();
    if (row > 0 && now > deadline) return {};
    if (!is_last_time) unsettled.insert(key);
    const auto earlier = repetitions_.find(key);
    const bool is_first_time = earlier == repetitions_.end();
    if (!is_last_time && !is_first_time && now < earlier->second.at) continue;
    if (!is_complete) ZKP_CHECK(objects->abort(key));
    ZKP_CHECK(objects->remove(key));
    if (is_last_time) {
      ZKP_CHECK(write(kDeleteObjectRow, Params().text(key)));
      continue;
    }
    if (is_complete) ZKP_CHECK(write(kUnfinishObject, Params().text(key)));
    const auto pause = is_first_time ? upkeep_interval() : 2 * earlier->second.pause;
    repetitions_[key] = {.at = now + pause, .pause = pause};
  }
  std::erase_if(repetitions_, [&](const auto& entry) { return !unsettled.contains(entry.first); });
  return {};
}

base::Result<std::unique_ptr<NewContent>> NewContent::begin(std::shared_ptr<Contents> contents,
                                                            const Options& options) {
  Stored stored{.name = {}, .chunk_bytes = kChunkBytes, .key = {}};
  io::s3::Bucket* bucket = nullptr;
  if (options.as_object) {
    ZKP_TRY(bucket, contents->own_bucket());
    base::SystemRandom random;
    stored.key = std::string(kKeyPrefix) + base::random_id(random);
  }
  Params params = options.part_of ? Params().id(*options.part_of) : Params().null();
  params.number(options.copy_of.value_or(0));
  ZKP_TRY(const Rows rows, contents->write(kBeginContent, params.text_or_null(stored.key)));
  stored.content = rows.number(0, 0);
  std::unique_ptr<NewContent> content(
      new NewContent(std::move(contents), stored, options.copy_of.has_value()));
  if (bucket == nullptr) return content;
  content->object_.emplace(*bucket, stored.key);
  content->repeated_writes_ = bucket->repeated_writes();
  return content;
}

NewContent::~NewContent() {
  if (is_refused_) (void)contents_->write(kSettleObject, Params().text(stored_.key));
  (void)contents_->write(kDropContent, Params().number(stored_.content).number(is_copy_ ? 1 : 0));
}

base::Status NewContent::append(base::ByteView piece) {
  stored_.size_bytes += piece.size();
  if (object_) {
    const base::Status appended = object_->append(piece);
    return appended.ok() ? appended : note_failure(appended.error());
  }
  while (!piece.empty()) {
    const base::ByteView taken = piece.first(std::min(piece.size(), kChunkBytes - chunk_.size()));
    chunk_.insert(chunk_.end(), taken.begin(), taken.end());
    piece = piece.subspan(taken.size());
    if (chunk_.size() == kChunkBytes) ZKP_CHECK(write_chunk());
  }
  return {};
}

base::Result<Stored> NewContent::finish(base::ByteView last) {
  if (!object_) {
    ZKP_CHECK(append(last));
    if (!chunk_.empty()) ZKP_CHECK(write_chunk());
    return stored_;
  }
  stored_.size_bytes += last.size();
  const auto digests = object_->finish(last);
  if (!digests.ok()) return note_failure(digests.error());
  io::s3::Bucket* const bucket = contents_->bucket().value();
  const std::uint64_t repeated = bucket->repeated_writes() - repeated_writes_;
  ZKP_TRY(
      const Rows rows,
      contents_->write(kFinishObject, Params().text(stored_.key).bytes(*digests).count(repeated)));
  if (!rows.empty()) return stored_;
  ZKP_CHECK(bucket->remove(stored_.key));
  return base::Error{base::ErrorCode::unavailable, "the file was deleted while it was written"};
}

// A request without an answer is always repeated. If none was repeated, the storage has answered
// with a refusal, so no delayed request can still write the object.
base::Error NewContent::note_failure(base::Error error) {
  is_refused_ = io::s3::is_storage_error(error) &&
                contents_->bucket().value()->repeated_writes() == repeated_writes_;
  return error;
}

base::Status NewContent::write_chunk() {
  ZKP_CHECK(contents_->write(kAppendChunk,
                             Params().number(stored_.content).count(chunks_).bytes(chunk_)));
  ++chunks_;
  chunk_.clear();
  return {};
}

}  // namespace zkp::cluster::store::postgres
