#include <array>

#include <fmt/format.h>
#include <grpcpp/generic/generic_stub.h>
#include <grpcpp/grpcpp.h>

#include "base/crypto/sha256.h"
#include "cluster/rpc/coordinator_server.h"
#include "cluster/store/memory/memory_artifacts.h"

// Fuzzes both gRPC services with a client that sends arbitrary bytes. Every call must end.
//
// The input describes one call: the method, how the call ends, and size-prefixed messages.
namespace zkp::cluster::rpc::coordinator_server_fuzz {
namespace {

constexpr std::array kMethods{
    "/zkp.v1.Coordinator/Work",
    "/zkp.v1.Coordinator/Fetch",
    "/zkp.v1.Coordinator/Publish",
    "/zkp.v1.Administration/Describe",
    "/zkp.v1.Administration/AddCoordinator",
    "/zkp.v1.Administration/RemoveCoordinator",
    "/zkp.v1.Administration/TransferLeadership",
    "/zkp.v1.Administration/DrainWorker",
    "/zkp.v1.Administration/ReleaseWorker",
};

// Answers each event, and ends the stream of a worker that is draining.
struct Sessions final : SessionHandler {
  void on_event(const std::shared_ptr<Session>& session, v1::WorkerEvent event) override {
    session->send({});
    if (event.has_draining()) session->close();
  }
  void on_closed(const std::shared_ptr<Session>& session) override { session->send({}); }
};

struct Operators final : AdministrationHandler {
  v1::ClusterDescription describe() override { return {}; }
  void add_coordinator(const v1::CoordinatorAddress& coordinator, Done done) override {
    answer(coordinator.id(), done);
  }
  void remove_coordinator(const std::string& id, Done done) override { answer(id, done); }
  void transfer_leadership(const std::string& id, Done done) override { answer(id, done); }
  void drain_worker(const std::string& id, Done done) override { answer(id, done); }
  void release_worker(const std::string& id, Done done) override { answer(id, done); }

  static void answer(const std::string& id, const Done& done) {
    done(id.empty() ? base::Status(base::Error{base::ErrorCode::not_found, "it has no id"})
                    : base::Status());
  }
};

// All calls share one server, because it takes long to start. It listens on a port, because
// in-process calls of gRPC 1.51 leak memory.
struct Server {
  Sessions sessions;
  Operators operators;
  std::unique_ptr<store::ArtifactStore> artifacts = store::make_memory_artifacts();
  std::unique_ptr<CoordinatorServer> server =
      CoordinatorServer::start({.listen = "127.0.0.1:0"}, {sessions, operators, *artifacts})
          .value();
  grpc::GenericStub stub{grpc::CreateChannel(fmt::format("127.0.0.1:{}", server->port()),
                                             grpc::InsecureChannelCredentials())};
};

// Sends the messages while it reads the responses, until the server has ended the call.
void call(Server& server, const char* method, bool cancel, base::ByteView messages) {
  grpc::ClientContext context;
  grpc::CompletionQueue queue;
  char start = 0, write = 0, read = 0, finish = 0;  // Their addresses tag the operations.
  const auto stream = server.stub.PrepareCall(&context, method, &queue);
  stream->StartCall(&start);

  const auto write_next = [&] {
    if (!messages.empty()) {
      const std::size_t size = std::min<std::size_t>(messages[0], messages.size() - 1);
      const grpc::Slice slice(messages.data() + 1, size);
      messages = messages.subspan(1 + size);
      stream->Write(grpc::ByteBuffer(&slice, 1), &write);
    } else if (cancel) {
      context.TryCancel();
    } else {
      stream->WritesDone(&finish);
    }
  };

  grpc::ByteBuffer response;
  void* done = nullptr;
  bool ok = false;
  while (queue.Next(&done, &ok) && (ok || done != &read)) {
    if (done == &start || done == &read) stream->Read(&response, &read);
    if (ok && (done == &start || done == &write)) write_next();
  }
  grpc::Status status;
  stream->Finish(&status, &finish);
  queue.Shutdown();
  while (queue.Next(&done, &ok)) {
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  // OpenSSL starts before the server, and so ends after it. Otherwise it leaks per-thread memory.
  [[maybe_unused]] static const auto digest = base::sha256({});
  static Server server;
  if (size < 2) return 0;
  const bool cancel = data[1] == 'c';
  call(server, kMethods[data[0] % kMethods.size()], cancel, {data + 2, size - 2});
  // A cancelled call ends for the client first. Another call lets the server keep up.
  if (cancel) call(server, "/zkp.v1.Administration/Describe", false, {});
  return 0;
}

}  // namespace zkp::cluster::rpc::coordinator_server_fuzz
