#include "cluster/rpc/file_streams.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "base/control_characters.h"
#include "cluster/rpc/status.h"
#include "io/s3/errors.h"

namespace zkp::cluster::rpc {
namespace {

// The maximum size of a file that a worker uploads. The largest key that workers make is smaller.
constexpr std::uint64_t kMaxPublishedBytes = std::uint64_t{1} << 30;
constexpr std::size_t kMaxReportBytes = 1000;

// A thread pool for calls of the store, which must not block gRPC's threads.
class StoreThreads {
 public:
  StoreThreads(std::size_t max_threads, std::chrono::seconds max_wait)
      : max_threads_(max_threads), max_wait_(max_wait) {}

  // Runs a step of a reactor's call. An error, or a long wait for a thread, finishes the call.
  template <class Reactor>
  void run(Reactor* reactor, base::Status (Reactor::*step)()) {
    const auto deadline = std::chrono::steady_clock::now() + max_wait_;
    const std::lock_guard lock(mutex_);
    jobs_.emplace_back([reactor, step, deadline] {
      const base::Status status =
          std::chrono::steady_clock::now() < deadline
              ? (reactor->*step)()
              : io::s3::storage_error("it is too slow: transfers wait for it");
      if (!status.ok()) reactor->Finish(to_grpc(status.error()));
    });
    if (threads_.size() < max_threads_) {
      threads_.emplace_back([this](const std::stop_token& stop) { work(stop); });
    }
    added_.notify_one();
  }

 private:
  void work(const std::stop_token& stop) {
    std::unique_lock lock(mutex_);
    while (added_.wait(lock, stop, [&] { return !jobs_.empty(); })) {
      const std::function<void()> job = std::move(jobs_.front());
      jobs_.pop_front();
      lock.unlock();
      job();
      lock.lock();
    }
  }

  const std::size_t max_threads_;
  const std::chrono::seconds max_wait_;
  std::mutex mutex_;
  std::condition_variable_any added_;
  std::deque<std::function<void()>> jobs_;
  std::vector<std::jthread> threads_;
};

}  // namespace

// Object storage has its own threads, so that a slow one delays no other file.
struct FileStreams::Threads {
  StoreThreads for_database{8, std::chrono::hours(1)};
  StoreThreads for_objects{4, std::chrono::seconds(10)};

  StoreThreads& pool_for(bool object_storage) {
    return object_storage ? for_objects : for_database;
  }
};

namespace {

// In both reactors, a step that succeeds starts the next operation as the last thing that it does:
// afterwards, the reactor may be gone.
class FetchReactor final : public grpc::ServerWriteReactor<v1::Chunk> {
 public:
  FetchReactor(const v1::FetchRequest& request, store::ArtifactStore& artifacts,
               FileStreams::Threads& threads)
      : artifacts_(artifacts), threads_(threads), request_(request), offset_(request.offset()) {
    threads_.for_database.run(
        this, request.has_report() ? &FetchReactor::take_report : &FetchReactor::begin);
  }

  void OnWriteDone(bool ok) override {
    if (!ok) {
      Finish(grpc::Status::CANCELLED);
      return;
    }
    chunk_ = {};
    threads_.pool_for(is_object_).run(this, &FetchReactor::send_next);
  }
  void OnDone() override { delete this; }

 private:
  base::Status take_report() {
    const v1::StorageReport& report = request_.report();
    const std::string text = report.worker_id() + report.problem();
    if (text.size() > kMaxReportBytes || base::has_control_characters(text)) {
      return base::Error{base::ErrorCode::invalid_argument, "the report is not one short line"};
    }
    ZKP_CHECK(artifacts_.size_bytes(request_.digest()));
    ZKP_CHECK(artifacts_.report({report.worker_id(), request_.digest(), report.problem()}));
    Finish(grpc::Status::OK);
    return {};
  }

  base::Status begin() {
    ZKP_TRY(const auto link, artifacts_.link(request_.digest(), request_.storage_url()));
    if (link && !request_.storage_url().empty()) {
      chunk_.set_total_bytes(link->size_bytes);
      chunk_.mutable_link()->set_key(link->key);
      chunk_.mutable_link()->set_signed_query(link->signed_query);
      chunk_.mutable_link()->set_block_digests(base::to_string(link->block_digests));
      StartWriteAndFinish(&chunk_, {}, grpc::Status::OK);
      return {};
    }
    is_object_ = link.has_value();
    ZKP_TRY(const std::uint64_t size_bytes, artifacts_.size_bytes(request_.digest()));
    chunk_.set_total_bytes(size_bytes);
    threads_.pool_for(is_object_).run(this, &FetchReactor::send_next);
    return {};
  }

  // Pieces are aligned with the blocks in which objects are verified.
  base::Status send_next() {
    ZKP_TRY(const base::Bytes piece,
            artifacts_.read(request_.digest(), offset_, kChunkBytes - offset_ % kChunkBytes));
    if (piece.empty()) {
      Finish(grpc::Status::OK);
      return {};
    }
    offset_ += piece.size();
    chunk_.set_data(piece.data(), piece.size());
    StartWrite(&chunk_);
    return {};
  }

  store::ArtifactStore& artifacts_;
  FileStreams::Threads& threads_;
  const v1::FetchRequest request_;
  std::uint64_t offset_;
  bool is_object_ = false;
  v1::Chunk chunk_;
};

class PublishReactor final : public grpc::ServerReadReactor<v1::Chunk> {
 public:
  PublishReactor(v1::PublishReply& reply, store::ArtifactStore& artifacts,
                 FileStreams::Threads& threads)
      : artifacts_(artifacts), threads_(threads), reply_(reply) {
    threads_.for_database.run(this, &PublishReactor::begin);
  }

  void OnReadDone(bool ok) override {
    threads_.pool_for(artifacts_.is_object_storage())
        .run(this, ok ? &PublishReactor::append : &PublishReactor::finish);
  }
  void OnDone() override { delete this; }

 private:
  base::Status begin() {
    ZKP_TRY(upload_, artifacts_.begin());
    StartRead(&chunk_);
    return {};
  }

  base::Status append() {
    received_ += chunk_.data().size();
    if (chunk_.total_bytes() != 0) announced_ = chunk_.total_bytes();
    if (std::max(received_, announced_) > kMaxPublishedBytes) {
      return base::Error{base::ErrorCode::invalid_argument,
                         fmt::format("publish: the file has {} bytes, want at most {}",
                                     std::max(received_, announced_), kMaxPublishedBytes)};
    }
    ZKP_CHECK(upload_->append(base::as_bytes(chunk_.data())));
    StartRead(&chunk_);
    return {};
  }

  // gRPC reports an aborted stream like a finished one, so the announced size is checked.
  base::Status finish() {
    if (received_ != announced_) {
      return base::Error{
          base::ErrorCode::data_loss,
          fmt::format("publish: received {} bytes, expected {}", received_, announced_)};
    }
    ZKP_TRY(std::string digest, upload_->finish());
    reply_.set_digest(std::move(digest));
    Finish(grpc::Status::OK);
    return {};
  }

  store::ArtifactStore& artifacts_;
  FileStreams::Threads& threads_;
  v1::PublishReply& reply_;
  std::unique_ptr<store::ArtifactStore::Upload> upload_;
  v1::Chunk chunk_;
  std::uint64_t received_ = 0, announced_ = 0;
};

}  // namespace

FileStreams::FileStreams(store::ArtifactStore& artifacts)
    : artifacts_(artifacts), threads_(std::make_unique<Threads>()) {}

FileStreams::~FileStreams() = default;

grpc::ServerWriteReactor<v1::Chunk>* FileStreams::serve_fetch(const v1::FetchRequest& request) {
  return new FetchReactor(request, artifacts_, *threads_);
}

grpc::ServerReadReactor<v1::Chunk>* FileStreams::serve_publish(v1::PublishReply& reply) {
  return new PublishReactor(reply, artifacts_, *threads_);
}

}  // namespace zkp::cluster::rpc
