#include "cluster/gateway/gateway.h"

#include <algorithm>
#include <mutex>

#include <fmt/format.h>

#include "base/log/log.h"
#include "cluster/gateway/access/api_key_handler.h"
#include "cluster/gateway/access/token_handler.h"
#include "cluster/gateway/circuits/circuit_handler.h"
#include "cluster/gateway/circuits/deletion_handler.h"
#include "cluster/gateway/circuits/registration_handler.h"
#include "cluster/gateway/circuits/usage_handler.h"
#include "cluster/gateway/circuits/version_handlers.h"
#include "cluster/gateway/cluster/cluster_handler.h"
#include "cluster/gateway/cluster/history.h"
#include "cluster/gateway/embedded_files.h"
#include "cluster/gateway/old_records.h"
#include "cluster/gateway/requests/lanes.h"
#include "cluster/gateway/requests/operations.h"
#include "cluster/gateway/requests/plain_content.h"
#include "cluster/gateway/requests/replies.h"
#include "cluster/gateway/requests/request_metrics.h"
#include "cluster/gateway/requests/request_parameters.h"
#include "cluster/gateway/requests/witness_upload.h"
#include "cluster/gateway/results/result_handler.h"
#include "cluster/gateway/tasks/batch_handler.h"
#include "cluster/gateway/tasks/proof_handler.h"
#include "cluster/gateway/tasks/task_watch.h"
#include "cluster/gateway/tasks/verify_handler.h"
#include "cluster/gateway/uploads/upload_handler.h"
#include "cluster/gateway/uploads/uploads.h"
#include "cluster/gateway/webhooks/dispatcher.h"
#include "cluster/gateway/webhooks/webhook_handler.h"
#include "cluster/status/status_server.h"
#include "io/http/blocking_pool.h"
#include "io/http/server.h"

namespace zkp::cluster::gateway {
namespace {

using http::Request;
using Reply = base::Result<http::Response>;

// The limit for the bodies of requests that have neither inputs nor proofs.
constexpr std::uint64_t kMaxSettingsBytes = 64 << 10;

http::Response metrics_reply(const status::Metrics& metrics) {
  return {.content_type = "text/plain; version=0.0.4; charset=utf-8", .body = metrics.text()};
}

void add_counts(const store::Counts& counts, status::Metrics& metrics) {
  metrics.add("zkp_tasks", "Tasks in the store, by state", status::Metrics::Type::Gauge);
  metrics.value(counts.pending, {{"status", "pending"}});
  metrics.value(counts.assigned, {{"status", "assigned"}});
  metrics.value(counts.running, {{"status", "running"}});
  metrics.value(counts.completed, {{"status", "completed"}});
  metrics.value(counts.failed, {{"status", "failed"}});
  metrics.value(counts.cancelled, {{"status", "cancelled"}});
}

base::Result<std::uint64_t> memory_for_requests(const Gateway::Options& options) {
  constexpr std::uint64_t kDefaultMib = 384;
  const std::uint64_t largest =
      std::max(options.max_body_bytes * kMemoryPerJsonByte,
               std::min<std::uint64_t>(options.max_witness_bytes, kMaxHeldWitnessBytes) *
                   kMemoryPerWitnessByte);
  // http::Budget gives one request at most 7/8 of the memory.
  const std::uint64_t min_mib = (largest / 7 * 8 >> 20) + 1;
  if (options.max_memory_bytes == 0) return std::max(kDefaultMib, min_mib) << 20;
  if (options.max_memory_bytes / 8 * 7 >= largest) return options.max_memory_bytes;
  return Error{ErrorCode::invalid_argument,
               fmt::format("memory for requests: want at least {} MiB, for the largest body or "
                           "witness",
                           min_mib)};
}

std::size_t max_small_witness_bytes(const Gateway::Options& options,
                                    const Gateway::Dependencies& deps) {
  if (options.max_small_witness_bytes != 0) return options.max_small_witness_bytes;
  return deps.artifacts.is_object_storage() ? 1 << 20 : kMaxHeldWitnessBytes;
}

class HttpGateway final : public Gateway {
 public:
  HttpGateway(const Options& options, const Dependencies& deps)
      : options_(options),
        deps_(deps),
        lanes_({options.store_threads, RegistrationHandler::kMaxUploads,
                deps.artifacts.is_object_storage()}),
        probe_pool_(2),
        access_(options.access, {deps.store.accounts(), deps.fingerprints, deps.clock, lanes_}),
        tokens_(access_.tokens(), deps.clock, deps.random, options.cors_origins),
        keys_(deps.store, deps.fingerprints, deps.clock, deps.random),
        watch_(deps.store),
        stream_watch_(deps.store, options.poll_interval),
        wait_reasons_(deps.store, deps.cluster, deps.clock),
        submissions_({options.max_pending, options.max_project_bytes},
                     {deps.store, deps.checker, deps.seal, deps.clock, deps.random}),
        directory_(deps.store.circuits(), deps.checker),
        retention_(deps.store.clock()),
        uploads_({options.upload_part_bytes, options.max_witness_bytes, options.max_circuit_bytes,
                  options.max_project_bytes},
                 {deps.store, deps.artifacts, deps.checker, deps.seal, deps.fingerprints,
                  deps.clock, deps.random}),
        upload_requests_(
            {uploads_, std::bind_front(&HttpGateway::circuit_of_upload, this), lanes_}),
        witnesses_({options.max_witness_bytes, max_small_witness_bytes(options, deps)},
                   {deps.store.tasks(), deps.checker, directory_, deps.fingerprints, submissions_,
                    uploads_, lanes_}),
        registry_({deps.store, deps.artifacts, deps.checker, deps.clock, submissions_, pins_},
                  {options.max_project_versions, options.max_project_bytes}),
        proofs_({options.max_body_bytes, options.poll_interval, options.heartbeat,
                 options.max_stream_time},
                {deps.store.tasks(), deps.checker, directory_, retention_, deps.fingerprints,
                 deps.clock, submissions_, witnesses_, lanes_, watch_, access_, wait_reasons_,
                 event_streams_}),
        batches_(
            {deps.store, deps.checker, directory_, retention_, deps.fingerprints, submissions_},
            options.max_batch_time),
        batch_wait_({deps.store.tasks(), {directory_, retention_}, lanes_, watch_, access_},
                    options.poll_interval),
        results_(
            {options.heartbeat, options.max_stream_time},
            {deps.store, {directory_, retention_}, lanes_, stream_watch_, access_, event_streams_}),
        webhook_signer_(deps.fingerprints),
        webhook_health_(options_.webhooks.destinations, webhook_signer_, deps.clock),
        webhooks_({deps.store, options_.webhooks.destinations, webhook_signer_, webhook_health_,
                   deps.clock, deps.random}),
        circuits_(directory_, deps.store, deps.checker),
        file_sizes_(deps.artifacts),
        deletions_({deps.store, deps.artifacts, directory_, file_sizes_, pins_, deps.clock}),
        usage_({deps.store.accounts(), directory_, file_sizes_, deps.clock},
               options.max_project_bytes),
        cluster_(
            {options.max_pending, options.version,
             options.certificate ? std::optional(options.certificate->certificate) : std::nullopt,
             !options.pools.empty(), options.is_open},
            {deps.store, deps.cluster, submissions_, webhooks_, deps.clock}),
        statistics_(options.reuse_statistics, deps.store.tasks(), deps.clock),
        registrations_({options.upload_folder, options.max_body_bytes, options.max_circuit_bytes},
                       {access_, directory_, registry_, uploads_, lanes_}) {}

  ~HttpGateway() override { stop(); }

  base::Status listen() {
    http::Router router;
    add_api(router);
    add_results(router);
    add_webhooks(router);
    add_uploads(router);
    add_service(router);
    for (const auto& route : router.routes()) (void)operation_of(route.method, route.pattern);
    ZKP_ASSERT(router.routes().size() == operations().size());
    ZKP_TRY(const std::uint64_t memory_bytes, memory_for_requests(options_));
    ZKP_TRY(auto sites, http::Sites::from_urls(options_.public_urls, options_.cors_origins,
                                               options_.certificate.has_value()));
    http::HttpServerOptions options{
        .listen = options_.listen,
        .listen_socket = options_.listen_socket,
        .certificate = options_.certificate,
        .sites = std::move(sites),
        .max_body_bytes = std::min(options_.max_body_bytes, kMaxSettingsBytes),
        .max_memory_bytes = memory_bytes,
        .idle_timeout = options_.idle_timeout,
        .idle_grace = options_.idle_grace};
    options.admit = [this](http::Request& request, const http::Router::Route& route) {
      return access_.admit(request, operation_of(route.method, route.pattern));
    };
    options.on_exchange = [this](const http::Exchange& exchange) {
      request_metrics_.count(exchange);
    };
    old_records_.emplace(OldRecords::Dependencies{deps_.store, deps_.artifacts, deps_.checker,
                                                  deps_.clock, submissions_},
                         options_.sweep);
    ZKP_TRY(server_, http::Server::start(std::move(options), std::move(router), deps_.random));
    sweeper_.emplace(deps_.store, deps_.artifacts, deps_.clock, options_.sweep);
    if (options_.webhooks.destinations.empty()) {
      if (const auto all = deps_.store.webhooks().list({}); all.ok() && !all->empty())
        base::log_warning("This gateway delivers no webhooks: ZKP_WEBHOOK_DESTINATIONS is empty");
      return {};
    }
    ZKP_TRY(auto poster, io::curl::Poster::start());
    dispatcher_.emplace(options_.webhooks,
                        WebhookDispatcher::Dependencies{deps_.store,
                                                        {directory_, retention_},
                                                        webhook_signer_,
                                                        webhook_health_,
                                                        server_->memory(),
                                                        deps_.clock,
                                                        deps_.random},
                        std::move(poster));
    return {};
  }

  [[nodiscard]] std::string address() const override { return server_->address(); }

  // The order matters. First, waiting requests get their responses. The server is destroyed last,
  // because suspended handlers belong to it, and the pools may still run their calls.
  void stop() override {
    watch_.close();
    stream_watch_.close();
    registrations_.stop();
    if (server_) server_->stop();
    access_.stop();
    lanes_.join();
    probe_pool_.join();
    dispatcher_.reset();
    sweeper_.reset();
    old_records_.reset();
    server_.reset();
  }

 private:
  using Call = std::function<Reply(const Request&)>;

  void add_blocking(http::Router& router, Lane lane, const char* method, const char* pattern,
                    Call call) {
    router.add(method, pattern, [this, lane, call = std::move(call)](const Request& request) {
      return in_lane(lane, call, request);
    });
  }
  http::Awaitable<Reply> in_lane(Lane lane, const Call& call, const Request& request) {
    co_return co_await lanes_.run(lane, request.owner, [&] { return call(request); });
  }

  // Adds a GET whose response warns of other query parameters than these.
  void add_list(http::Router& router, Lane lane, const char* pattern,
                std::vector<std::string> parameters, Call call) {
    add_blocking(
        router, lane, "GET", pattern,
        [parameters = std::move(parameters), call = std::move(call)](const Request& request) {
          return with_query_warnings(call(request), request, parameters);
        });
  }

  // Adds a POST with JSON, which can be compressed. Its handler calls with_json().
  void add_json(http::Router& router, const char* pattern,
                http::Awaitable<Reply> (HttpGateway::*handler)(const Request&, http::BodySource&)) {
    router.add_streamed(
        "POST", pattern, options_.max_body_bytes,
        [this, handler](const Request& request, http::BodySource& body) -> http::Awaitable<Reply> {
          if (!has_json_body(request)) co_return unsupported_media_type(request);
          co_return co_await (this->*handler)(request, body);
        });
  }
  // Reads the body, and gives its text to `call` in the heavy lane. The text is wiped afterwards.
  template <class T>
  http::Awaitable<base::Result<T>> with_json(
      const Request& request, http::BodySource& body,
      std::function<base::Result<T>(std::string_view)> call) {
    const std::size_t max_bytes = caller_of(request).max_bytes(options_.max_body_bytes);
    auto whole = co_await http::read_buffered_body(body, max_bytes);
    if (!whole.ok()) co_return whole.error();
    co_return co_await lanes_.run(Lane::heavy, request.owner, [&]() -> base::Result<T> {
      ZKP_CHECK(unpack_in_memory(*whole, {files::Kind::json, max_bytes}, body));
      return call(base::as_text(whole->reveal()));
    });
  }

  http::Awaitable<Reply> verify(const Request& request, http::BodySource& body) {
    return with_json<http::Response>(request, body, [this, &request](std::string_view json) {
      return verify_proof(request, json, directory_, deps_.checker);
    });
  }
  http::Awaitable<Reply> submit_batch(const Request& request, http::BodySource& body) {
    const auto wait = wait_of(request);
    if (!wait.ok()) co_return wait.error();
    auto batch = co_await with_json<BatchReply>(
        request, body, [&](std::string_view json) { return batches_.accept(request, json, body); });
    if (!batch.ok()) co_return batch.error();
    if (!request.query_value("wait")) co_return batch->finish();
    body.keep_at_most(batch->memory_bytes());
    const auto ids = batch->accepted_ids();
    auto reply = co_await batch_wait_.wait(
        caller_of(request), ids, *wait, std::bind_front(&BatchReply::finish_after_wait, &*batch));
    // The tasks are stored, so the client must learn their ids even if the wait has failed.
    if (!reply.ok()) reply = batch->finish_after_wait({});
    co_return reply;
  }
  http::Awaitable<Reply> wait_for_batch(const Request& request, http::BodySource& body) {
    const auto wait = wait_of(request);
    if (!wait.ok()) co_return wait.error();
    const auto ids =
        co_await with_json<std::vector<task::TaskId>>(request, body, BatchWait::parse_ids);
    if (!ids.ok()) co_return ids.error();
    body.keep_at_most(ids->size() * BatchWait::kMemoryPerTask);
    co_return co_await batch_wait_.serve(caller_of(request), *ids, *wait);
  }

  void add_api(http::Router& router) {
    const auto proofs = [this](auto member) {
      return [this, member](const Request& request) { return (proofs_.*member)(request); };
    };
    const auto circuits = [this](auto member) {
      return [this, member](const Request& request) { return (circuits_.*member)(request); };
    };
    router.add_streamed("POST", "/api/v1/proof",
                        options_.max_body_bytes + options_.max_witness_bytes,
                        [this](const Request& request, http::BodySource& body) {
                          return proofs_.accept(request, body);
                        });
    router.add_streamed("PUT", "/api/v1/circuits/{type}", options_.max_circuit_bytes,
                        [this](const Request& request, http::BodySource& body) {
                          return registrations_.put(request, body);
                        });
    add_list(router, Lane::heavy, "/api/v1/proof",
             {"status", "circuit_type", "label", "worker_id", "created_after", "created_before",
              "id_suffix", "limit", "cursor"},
             proofs(&ProofHandler::list));
    router.add("GET", "/api/v1/proof/{id}", proofs(&ProofHandler::get));
    add_blocking(router, Lane::quick, "DELETE", "/api/v1/proof/{id}",
                 proofs(&ProofHandler::cancel));
    add_blocking(router, Lane::quick, "GET", "/api/v1/proof/{id}/calldata",
                 proofs(&ProofHandler::calldata));
    router.add("GET", "/api/v1/proof/{id}/events", proofs(&ProofHandler::events));
    add_json(router, "/api/v1/proofs", &HttpGateway::submit_batch);
    add_json(router, "/api/v1/verify", &HttpGateway::verify);

    add_blocking(router, Lane::quick, "PUT", "/api/v1/circuits/{type}/current",
                 [this](const Request& request) {
                   return change_current_version(request, directory_, deps_.store,
                                                 deps_.clock.now());
                 });
    add_blocking(router, Lane::heavy, "DELETE", "/api/v1/circuits/{type}",
                 [this](const Request& request) { return deletions_.remove(request); });
    for (const char* method : {"PUT", "DELETE"}) {
      add_blocking(router, Lane::heavy, method, "/api/v1/circuits/{type}/revocation",
                   [this](const Request& request) {
                     return change_revocation(request, directory_, deps_.store, deps_.clock.now());
                   });
    }
    add_list(router, Lane::heavy, "/api/v1/usage",
             {"from", "to", "by", "project", "limit", "cursor"},
             [this](const Request& request) { return usage_.get(request); });
    add_list(router, Lane::heavy, "/api/v1/circuits", {"limit", "cursor"},
             circuits(&CircuitHandler::list));
    for (const std::string name : {"/api/v1/circuits/{type}", "/api/v1/circuits/{type}/{sizes}"}) {
      add_blocking(router, Lane::heavy, "GET", name.c_str(), circuits(&CircuitHandler::get));
      add_blocking(router, Lane::quick, "GET", (name + "/verification_key.json").c_str(),
                   circuits(&CircuitHandler::verification_key));
      add_blocking(router, Lane::heavy, "GET", (name + "/verifier.sol").c_str(),
                   circuits(&CircuitHandler::solidity_verifier));
    }
    add_blocking(router, Lane::quick, "GET", "/api/v1/keys/{digest}/verification_key.json",
                 circuits(&CircuitHandler::verification_key_of_digest));
    add_blocking(router, Lane::heavy, "GET", "/api/v1/keys/{digest}/verifier.sol",
                 circuits(&CircuitHandler::solidity_verifier_of_digest));
    add_list(router, Lane::heavy, "/api/v1/api-keys", {},
             [this](const Request& request) { return keys_.list(request); });
    add_blocking(router, Lane::heavy, "POST", "/api/v1/api-keys",
                 [this](const Request& request) { return keys_.create(request); });
    add_blocking(router, Lane::quick, "DELETE", "/api/v1/api-keys/{key_id}",
                 [this](const Request& request) { return keys_.revoke(request); });
    add_list(
        router, Lane::heavy, "/api/v1/audit-log", {"limit", "cursor"},
        [this](const Request& request) { return show_audit_log(request, deps_.store.accounts()); });
    router.add("GET", "/api/v1/cluster", [this](const Request& request) -> http::Awaitable<Reply> {
      const auto arrived = std::chrono::steady_clock::now();
      co_return co_await lanes_.run(Lane::cluster, request.owner,
                                    [&] { return cluster_.get(request, arrived); });
    });
    add_blocking(router, Lane::statistics, "GET", "/api/v1/statistics",
                 [this](const Request& request) { return statistics_.get(request); });
    add_blocking(router, Lane::quick, "POST", "/api/v1/tokens",
                 [this](const Request& request) { return tokens_.issue(request); });
    router.add("GET", "/api/v1/session", [](const Request& request) -> http::Awaitable<Reply> {
      co_return TokenHandler::show_session(request);
    });
    router.add("POST", "/api/v1/session", [this](const Request& request) -> http::Awaitable<Reply> {
      co_return tokens_.log_in(request);
    });
    add_blocking(router, Lane::quick, "DELETE", "/api/v1/session", [this](const Request& request) {
      return TokenHandler::log_out(request, deps_.store.accounts());
    });
  }

  void add_results(http::Router& router) {
    add_json(router, "/api/v1/proofs/wait", &HttpGateway::wait_for_batch);
    router.add("GET", "/api/v1/results", std::bind_front(&ResultHandler::page, &results_));
    router.add("GET", "/api/v1/results/events", std::bind_front(&ResultHandler::events, &results_));
  }

  void add_webhooks(http::Router& router) {
    const auto add = [&](const char* method, const std::string& rest, auto member) {
      add_blocking(router, Lane::heavy, method, ("/api/v1/webhooks" + rest).c_str(),
                   std::bind_front(member, &webhooks_));
    };
    add_list(router, Lane::heavy, "/api/v1/webhooks", {},
             std::bind_front(&WebhookHandler::list, &webhooks_));
    add("POST", "", &WebhookHandler::create);
    add("GET", "/{webhook_id}", &WebhookHandler::get);
    add("DELETE", "/{webhook_id}", &WebhookHandler::remove);
    add("POST", "/{webhook_id}/secret", &WebhookHandler::rotate_secret);
    add("POST", "/{webhook_id}/resume", &WebhookHandler::resume);
  }

  void add_uploads(http::Router& router) {
    const auto call = [this](auto member) { return std::bind_front(member, &upload_requests_); };
    add_blocking(router, Lane::transfer, "POST", "/api/v1/uploads", call(&UploadHandler::begin));
    add_list(router, Lane::heavy, "/api/v1/uploads", {}, call(&UploadHandler::list));
    add_blocking(router, Lane::quick, "GET", "/api/v1/uploads/{id}", call(&UploadHandler::get));
    add_blocking(router, Lane::transfer, "DELETE", "/api/v1/uploads/{id}",
                 call(&UploadHandler::remove));
    router.add_streamed("PUT", "/api/v1/uploads/{id}/parts/{number}", options_.upload_part_bytes,
                        call(&UploadHandler::put_part));
  }
  base::Result<store::Circuit> circuit_of_upload(const Request& request, const std::string& name,
                                                 statement::InputKind kind) const {
    return find_for_witness(name, kind,
                            known_circuits(deps_.checker, directory_, caller_of(request)));
  }

  void add_service(http::Router& router) {
    router.add("GET", "/", [this](const Request& request) { return root(request); });
    router.add("GET", "/assets/{file}", &HttpGateway::asset);
    router.add("GET", "/docs", [](const Request&) -> http::Awaitable<Reply> {
      co_return http::Response{.status = 308,
                               .content_type = "text/plain; charset=utf-8",
                               .headers = {{"Location", "/docs/"}},
                               .body = "The documentation is at /docs/\n"};
    });
    router.add("GET", "/docs/", &HttpGateway::page);
    router.add("GET", "/docs/{page}", &HttpGateway::page);
    router.add_probe("/health", [this](const Request&) { return health(); });
    // Probes have their own threads, so that they do not wait for the calls of clients.
    router.add_probe("/ready", [this](const Request& request) -> http::Awaitable<Reply> {
      co_return co_await probe_pool_.run([&] { return ready(request); });
    });
    router.add_probe("/metrics", [this](const Request& request) -> http::Awaitable<Reply> {
      if (sees_all_metrics(request))
        co_return co_await probe_pool_.run([&] { return all_metrics(); });
      co_return co_await lanes_.run(Lane::heavy, request.owner,
                                    [&] { return metrics_of(project_of(request)); });
    });
  }

  http::Awaitable<Reply> health() {
    co_return json_reply(
        200,
        {{"status", "healthy"}, {"service", "zkp-api-gateway"}, {"version", options_.version}});
  }

  // /ready needs no API key, so its result is cached, and many requests cost no more than one.
  Reply ready(const Request& request) {
    const std::lock_guard lock(ready_mutex_);
    const auto now = std::chrono::steady_clock::now();
    if (!ready_ || now >= ready_until_) {
      ready_ = check_ready();
      ready_until_ = now + options_.reuse_ready;
    }
    return readiness_.answer(*ready_, request, unready_details_);
  }
  // Checks the database and the leader. Details that only the log may show go to unready_details_.
  Reply check_ready() {
    unready_details_.clear();
    const auto unavailable = [this](const std::string& problem, const std::string& details,
                                    const char* advice) {
      unready_details_ = fmt::format("{}: {}", problem, details);
      return Error{ErrorCode::unavailable, fmt::format("{}. {}", problem, advice)};
    };
    const base::Status store = deps_.store.check();
    if (!store.ok()) {
      return unavailable("the database cannot be used", store.error().message,
                         "Check that it and its synchronous standby run, that the gateway can "
                         "reach it, and that its disk is not full. "
                         "The gateway's log has the details")
          .with(base::Reason::database_failed);
    }
    const ClusterState state = deps_.cluster.cluster();
    if (!state.leader) {
      return Error{ErrorCode::unavailable,
                   "no coordinator leads at present. More than half of them must run and reach "
                   "each other. `zkp cluster status` shows them"};
    }
    if (state.leader->problem) {
      return unavailable("the leader is not able to act",
                         state.leader->id + ": " + *state.leader->problem,
                         "Most often it cannot reach the database. Its log says what it lacks");
    }
    return json_reply(
        200, {{"status", "ready"}, {"store", "reachable"}, {"leader_id", state.leader->id}});
  }

  // Adds no values after an error, so that autoscalers do not mistake the pools for idle.
  void add_pools(status::Metrics& metrics) const {
    if (options_.pools.empty()) return;
    const auto backlog = deps_.store.tasks().backlog();
    if (backlog.ok()) options_.pools.add_metrics(*backlog, metrics);
  }

  Reply all_metrics() {
    status::Metrics metrics = request_metrics_.metrics();
    metrics.add("zkp_gateway_open", "1 if other machines can use this gateway without an API key",
                status::Metrics::Type::Gauge);
    metrics.value(options_.is_open ? 1 : 0);
    // If the store does not answer, the remaining metrics are still returned.
    if (const auto counts = deps_.store.tasks().counts(); counts.ok()) {
      add_counts(*counts, metrics);
      (void)usage_.add_metrics(std::nullopt, metrics);
      (void)webhooks_.add_metrics(std::nullopt, metrics);
      add_pools(metrics);
    }
    if (options_.more_metrics) metrics.add(options_.more_metrics().families());
    return metrics_reply(metrics);
  }

  Reply metrics_of(const statement::ProjectId& project) {
    status::Metrics metrics;
    ZKP_CHECK(usage_.add_metrics(project, metrics));
    ZKP_CHECK(webhooks_.add_metrics(project, metrics));
    return metrics_reply(metrics);
  }

  http::Awaitable<Reply> root(const Request& request) {
    const bool browser = request.header("Accept").value_or("").contains("text/html");
    if (browser) {
      auto page =
          embedded_file(dashboard_files(), "index.html", request, http::Scripts::javascript);
      page->headers.emplace_back("Vary", "Accept");
      co_return page;
    }
    co_return json_reply(200, {{"service", "zkp-api-gateway"}, {"version", options_.version}});
  }

  static http::Awaitable<Reply> asset(const Request& request) {
    co_return embedded_file(dashboard_files(), request.parameter("file"), request,
                            http::Scripts::javascript);
  }

  static http::Awaitable<Reply> page(const Request& request) {
    const auto page = request.parameters.find("page");
    co_return embedded_file(documentation_files(),
                            page == request.parameters.end() ? "index.html" : page->second, request,
                            http::Scripts::with_webassembly);
  }

  const Options options_;
  const Dependencies deps_;
  RequestMetrics request_metrics_;
  LanePool lanes_;
  http::BlockingPool probe_pool_;
  std::mutex ready_mutex_;
  std::optional<Reply> ready_;
  std::string unready_details_;  // The details of ready_, for the log only.
  status::ReadinessLog readiness_;
  std::chrono::steady_clock::time_point ready_until_;
  Access access_;
  TokenHandler tokens_;
  ApiKeyHandler keys_;
  TaskWatch watch_;
  StreamWatch stream_watch_;
  EventStreams event_streams_;
  WaitReasons wait_reasons_;
  Submissions submissions_;
  CircuitDirectory directory_;
  Retention retention_;
  std::optional<OldRecords> old_records_;
  Uploads uploads_;
  UploadHandler upload_requests_;
  WitnessSubmissions witnesses_;
  std::optional<Sweeper> sweeper_;
  FilePins pins_;
  Registry registry_;
  ProofHandler proofs_;
  BatchHandler batches_;
  BatchWait batch_wait_;
  ResultHandler results_;
  WebhookSigner webhook_signer_;
  WebhookHealth webhook_health_;
  WebhookHandler webhooks_;
  std::optional<WebhookDispatcher> dispatcher_;
  CircuitHandler circuits_;
  FileSizes file_sizes_;
  DeletionHandler deletions_;
  UsageHandler usage_;
  ClusterHandler cluster_;
  Statistics statistics_;
  RegistrationHandler registrations_;
  std::unique_ptr<http::Server> server_;
};

}  // namespace

base::Result<std::unique_ptr<Gateway>> Gateway::start(const Options& options,
                                                      const Dependencies& deps) {
  auto gateway = std::make_unique<HttpGateway>(options, deps);
  const auto restored_at = deps.store.restored_at();
  if (const auto problem =
          find_restore(restored_at.ok() ? *restored_at : std::nullopt, deps.clock.now())) {
    base::log_warning("{} {}", problem->message, problem->advice);
  }
  if (options.is_open) base::log_warning("{} {}", open_gateway().message, open_gateway().advice);
  ZKP_CHECK(gateway->listen());
  return std::unique_ptr<Gateway>(std::move(gateway));
}

}  // namespace zkp::cluster::gateway
