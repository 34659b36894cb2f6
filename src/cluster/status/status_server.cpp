#include "cluster/status/status_server.h"

#include <utility>

#include "base/log/log.h"
#include "io/http/blocking_pool.h"
#include "io/http/problem.h"
#include "io/http/server.h"

namespace zkp::cluster::status {
namespace {

namespace http = io::http;
using http::Request;

using Reply = base::Result<http::Response>;

class HttpStatusServer final : public StatusServer {
 public:
  explicit HttpStatusServer(StatusPages pages)
      : pages_(std::move(pages)), pool_(1), disk_pool_(1) {}
  ~HttpStatusServer() override {
    if (server_) server_->stop();
    pool_.join();
    disk_pool_.join();
    server_.reset();
  }

  base::Status listen(const std::string& address, base::Random& random) {
    http::Router router;
    router.add_probe("/health", [this](const Request&) { return health(); });
    router.add_probe("/ready", [this](const Request& request) { return ready(request); });
    router.add_probe("/metrics", [this](const Request&) { return metrics(); });
    ZKP_TRY(server_,
            http::Server::start({.listen = address, .threads = 1}, std::move(router), random));
    return {};
  }
  [[nodiscard]] std::string address() const override { return server_->address(); }

 private:
  http::Awaitable<Reply> health() { co_return http::Response{.body = pages_.health()}; }

  http::Awaitable<Reply> ready(const Request& request) {
    auto body = co_await pool_.run([this] { return pages_.ready(); });
    if (!body.ok()) co_return readiness_.answer(body.error(), request);
    co_return readiness_.answer(http::Response{.body = *std::move(body)}, request);
  }

  // The metrics include the free space of a disk, which may hang.
  http::Awaitable<Reply> metrics() {
    std::string text = co_await disk_pool_.run([this] { return pages_.metrics(); });
    co_return http::Response{.content_type = "text/plain; version=0.0.4; charset=utf-8",
                             .body = std::move(text)};
  }

  const StatusPages pages_;
  ReadinessLog readiness_;
  http::BlockingPool pool_, disk_pool_;
  std::unique_ptr<http::Server> server_;
};

}  // namespace

io::http::Response ReadinessLog::answer(base::Result<io::http::Response> result,
                                        const io::http::Request& request,
                                        const std::string& details) {
  const std::lock_guard lock(mutex_);
  if (result.ok()) {
    if (!std::exchange(reason_, "").empty()) base::log_info("The readiness probe succeeds again");
    return *std::move(result);
  }
  const base::Error& error = result.error();
  const std::string& reason = details.empty() ? error.message : details;
  if (std::exchange(reason_, reason) != reason) {
    if (details.empty() && error.reason == base::Reason::none) {
      base::log_info("Not ready: {}", reason);
    } else {
      base::log_warning("Not ready: {}", reason);
    }
  }
  io::http::Response response = io::http::problem_of(error, request.request_id);
  response.is_logged = true;
  return response;
}

base::Result<std::unique_ptr<StatusServer>> StatusServer::start(const Options& options,
                                                                StatusPages pages,
                                                                base::Random& random) {
  auto server = std::make_unique<HttpStatusServer>(std::move(pages));
  ZKP_CHECK(server->listen(options.listen, random));
  return std::unique_ptr<StatusServer>(std::move(server));
}

}  // namespace zkp::cluster::status
