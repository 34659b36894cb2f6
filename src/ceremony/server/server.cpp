#include "ceremony/server/server.h"

#include <condition_variable>
#include <thread>

#include "base/log/log.h"
#include "base/os/folder.h"
#include "ceremony/server/routes.h"
#include "io/curl/url.h"
#include "io/http/server.h"

namespace zkp::ceremony::server {
namespace {

namespace http = io::http;

constexpr const char* kUrlFile = "url";

base::Result<http::HttpServerOptions> http_options_of(const ServerOptions& options,
                                                      Routes& routes) {
  http::HttpServerOptions http{.listen = options.listen};
  if (!options.tls_certificate.empty())
    http.certificate = {options.tls_certificate, options.tls_key};
  std::vector<std::string> origins;
  if (!options.public_url.empty()) {
    const auto url = io::curl::Url::parse(options.public_url);
    if (!url.ok()) return base::Error{url.error().code, "public URL: " + url.error().message};
    origins = {url->origin()};
  }
  ZKP_TRY(http.sites, http::Sites::from_urls(origins, {}, http.certificate.has_value()));
  // A waiting contributor keeps one connection open, and a browser one more.
  http.max_connections = 2 * options.max_waiting + 2 * Downloads::kMaxTotal;
  // Without TLS, the one address is that of a proxy.
  http.max_connections_per_address = http.max_connections / 8 * (http.certificate ? 1 : 6);
  http.max_body_bytes = 4 << 10;
  http.max_memory_bytes = 64 << 20;
  http.min_bytes_per_second = 4 << 10;
  http.write_timeout = std::chrono::seconds(60);
  http.stop_timeout = std::chrono::seconds(1);
  http.admit = [&routes](http::Request& request, const http::Router::Route&)
      -> http::Awaitable<std::optional<http::Response>> { co_return routes.admit(request); };
  return http;
}

// Calls `work` with a growing count, until the result is destroyed.
std::jthread repeated(base::Duration pause, std::function<void(unsigned)> work) {
  return std::jthread([pause, work = std::move(work)](const std::stop_token& stop) {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any never;
    for (unsigned count = 0; !stop.stop_requested(); ++count) {
      work(count);
      never.wait_for(lock, stop, pause, [] { return false; });
    }
  });
}

class RunningServer final : public CeremonyServer {
 public:
  RunningServer(Folder folder, base::FolderLock lock)
      : lock_(std::move(lock)), folder_(std::move(folder)) {}
  ~RunningServer() override {
    ticker_ = {};
    scrubber_ = {};
    if (!http_) return;
    coordinator_->wake_all();
    http_->stop();
    routes_->join();
    coordinator_->save_queue();
  }
  RunningServer(const RunningServer&) = delete;
  RunningServer& operator=(const RunningServer&) = delete;

  base::Status start(const ServerOptions& options, const prover::Job& job) {
    ZKP_TRY(admission_, Admission::open(folder_, {options.is_open, options.login_header,
                                                  options.max_per_address}));
    ZKP_TRY(coordinator_,
            CeremonyCoordinator::open(
                folder_, {options.silence, options.turn_time, options.max_waiting}, job));
    const bool has_tls = !options.tls_certificate.empty();
    routes_.emplace(Routes::Parts{folder_, *coordinator_, *admission_,
                                  folder_.record().beginning().curve,
                                  /*trusts_proxy=*/!has_tls});
    ZKP_TRY(http::HttpServerOptions http, http_options_of(options, *routes_));
    ZKP_TRY(http_, http::Server::start(std::move(http), routes_->router(), job.random));
    url_ = options.public_url.empty() ? (has_tls ? "https://" : "http://") + http_->address()
                                      : options.public_url;
    if (!url_.ends_with('/')) url_ += '/';
    // A full disk must not keep the server from starting.
    const base::Status noted =
        base::write_file(folder_.private_path() / kUrlFile, base::as_bytes(url_));
    if (!noted.ok())
      base::log_warning("`zkp ceremony invite` may need --public-url: {}", noted.error().message);
    ticker_ = repeated(std::chrono::milliseconds(100), [this](unsigned count) { tick(count); });
    scrubber_ = repeated(std::chrono::seconds(1), [this](unsigned count) { scrub(count); });
    return {};
  }

  [[nodiscard]] std::string url() const override { return url_; }

 private:
  void tick(unsigned count) {
    constexpr unsigned kTicksPerSave = 5;
    coordinator_->tick();
    if (count % kTicksPerSave != 0) return;
    coordinator_->end_turns_unless(std::bind_front(&Admission::is_admitted, admission_.get()));
    coordinator_->save_queue();
  }

  void scrub(unsigned count) {
    constexpr unsigned kScrubsPerRecord = 20, kScrubsPerStart = 3600;
    coordinator_->check_keys();
    if (count % kScrubsPerRecord == 0) coordinator_->check_record();
    if (count % kScrubsPerStart == 0) coordinator_->check_starting_files();
  }

  const base::FolderLock lock_;
  Folder folder_;
  std::unique_ptr<Admission> admission_;
  std::unique_ptr<CeremonyCoordinator> coordinator_;
  std::optional<Routes> routes_;
  std::unique_ptr<http::Server> http_;
  std::string url_;
  std::jthread ticker_, scrubber_;
};

}  // namespace

base::Result<std::unique_ptr<CeremonyServer>> CeremonyServer::start(Folder folder,
                                                                    const ServerOptions& options,
                                                                    const prover::Job& job) {
  // queue_of_server() takes this lock for a moment.
  constexpr int kAttempts = 5;
  auto lock = base::FolderLock::take(folder.private_path());
  for (int attempt = 1; !lock.ok() && attempt < kAttempts; ++attempt) {
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
    lock = base::FolderLock::take(folder.private_path());
  }
  if (!lock.ok()) return lock.error();
  auto server = std::make_unique<RunningServer>(std::move(folder), *std::move(lock));
  ZKP_CHECK(server->start(options, job));
  return {std::move(server)};
}

std::string last_url_of(const Folder& folder) {
  const auto url = base::read_file(folder.private_path() / kUrlFile);
  return url.ok() ? *url : "";
}

std::optional<SavedQueue> queue_of_server(const std::filesystem::path& private_folder) {
  if (!base::FolderLock::is_taken(private_folder)) return {};
  return read_saved_queue(private_folder);
}

}  // namespace zkp::ceremony::server
