#include "cluster/rpc/coordinator_link.h"

#include <algorithm>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <random>
#include <set>
#include <thread>

#include "cluster/protocol_version/protocol_version.h"
#include "cluster/rpc/kept_channels.h"
#include "cluster/rpc/status.h"
#include "io/s3/download.h"
#include "zkp/v1/worker.grpc.pb.h"

namespace zkp::cluster::rpc {
namespace {

using Stub = v1::Coordinator::Stub;
using Clock = std::chrono::steady_clock;

// The worker's end of one Work stream.
class ClientStream final : public grpc::ClientBidiReactor<v1::WorkerEvent, v1::Instruction> {
 public:
  // This callback gets each instruction, and returns false to end the stream.
  using OnInstruction = std::function<bool(v1::Instruction)>;
  explicit ClientStream(OnInstruction on_instruction)
      : on_instruction_(std::move(on_instruction)) {}

  // Opens the stream. `hello` is sent first, even before events that are already queued.
  void start(Stub& stub, v1::Hello hello) {
    const v1::WorkerEvent* first = nullptr;
    {
      const std::lock_guard lock(mutex_);
      first = &queue_.emplace_front();
      *queue_.front().mutable_hello() = std::move(hello);
    }
    stub.async()->Work(&context_, this);
    AddHold();  // Keeps the call alive, because send() starts writes outside of gRPC's callbacks.
    StartWrite(first);
    StartRead(&instruction_);
    StartCall();
  }

  void send(v1::WorkerEvent event) {
    const v1::WorkerEvent* first = nullptr;
    {
      const std::lock_guard lock(mutex_);
      if (ended_) return;
      queue_.push_back(std::move(event));
      if (writing_) return;
      writing_ = true;
      first = &queue_.front();
    }
    StartWrite(first);
  }

  void cancel() { context_.TryCancel(); }

  bool ends_within(std::chrono::milliseconds time) {
    std::unique_lock lock(mutex_);
    return changed_.wait_for(lock, time, [&] { return done_; });
  }

  // Blocks until the stream has ended and no callback is running. Returns the reason of a failure,
  // or an empty string.
  std::string wait() {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return done_; });
    const bool failed = !status_.ok() && status_.error_code() != grpc::StatusCode::CANCELLED;
    return failed ? status_.error_message() : "";
  }

  void OnReadDone(bool ok) override {
    if (ok && on_instruction_(std::move(instruction_))) {
      instruction_ = {};
      StartRead(&instruction_);
      return;
    }
    if (ok) context_.TryCancel();  // Otherwise the stream has already ended with a status.
    end();
  }

  void OnWriteDone(bool ok) override {
    const v1::WorkerEvent* next = nullptr;
    bool release = false;
    {
      const std::lock_guard lock(mutex_);
      queue_.pop_front();
      if (!ok) queue_.clear();
      if (ok && !ended_ && !queue_.empty()) {
        next = &queue_.front();
      } else {
        writing_ = false;
        release = ended_;
      }
    }
    if (next != nullptr) StartWrite(next);
    if (release) RemoveHold();
  }

  void OnDone(const grpc::Status& status) override {
    const std::lock_guard lock(mutex_);
    status_ = status;
    done_ = true;
    changed_.notify_all();
  }

 private:
  void end() {
    {
      const std::lock_guard lock(mutex_);
      ended_ = true;
      if (writing_) return;  // OnWriteDone releases the hold.
    }
    RemoveHold();
  }

  OnInstruction on_instruction_;
  grpc::ClientContext context_;
  v1::Instruction instruction_;

  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<v1::WorkerEvent> queue_;  // While writing_, the first element is being written.
  bool writing_ = true;                // start() does the first write.
  bool ended_ = false;                 // The stream accepts no more events.
  bool done_ = false;
  grpc::Status status_;
};

std::chrono::milliseconds random_up_to(std::chrono::milliseconds max) {
  std::random_device random;
  return max * std::uniform_int_distribution(0, 1000)(random) / 1000;
}

class GrpcLink final : public CoordinatorLink {
 public:
  GrpcLink(Options options, LinkHandler& handler)
      : options_(std::move(options)), handler_(handler) {
    ZKP_ASSERT(!options_.coordinators.empty() && options_.make_channel);
    thread_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
  }
  ~GrpcLink() override { stop(); }

  void send(v1::WorkerEvent event) override {
    const std::lock_guard lock(mutex_);
    if (stream_ != nullptr) stream_->send(std::move(event));
  }

  void stop() override {
    thread_.request_stop();
    if (thread_.joinable()) thread_.join();
  }

  base::Status fetch(const std::string& digest, std::uint64_t offset, const Sink& sink,
                     std::stop_token stop) override {
    const Sink take = [&](base::ByteView piece) {
      handler_.on_transfer(digest, piece.size());
      return sink(piece);
    };
    ZKP_TRY(const Files files, current_files());
    grpc::ClientContext context;
    const std::stop_callback cancel(stop, [&] { context.TryCancel(); });
    const std::stop_callback leave(files.stream_ended.get_token(), [&] { context.TryCancel(); });
    v1::FetchRequest request;
    request.set_digest(digest);
    request.set_offset(offset);
    if (options_.storage) request.set_storage_url(options_.storage->address().url());
    const auto reader = files.stub->Fetch(&context, request);
    v1::Chunk chunk;
    base::Status sink_status;
    std::optional<v1::Chunk> linked;
    while (sink_status.ok() && reader->Read(&chunk)) {
      if (chunk.has_link()) {
        linked = chunk;
      } else {
        sink_status = take(base::as_bytes(chunk.data()));
      }
    }
    if (!sink_status.ok()) context.TryCancel();
    const grpc::Status status = reader->Finish();
    if (!sink_status.ok()) return sink_status;
    if (!status.ok()) return files.error_of(status);
    base::Status fetched;
    if (linked && options_.storage) fetched = download_link(*linked, offset, take, stop);
    report_storage_status(digest, fetched);
    return fetched;
  }

  base::Result<std::string> publish(base::ByteView file, std::stop_token stop) override {
    ZKP_TRY(const Files files, current_files());
    grpc::ClientContext context;
    const std::stop_callback cancel(stop, [&] { context.TryCancel(); });
    const std::stop_callback leave(files.stream_ended.get_token(), [&] { context.TryCancel(); });
    v1::PublishReply reply;
    const auto writer = files.stub->Publish(&context, &reply);
    v1::Chunk chunk;
    chunk.set_total_bytes(file.size());
    bool open = true;
    for (std::size_t offset = 0; open && offset < file.size(); offset += kChunkBytes) {
      const auto piece = file.subspan(offset, std::min(kChunkBytes, file.size() - offset));
      chunk.set_data(piece.data(), piece.size());
      open = writer->Write(chunk);
      if (open) handler_.on_transfer("", piece.size());
      chunk.clear_total_bytes();
    }
    writer->WritesDone();
    if (const grpc::Status status = writer->Finish(); !status.ok()) return files.error_of(status);
    return reply.digest();
  }

 private:
  // The stub for file transfers, which go to the coordinator of the current stream and end with it.
  struct Files {
    std::shared_ptr<Stub> stub;
    std::stop_source stream_ended;

    [[nodiscard]] base::Error error_of(const grpc::Status& status) const {
      if (!stream_ended.stop_requested()) return from_grpc(status);
      return {base::ErrorCode::unavailable, "the connection to the coordinator has ended"};
    }
  };
  base::Result<Files> current_files() {
    const std::lock_guard lock(mutex_);
    if (files_.stub == nullptr) {
      return base::Error{base::ErrorCode::unavailable, "no coordinator is connected"};
    }
    return files_;
  }

  // A change of leader does not interrupt this download.
  [[nodiscard]] base::Status download_link(const v1::Chunk& chunk, std::uint64_t offset,
                                           const Sink& sink, const std::stop_token& stop) const {
    const v1::ObjectLink& link = chunk.link();
    return io::s3::download(
        *options_.storage,
        {.key = link.key(),
         .signed_query = link.signed_query(),
         .begin = offset,
         .size_bytes = chunk.total_bytes(),
         .block_digests = io::s3::digests_from(offset, base::as_bytes(link.block_digests())),
         .stop = stop},
        sink);
  }

  // Tells the leader if object storage has failed for this file, and when it works again.
  void report_storage_status(const std::string& name, const base::Status& fetched) {
    if (!fetched.ok() && !io::s3::is_storage_error(fetched.error())) return;
    v1::FetchRequest request;
    {
      const std::lock_guard lock(mutex_);
      if (fetched.ok() && reported_.erase(name) == 0) return;
      if (!fetched.ok()) reported_.insert(name);
      request.mutable_report()->set_worker_id(worker_id_);
    }
    request.set_digest(name);
    if (!fetched.ok()) request.mutable_report()->set_problem(fetched.error().message);
    const auto files = current_files();
    if (!files.ok()) return;
    grpc::ClientContext context;
    context.set_deadline(std::chrono::system_clock::now() + std::chrono::seconds(2));
    files->stub->Fetch(&context, request)->Finish();
  }

  void run(const std::stop_token& stop) {
    auto left_at = Clock::now();  // The time when the last leader's connection ended.
    std::size_t next = 0;
    int refusals = 0;  // The number of consecutive refusals.
    while (!stop.stop_requested()) {
      std::string address;
      {
        const std::lock_guard lock(mutex_);
        welcomed_ = false;
        address = std::exchange(redirect_, {});
      }
      const bool redirected = !address.empty();
      if (!redirected) address = options_.coordinators[next++ % options_.coordinators.size()];
      run_stream(address, stop);

      std::unique_lock lock(mutex_);
      if (welcomed_) left_at = Clock::now();
      if (std::exchange(refused_, false)) {
        changed_.wait_for(lock, stop, options_.refused_backoff(++refusals), [] { return false; });
        continue;
      }
      if (welcomed_) refusals = 0;
      if (!redirect_.empty() && !redirected) continue;  // The first redirect needs no pause.
      const auto without_leader =
          std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - left_at);
      changed_.wait_for(lock, stop, options_.backoff(without_leader), [] { return false; });
    }
  }

  // Connects, and returns when the stream has ended.
  void run_stream(const std::string& address, const std::stop_token& stop) {
    const auto channel =
        options_.preconnect_within ? channels_.connect(address) : options_.make_channel(address);
    if (channel == nullptr) return handler_.on_disconnected(address + " has not answered yet");
    const std::shared_ptr<Stub> stub = v1::Coordinator::NewStub(channel);
    Files files{.stub = stub, .stream_ended = {}};
    if (options_.make_file_channel) {
      files.stub = v1::Coordinator::NewStub(options_.make_file_channel(address));
    }
    ClientStream stream(
        [this](v1::Instruction instruction) { return on_instruction(std::move(instruction)); });
    {
      const std::lock_guard lock(mutex_);
      stream_ = &stream;
      files_ = files;
    }
    v1::Hello hello = handler_.hello();
    {
      const std::lock_guard lock(mutex_);
      worker_id_ = hello.worker_id();
    }
    stream.start(*stub, std::move(hello));
    std::string reason;
    {
      const std::stop_callback cancel(stop, [&] { stream.cancel(); });
      while (options_.preconnect_within &&
             !stream.ends_within(random_up_to(*options_.preconnect_within))) {
        channels_.preconnect(options_.coordinators);
      }
      reason = stream.wait();
    }
    {
      const std::lock_guard lock(mutex_);
      if (welcomed_ || !redirect_.empty()) channels_.confirm(address);
      if (welcomed_) channels_.drop_unconnected();
      stream_ = nullptr;
      files_ = {};
    }
    files.stream_ended.request_stop();
    handler_.on_disconnected(reason);
  }

  // A mismatch is handled like a refusal.
  bool accept_protocol(const v1::Welcome& welcome) {
    const base::Status protocol = check_protocols({"worker"}, {"coordinator", welcome.protocol()});
    if (protocol.ok()) return true;
    v1::Instruction refusal;
    refusal.mutable_refused()->set_reason(protocol.error().message);
    handler_.on_instruction(std::move(refusal));
    const std::lock_guard lock(mutex_);
    refused_ = true;
    return false;
  }

  bool on_instruction(v1::Instruction instruction) {
    if (instruction.has_welcome() && !accept_protocol(instruction.welcome())) return false;
    {
      const std::lock_guard lock(mutex_);
      if (instruction.has_welcome()) welcomed_ = true;
      if (instruction.has_refused()) refused_ = true;
      if (instruction.has_redirect()) {
        redirect_ = instruction.redirect().leader_address();
        return false;
      }
    }
    handler_.on_instruction(std::move(instruction));
    return true;
  }

  const Options options_;
  LinkHandler& handler_;
  KeptChannels channels_{options_.make_channel};  // Only the link's thread uses it.

  std::mutex mutex_;
  std::condition_variable_any changed_;
  ClientStream* stream_ = nullptr;
  Files files_;
  std::string worker_id_, redirect_;
  std::set<std::string> reported_;  // A storage problem was reported for these files.
  bool welcomed_ = false, refused_ = false;
  std::jthread thread_;
};

}  // namespace

std::chrono::milliseconds CoordinatorLink::Options::backoff(
    std::chrono::milliseconds without_leader) const {
  return std::clamp(without_leader / 8, min_backoff, max_backoff);
}

std::chrono::milliseconds CoordinatorLink::Options::refused_backoff(int refusals) const {
  return std::min(min_backoff * (1 << std::min(refusals, 20)), max_backoff);
}

std::unique_ptr<CoordinatorLink> CoordinatorLink::start(Options options, LinkHandler& handler) {
  return std::make_unique<GrpcLink>(std::move(options), handler);
}

}  // namespace zkp::cluster::rpc
