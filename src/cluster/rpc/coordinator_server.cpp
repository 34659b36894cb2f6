#include "cluster/rpc/coordinator_server.h"

#include <condition_variable>
#include <deque>
#include <mutex>

#include <fmt/format.h>

#include "cluster/rpc/channel.h"
#include "cluster/rpc/file_streams.h"
#include "cluster/rpc/status.h"
#include "zkp/v1/worker.grpc.pb.h"

namespace zkp::cluster::rpc {
namespace {

constexpr std::size_t kMaxQueued = 1024;  // A stream with more unsent instructions is closed.

// Counts the open streams, so that stop() can wait for them.
class OpenStreams {
 public:
  void add() {
    const std::lock_guard lock(mutex_);
    ++count_;
  }
  void remove() {
    const std::lock_guard lock(mutex_);
    --count_;
    changed_.notify_all();
  }
  void wait_for_none() {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return count_ == 0; });
  }

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::size_t count_ = 0;
};

// A Work stream. It owns itself through self_ until gRPC no longer uses it. Others may keep the
// session longer, but its send() then does nothing.
class Stream final : public Session,
                     public grpc::ServerBidiReactor<v1::WorkerEvent, v1::Instruction>,
                     public std::enable_shared_from_this<Stream> {
 public:
  static Stream* open(grpc::CallbackServerContext& context, SessionHandler& handler,
                      OpenStreams& streams, io::certificates::RejectionLog& rejections) {
    auto stream = std::make_shared<Stream>(context, handler, streams, rejections);
    stream->self_ = stream;
    stream->StartRead(&stream->event_);
    return stream.get();
  }

  Stream(grpc::CallbackServerContext& context, SessionHandler& handler, OpenStreams& streams,
         io::certificates::RejectionLog& rejections)
      : context_(&context),
        handler_(handler),
        streams_(streams),
        rejections_(rejections),
        peer_(context.peer()),
        caller_(caller_of(context)) {
    streams_.add();
  }

  void send(v1::Instruction instruction) override {
    const v1::Instruction* first = nullptr;
    {
      const std::lock_guard lock(mutex_);
      if (closing_) return;
      if (queue_.size() >= kMaxQueued) {
        closing_ = true;
        context_->TryCancel();
        return;
      }
      queue_.push_back(std::move(instruction));
      if (writing_) return;
      writing_ = true;
      first = &queue_.front();
    }
    StartWrite(first);
  }

  void close() override { finish(grpc::Status::OK); }
  [[nodiscard]] std::string peer() const override { return peer_; }

  void OnReadDone(bool ok) override {
    if (!ok) {
      finish(grpc::Status::OK);
      return;
    }
    if (event_.has_hello() && caller_ && !allows_id(*caller_, event_.hello().worker_id())) {
      finish(reject_id());
      return;
    }
    handler_.on_event(self_, std::move(event_));
    event_ = {};
    StartRead(&event_);
  }

  void OnWriteDone(bool ok) override {
    const v1::Instruction* next = nullptr;
    {
      const std::lock_guard lock(mutex_);
      queue_.pop_front();
      if (!ok) {
        closing_ = true;
        queue_.clear();
      }
      if (!queue_.empty()) {
        next = &queue_.front();
      } else {
        writing_ = false;
        if (!closing_ || finished_) return;
        finished_ = true;
      }
    }
    if (next != nullptr) {
      StartWrite(next);
    } else {
      Finish(status_);
    }
  }

  void OnDone() override {
    {
      const std::lock_guard lock(mutex_);
      closing_ = true;
      context_ = nullptr;
    }
    handler_.on_closed(self_);
    OpenStreams& streams = streams_;
    self_.reset();
    streams.remove();
  }

 private:
  grpc::Status reject_id() {
    const std::string reason =
        fmt::format("the certificate of {} does not allow another id", to_uri(*caller_));
    rejections_.add(reason);
    return {grpc::StatusCode::PERMISSION_DENIED, reason};
  }

  void finish(const grpc::Status& status) {
    {
      const std::lock_guard lock(mutex_);
      closing_ = true;
      if (finished_) return;
      status_ = status;
      if (writing_) return;  // OnWriteDone finishes the stream.
      finished_ = true;
    }
    Finish(status);
  }

  grpc::CallbackServerContext* context_;
  SessionHandler& handler_;
  OpenStreams& streams_;
  io::certificates::RejectionLog& rejections_;
  const std::string peer_;
  const std::optional<io::certificates::Identity> caller_;
  std::shared_ptr<Stream> self_;
  v1::WorkerEvent event_;

  std::mutex mutex_;
  std::deque<v1::Instruction> queue_;  // While writing_, the first element is being written.
  bool writing_ = false;
  bool closing_ = false;  // The stream accepts no more instructions.
  grpc::Status status_;
  bool finished_ = false;  // Finish() has been called.
};

class CoordinatorService final : public v1::Coordinator::CallbackService {
 public:
  CoordinatorService(SessionHandler& handler, store::ArtifactStore& artifacts,
                     std::shared_ptr<io::certificates::RejectionLog> rejections)
      : handler_(handler), files_(artifacts), rejections_(std::move(rejections)) {}

  grpc::ServerBidiReactor<v1::WorkerEvent, v1::Instruction>* Work(
      grpc::CallbackServerContext* context) override {
    return Stream::open(*context, handler_, streams_, *rejections_);
  }
  grpc::ServerWriteReactor<v1::Chunk>* Fetch(grpc::CallbackServerContext*,
                                             const v1::FetchRequest* request) override {
    return files_.serve_fetch(*request);
  }
  grpc::ServerReadReactor<v1::Chunk>* Publish(grpc::CallbackServerContext*,
                                              v1::PublishReply* reply) override {
    return files_.serve_publish(*reply);
  }
  void wait_for_streams() { streams_.wait_for_none(); }

 private:
  SessionHandler& handler_;
  FileStreams files_;
  const std::shared_ptr<io::certificates::RejectionLog> rejections_;
  OpenStreams streams_;
};

class GrpcServer final : public CoordinatorServer {
 public:
  GrpcServer(const Options& options, const Dependencies& deps)
      : rejections_(options.rejections),
        service_(deps.sessions, deps.artifacts, rejections_),
        administration_(serve_administration(
            deps.administration, {options.version, options.certificates, rejections_})) {}
  ~GrpcServer() override { stop(); }

  base::Status listen(const Options& options) {
    const std::string& address = options.listen;
    grpc::ServerBuilder builder;
    builder.SetMaxReceiveMessageSize(kMaxReceivedBytes);
    builder.RegisterService(&service_);
    builder.RegisterService(administration_.get());
    // Fail if another process listens on this port, instead of sharing it.
    builder.AddChannelArgument(GRPC_ARG_ALLOW_REUSEPORT, 0);
    allow_pings(builder);
    if (!address.empty()) {
      builder.AddListeningPort(address, server_credentials(options.certificates, rejections_),
                               &port_);
    }
    server_ = builder.BuildAndStart();
    if (!server_ || (!address.empty() && port_ == 0)) {
      return base::Error{
          base::ErrorCode::unavailable,
          fmt::format("cannot listen for workers on '{}'. If another program uses this port, stop "
                      "it, or choose another",
                      address)};
    }
    return {};
  }

  [[nodiscard]] int port() const override { return port_; }

  std::shared_ptr<grpc::Channel> in_process_channel() override {
    grpc::ChannelArguments arguments;
    arguments.SetMaxReceiveMessageSize(kMaxMessageBytes);
    return server_->InProcessChannel(arguments);
  }

  void stop() override {
    if (!server_) return;
    server_->Shutdown(std::chrono::system_clock::now());
    service_.wait_for_streams();
    server_->Wait();
    server_.reset();
  }

 private:
  const std::shared_ptr<io::certificates::RejectionLog> rejections_;
  CoordinatorService service_;
  std::unique_ptr<grpc::Service> administration_;
  std::unique_ptr<grpc::Server> server_;
  int port_ = 0;
};

}  // namespace

base::Result<std::unique_ptr<CoordinatorServer>> CoordinatorServer::start(
    const Options& options, const Dependencies& deps) {
  auto server = std::make_unique<GrpcServer>(options, deps);
  ZKP_CHECK(server->listen(options));
  return std::unique_ptr<CoordinatorServer>(std::move(server));
}

}  // namespace zkp::cluster::rpc
