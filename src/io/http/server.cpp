#include "io/http/server.h"

#include <condition_variable>
#include <map>
#include <mutex>
#include <set>
#include <thread>
#include <unistd.h>

#include <boost/asio.hpp>

#include "base/log/log.h"
#include "base/text/host.h"
#include "io/http/awaiting.h"
#include "io/http/client_address.h"
#include "io/http/connection.h"

namespace zkp::io::http {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

// The pause after a failed accept, for example when the process has no free descriptor.
constexpr std::chrono::milliseconds kAcceptBackoff{100};

base::Result<tcp::endpoint> resolve(asio::io_context& io, const std::string& listen) {
  const base::Error malformed{base::ErrorCode::invalid_argument,
                              "listen: expected HOST:PORT, got '" + listen + "'"};
  const auto parts = base::parse_host_port(listen);
  if (!parts) return malformed;
  error_code error;
  const auto found = tcp::resolver(io).resolve(parts->host, std::to_string(parts->port),
                                               tcp::resolver::passive, error);
  if (error || found.empty()) return malformed;
  return found.begin()->endpoint();
}

std::string text_of(const tcp::endpoint& endpoint) {
  const std::string host = endpoint.address().to_string();
  const std::string port = std::to_string(endpoint.port());
  return endpoint.address().is_v6() ? "[" + host + "]:" + port : host + ":" + port;
}

base::Result<tcp::endpoint> endpoint_of(int listen_socket) {
  int listens = 0;
  socklen_t size = sizeof(listens);
  tcp::endpoint endpoint;
  socklen_t endpoint_size = static_cast<socklen_t>(endpoint.capacity());
  const bool known = getsockopt(listen_socket, SOL_SOCKET, SO_ACCEPTCONN, &listens, &size) == 0 &&
                     listens != 0 &&
                     getsockname(listen_socket, endpoint.data(), &endpoint_size) == 0;
  const int family = known ? endpoint.data()->sa_family : AF_UNSPEC;
  if (family != AF_INET && family != AF_INET6) {
    return base::Error{
        base::ErrorCode::invalid_argument,
        "descriptor " + std::to_string(listen_socket) + ": expected a listening TCP socket"};
  }
  endpoint.resize(endpoint_size);
  return endpoint;
}

class AsioServer final : public Server {
 public:
  AsioServer(HttpServerOptions options, Router router, base::Random& random)
      : context_{.options = std::move(options), .router = std::move(router), .random = random},
        acceptor_(asio::make_strand(io_)),
        accept_timer_(acceptor_.get_executor()) {}

  ~AsioServer() override { stop(); }

  base::Status listen() {
    if (context_.options.certificate) {
      ZKP_TRY(context_.certificate, ServerCertificate::open(*context_.options.certificate));
    }
    ZKP_CHECK(context_.options.listen_socket ? adopt(*context_.options.listen_socket) : bind());
    error_code error;
    address_ = text_of(acceptor_.local_endpoint(error));
    return {};
  }

  void run() {
    accepting_ = true;
    asio::co_spawn(acceptor_.get_executor(), accept(), asio::detached);
    for (std::size_t i = 0; i < context_.options.threads; ++i) {
      threads_.emplace_back([this] { io_.run(); });
    }
  }

  [[nodiscard]] std::string address() const override { return address_; }
  Budget& memory() override { return context_.memory; }

  void stop() override {
    if (context_.stopping.exchange(true)) return;
    asio::post(acceptor_.get_executor(), [this] {
      close_listener();
      accept_timer_.cancel();
    });
    {
      std::unique_lock lock(mutex_);
      const auto all_closed = [this] { return connections_.empty() && !accepting_; };
      all_closed_.wait_for(lock, context_.options.stop_timeout, [this] { return !accepting_; });
      all_closed_.wait_for(lock, context_.options.idle_grace, all_closed);
      for (const auto& connection : connections_) Connection::close_when_idle(connection);
      all_closed_.wait_for(lock, context_.options.stop_timeout, all_closed);
    }
    io_.stop();
    for (auto& thread : threads_) thread.join();
    connections_.clear();  // Suspended coroutines own the remaining ones until io_ is destroyed.
  }

 private:
  base::Status bind() {
    ZKP_TRY(const auto endpoint, resolve(io_, context_.options.listen));
    error_code error;
    acceptor_.open(endpoint.protocol(), error);
    if (!error) acceptor_.set_option(tcp::acceptor::reuse_address(true), error);
    if (!error) acceptor_.bind(endpoint, error);
    if (!error) acceptor_.listen(asio::socket_base::max_listen_connections, error);
    if (!error) return {};
    const char* const advice = error == asio::error::address_in_use
                                   ? ". Another program uses this port: stop it, or choose another"
                                   : "";
    return base::Error{base::ErrorCode::unavailable, "cannot listen on " + context_.options.listen +
                                                         ": " + error.message() + advice};
  }

  base::Status adopt(int listen_socket) {
    ZKP_TRY(const auto endpoint, endpoint_of(listen_socket));
    error_code error;
    acceptor_.assign(endpoint.protocol(), listen_socket, error);
    if (!error) return {};
    return base::Error{base::ErrorCode::unavailable,
                       "cannot listen on the given socket: " + error.message()};
  }

  // Releases the socket from Asio before closing it. If other processes hold the socket too,
  // closing the descriptor does not remove it from epoll.
  void close_listener() {
    if (!context_.options.listen_socket) accept_waiting();
    error_code error;
    const int descriptor = acceptor_.release(error);
    if (!error) ::close(descriptor);
  }

  Awaitable<void> accept() {
    while (!context_.stopping) {
      co_await wait_for_room();
      if (context_.stopping) break;
      tcp::socket socket(asio::make_strand(io_));
      const auto [error] = co_await acceptor_.async_accept(socket, kNoThrow);
      if (error) {
        if (context_.stopping) break;
        base::log_warning("cannot accept a connection: {}", error.message());
        accept_timer_.expires_after(kAcceptBackoff);
        co_await accept_timer_.async_wait(kNoThrow);
        continue;
      }
      begin(std::move(socket));
    }
    const std::lock_guard lock(mutex_);
    accepting_ = false;
    all_closed_.notify_all();
  }

  // Accepts the connections in the kernel's queue, which would be reset when the socket is closed.
  void accept_waiting() {
    error_code error;
    acceptor_.non_blocking(true, error);
    while (!error && connection_count_ < context_.options.max_connections) {
      tcp::socket socket(asio::make_strand(io_));
      acceptor_.accept(socket, error);
      if (!error) begin(std::move(socket));
    }
  }

  // This and the counting in remove_connection() share a strand, so no wake-up is missed.
  Awaitable<void> wait_for_room() {
    const HttpServerOptions& options = context_.options;
    while (connection_count_ >= options.max_connections &&
           probe_connection_count_ >= options.probe_connections && !context_.stopping) {
      accept_timer_.expires_at(std::chrono::steady_clock::time_point::max());
      co_await accept_timer_.async_wait(kNoThrow);
    }
  }

  void begin(tcp::socket socket) {
    error_code gone;
    const asio::ip::address client = client_of(socket.remote_endpoint(gone).address());
    std::size_t& own_count = counts_by_client_[client];
    if (own_count >= context_.options.max_connections_per_address) return;
    ++own_count;
    const auto executor = socket.get_executor();
    const bool only_probes = connection_count_ >= context_.options.max_connections;
    auto connection = std::make_shared<Connection>(std::move(socket), context_, only_probes);
    ++(only_probes ? probe_connection_count_ : connection_count_);
    context_.is_crowded = 2 * connection_count_ > context_.options.max_connections;
    {
      const std::lock_guard lock(mutex_);
      connections_.insert(connection);
    }
    asio::co_spawn(
        executor, [connection] { return connection->serve(); },
        [this, connection, client](const std::exception_ptr&) {
          remove_connection(connection, client);
        });
  }

  void remove_connection(const std::shared_ptr<Connection>& connection,
                         const asio::ip::address& client) {
    asio::post(acceptor_.get_executor(), [this, client, only_probes = connection->only_probes()] {
      if (--counts_by_client_[client] == 0) counts_by_client_.erase(client);
      --(only_probes ? probe_connection_count_ : connection_count_);
      context_.is_crowded = 2 * connection_count_ > context_.options.max_connections;
      accept_timer_.cancel();
    });
    const std::lock_guard lock(mutex_);
    connections_.erase(connection);
    all_closed_.notify_all();
  }

  ServerContext context_;
  std::mutex mutex_;  // The mutex protects connections_ and accepting_.
  std::set<std::shared_ptr<Connection>> connections_;
  bool accepting_ = false;
  std::condition_variable all_closed_;
  // Only the acceptor's strand uses these counters.
  std::size_t connection_count_ = 0, probe_connection_count_ = 0;
  std::map<asio::ip::address, std::size_t> counts_by_client_;
  std::string address_;
  // Suspended coroutines use everything above, so io_ comes last and is destroyed first.
  asio::io_context io_;
  tcp::acceptor acceptor_;
  asio::steady_timer accept_timer_;  // The timer wakes accept() when a connection ends.
  std::vector<std::thread> threads_;
};

}  // namespace

base::Result<std::unique_ptr<Server>> Server::start(HttpServerOptions options, Router router,
                                                    base::Random& random) {
  auto server = std::make_unique<AsioServer>(std::move(options), std::move(router), random);
  ZKP_CHECK(server->listen());
  server->run();
  return std::unique_ptr<Server>(std::move(server));
}

base::Result<std::string> address_of(int listen_socket) {
  ZKP_TRY(const auto endpoint, endpoint_of(listen_socket));
  return text_of(endpoint);
}

}  // namespace zkp::io::http
