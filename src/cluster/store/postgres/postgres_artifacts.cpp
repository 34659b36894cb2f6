#include "cluster/store/postgres/postgres_artifacts.h"

#include <atomic>

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "cluster/store/postgres/contents.h"
#include "cluster/store/postgres/migrations.h"
#include "cluster/store/postgres/storage_watch.h"

namespace zkp::cluster::store {
namespace {

using postgres::Contents;
using postgres::NewContent;
using postgres::Params;
using postgres::PgQuery;
using postgres::Rows;
using postgres::StorageWatch;
using postgres::Stored;

// The limit of concurrent reads of objects, so that a storage that hangs blocks few threads.
constexpr int kMaxObjectReads = 8;
constexpr const char* kWriting = "writing";
constexpr const char* kLinking = "linking";

// A row of artifact_uploads is a "content" (contents.h): one stored copy of a file or part. It is
// not a client's upload. A begun_at of '-infinity' marks it for deletion by drop_retired().
constexpr PgQuery kRemoveOld{"remove_old_uploads",
                             "DELETE FROM artifact_uploads u WHERE u.begun_at < $1 "
                             "AND NOT EXISTS (SELECT FROM artifacts a WHERE a.upload_id = u.id)"};
// If a concurrent upload or an earlier try has stored the file, that file keeps its content.
constexpr PgQuery kFinish{"finish_upload",
                          "INSERT INTO artifacts (digest, upload_id, size_bytes, chunk_bytes) "
                          "VALUES ($1, $2, $3, $4) "
                          "ON CONFLICT (digest) DO UPDATE SET used_at = now()"};
constexpr PgQuery kTouch{"touch_artifact",
                         "UPDATE artifacts SET used_at = now() WHERE digest = $1 RETURNING digest"};
constexpr PgQuery kListOld{"old_artifacts", "SELECT digest FROM artifacts WHERE used_at < $1"};
constexpr PgQuery kRemove{
    "remove_artifact",
    "WITH file AS (DELETE FROM artifacts WHERE digest = $1 AND used_at < $2 RETURNING upload_id) "
    "UPDATE artifact_uploads SET begun_at = '-infinity' FROM file WHERE id = upload_id RETURNING "
    "id"};
constexpr PgQuery kFinishPart{
    "finish_part",
    "INSERT INTO artifact_parts (part_of, number, upload_id, size_bytes, chunk_bytes) "
    "VALUES ($1, $2, $3, $4, $5) ON CONFLICT DO NOTHING"};
constexpr PgQuery kPartsOf{"parts_of", "SELECT number FROM artifact_parts WHERE part_of = $1"};
constexpr PgQuery kWithParts{
    "uploads_with_parts",
    "SELECT DISTINCT part_of::text FROM artifact_uploads WHERE part_of IS NOT NULL"};
constexpr PgQuery kContentsOf{"contents_of_upload",
                              "SELECT id FROM artifact_uploads WHERE part_of = $1"};
constexpr PgQuery kRemovePart{"remove_part", "DELETE FROM artifact_uploads WHERE id = $1"};

class PostgresUpload final : public ArtifactStore::Upload {
 public:
  PostgresUpload(std::shared_ptr<Contents> contents, std::shared_ptr<StorageWatch> watch,
                 std::unique_ptr<NewContent> content, std::optional<Stored> lost = {})
      : contents_(std::move(contents)),
        watch_(std::move(watch)),
        content_(std::move(content)),
        lost_(std::move(lost)) {}

  base::Status append(base::ByteView piece) override {
    digest_.update(piece);
    base::Status appended = content_->append(piece);
    return appended.ok() ? appended : watch_->note(kWriting, std::move(appended));
  }

  base::Result<std::string> finish() override {
    ZKP_TRY(const Stored stored, watch_->note(kWriting, content_->finish()));
    std::string digest = base::digest_name(digest_.finish());
    if (lost_) {
      if (digest != lost_->name) {
        return base::Error{base::ErrorCode::data_loss, "the file's bytes have another digest"};
      }
      ZKP_CHECK(contents_->replace(*lost_, stored));
      watch_->wake();
      return digest;
    }
    Params params;
    params.text(digest).number(stored.content).count(stored.size_bytes).count(stored.chunk_bytes);
    ZKP_CHECK(contents_->write(kFinish, params));
    return digest;
  }

 private:
  const std::shared_ptr<Contents> contents_;
  const std::shared_ptr<StorageWatch> watch_;
  const std::unique_ptr<NewContent> content_;
  // The file whose lost bytes this upload replaces, if any.
  const std::optional<Stored> lost_;
  base::Sha256Stream digest_;
};

class PostgresArtifacts final : public ArtifactStore {
 public:
  PostgresArtifacts(const PostgresOptions& options, const ObjectStorage& objects)
      : contents_(std::make_shared<Contents>(options, objects.bucket,
                                             objects.is_coordinator
                                                 ? postgres::Ownership::Role::coordinator
                                                 : postgres::Ownership::Role::gateway)),
        watch_(std::make_shared<StorageWatch>(contents_, objects.program, objects.is_coordinator)) {
  }

  base::Result<std::unique_ptr<Upload>> begin() override {
    ZKP_TRY(auto content, NewContent::begin(contents_, {.as_object = is_object_storage()}));
    return std::unique_ptr<Upload>(
        std::make_unique<PostgresUpload>(contents_, watch_, std::move(content)));
  }

  base::Status touch(const std::string& digest) override {
    ZKP_TRY(const Rows rows, contents_->write(kTouch, Params().text(digest)));
    if (!rows.empty()) return {};
    return base::Error{base::ErrorCode::not_found, fmt::format("there is no artifact {}", digest)};
  }

  base::Result<std::size_t> remove_unused(const std::set<std::string>& used,
                                          base::Time before) override {
    ZKP_TRY(const Rows old, contents_->query(kListOld, Params().time(before)));
    std::size_t count = 0;
    for (int row = 0; row < old.count(); ++row) {
      const std::string digest = old.text(row, 0);
      if (used.contains(digest)) continue;
      ZKP_TRY(const Rows removed, contents_->write(kRemove, Params().text(digest).time(before)));
      if (!removed.empty()) ++count;
    }
    ZKP_CHECK(contents_->drop_retired());
    ZKP_CHECK(contents_->write(kRemoveOld, Params().time(before)));
    watch_->wake();
    return count;
  }

  base::Status remove(const std::string& digest, base::Time before) override {
    ZKP_CHECK(contents_->write(kRemove, Params().text(digest).time(before)));
    ZKP_CHECK(contents_->drop_retired());
    watch_->wake();
    return {};
  }

  base::Status put_part(const task::TaskId& upload, std::size_t number,
                        base::ByteView bytes) override {
    ZKP_TRY(const auto content,
            NewContent::begin(contents_, {.as_object = is_object_storage(), .part_of = upload}));
    ZKP_TRY(const Stored stored, watch_->note(kWriting, content->finish(bytes)));
    Params params;
    params.id(upload).count(number).number(stored.content);
    ZKP_CHECK(
        contents_->write(kFinishPart, params.count(stored.size_bytes).count(stored.chunk_bytes)));
    return {};
  }

  base::Result<std::set<std::size_t>> parts_of(const task::TaskId& upload) override {
    ZKP_TRY(const Rows rows, contents_->query(kPartsOf, Params().id(upload)));
    std::set<std::size_t> numbers;
    for (int row = 0; row < rows.count(); ++row) numbers.insert(rows.unsigned_number(row, 0));
    return numbers;
  }

  base::Result<std::set<task::TaskId>> uploads_with_parts() override {
    ZKP_TRY(const Rows rows, contents_->query(kWithParts));
    std::set<task::TaskId> uploads;
    for (int row = 0; row < rows.count(); ++row) {
      ZKP_TRY(const task::TaskId upload, task::TaskId::parse(rows.text(row, 0)));
      uploads.insert(upload);
    }
    return uploads;
  }

  // Removes one part at a time, because a large upload's chunks take too long for one statement.
  base::Status remove_parts(const task::TaskId& upload) override {
    for (bool has_parts = true; has_parts;) {
      ZKP_TRY(const Rows parts, contents_->query(kContentsOf, Params().id(upload)));
      for (int row = 0; row < parts.count(); ++row) {
        ZKP_CHECK(contents_->write(kRemovePart, Params().number(parts.number(row, 0))));
      }
      has_parts = !parts.empty();
    }
    watch_->wake();
    return {};
  }

  base::Result<std::uint64_t> size_bytes(const std::string& name) override {
    ZKP_TRY(const Stored stored, contents_->find(name));
    return stored.size_bytes;
  }

  base::Result<base::Bytes> read(const std::string& name, std::uint64_t offset,
                                 std::size_t max) override {
    ZKP_TRY(Stored stored, contents_->find(name));
    while (true) {
      auto bytes = read_stored(stored, offset, max);
      if (bytes.ok()) return watch_->note(name, std::move(bytes));
      const std::int64_t tried = stored.content;
      ZKP_TRY(stored, contents_->find(name));  // The file may have been moved.
      if (stored.content == tried) return watch_->note(name, std::move(bytes));
    }
  }

  [[nodiscard]] bool is_object_storage() const override { return contents_->has_bucket(); }

  base::Result<std::unique_ptr<Upload>> begin_if_lost(const std::string& digest) override {
    ZKP_TRY(const Stored stored, contents_->find(digest));
    const auto is_lost = contents_->is_lost(stored);
    if (!is_lost.ok() || !*is_lost) return std::unique_ptr<Upload>();
    ZKP_TRY(auto content,
            NewContent::begin(contents_, {.as_object = true, .copy_of = stored.content}));
    return std::unique_ptr<Upload>(
        std::make_unique<PostgresUpload>(contents_, watch_, std::move(content), stored));
  }

  base::Result<std::size_t> remove_lost_parts(const task::TaskId& upload,
                                              std::optional<std::size_t> unreadable) override {
    ZKP_TRY(const std::set<std::size_t> numbers, parts_of(upload));
    std::size_t count = 0;
    for (const std::size_t number : numbers) {
      ZKP_TRY(const Stored stored, contents_->find(part_name(upload, number)));
      ZKP_TRY(const bool is_lost, contents_->is_lost(stored));
      if (!is_lost && number != unreadable) continue;
      ZKP_CHECK(contents_->write(kRemovePart, Params().number(stored.content)));
      ++count;
    }
    if (count > 0) watch_->wake();
    return count;
  }

  base::Result<std::optional<Link>> link(const std::string& name, const std::string& url) override {
    ZKP_TRY(const Stored stored, contents_->find(name));
    if (stored.key.empty()) return std::optional<Link>();
    if (url.empty()) return std::optional(Link());
    ZKP_TRY(const io::s3::Address address, io::s3::Address::parse(url));
    ZKP_TRY(const io::s3::Bucket* const bucket, watch_->note(name, contents_->bucket()));
    ZKP_TRY(base::Bytes digests, contents_->block_digests(stored, 0, stored.size_bytes));
    ZKP_TRY(std::string query, watch_->note(kLinking, bucket->signed_query(address, stored.key)));
    return std::optional(Link{stored.key, std::move(query), stored.size_bytes, std::move(digests)});
  }

  base::Status report(const Problem& problem) override {
    // A worker's link may have failed because the credentials that signed it have expired early.
    if (!problem.message.empty()) watch_->check_credentials();
    return watch_->report(problem);
  }
  base::Result<std::vector<Problem>> problems() override { return watch_->problems(); }

 private:
  base::Result<base::Bytes> read_stored(const Stored& stored, std::uint64_t offset,
                                        std::size_t max) {
    if (stored.key.empty()) return contents_->read(stored, offset, max);
    base::Result<base::Bytes> bytes =
        io::s3::storage_error("it is too slow: too many reads wait for it");
    if (++object_reads_ <= kMaxObjectReads) bytes = contents_->read(stored, offset, max);
    --object_reads_;
    return bytes;
  }

  // Running uploads also own contents_ and watch_.
  const std::shared_ptr<Contents> contents_;
  const std::shared_ptr<StorageWatch> watch_;
  std::atomic<int> object_reads_ = 0;
};

}  // namespace

base::Result<std::unique_ptr<ArtifactStore>> open_postgres_artifacts(const PostgresOptions& options,
                                                                     const ObjectStorage& objects) {
  const auto primary = postgres::Primary::of(options);
  ZKP_TRY(const std::unique_ptr<postgres::PgConnection> connection, primary->connect());
  ZKP_CHECK(postgres::migrate(*connection));
  return std::unique_ptr<ArtifactStore>(std::make_unique<PostgresArtifacts>(options, objects));
}

}  // namespace zkp::cluster::store
