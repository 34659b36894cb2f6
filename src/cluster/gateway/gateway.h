#pragma once

#include <chrono>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/random.h"
#include "base/time.h"
#include "cluster/gateway/access/access.h"
#include "cluster/gateway/cluster/pools.h"
#include "cluster/gateway/lookup/cluster_view.h"
#include "cluster/gateway/requests/fingerprints.h"
#include "cluster/gateway/webhooks/destinations.h"
#include "cluster/input_seal/input_seal.h"
#include "cluster/proofs/checker.h"
#include "cluster/status/metrics.h"
#include "cluster/store/artifact_store.h"
#include "cluster/store/store.h"
#include "io/http/server_certificate.h"

namespace zkp::cluster::gateway {

// Serves the HTTP API (api/openapi.yaml) and the dashboard. All state is in the store, so any
// number of gateways can run.
class Gateway {
 public:
  struct Options {
    // The address is HOST:PORT, with an IPv6 host in brackets. Port 0 selects any free port.
    std::string listen = "127.0.0.1:8080";
    std::optional<int> listen_socket;  // An open listening socket to use instead of `listen`.
    std::optional<io::http::CertificateFiles> certificate;  // Without it, there is no TLS.
    // Idle connections are closed after this time. It exceeds the 600 s of load balancers.
    std::chrono::milliseconds idle_timeout{620'000};
    // During stop(), idle connections stay open this long, because a request can be on its way.
    std::chrono::milliseconds idle_grace{0};
    // The URLs under which clients reach the gateway (io::http::Sites). IP addresses and
    // localhost need not be listed.
    std::vector<std::string> public_urls;
    // Other websites whose pages may use the API with a token, such as https://shop.example.
    std::vector<std::string> cors_origins;
    std::string version;
    // Beyond this many pending tasks, submissions get status 429.
    std::size_t max_pending = 10'000;
    std::uint64_t max_body_bytes = 5 << 20;
    std::uint64_t max_witness_bytes = 513 << 20;  // A .wtns file of 2^24 wires fits.
    // A witness up to this size is stored with its task, and a larger one in parts. The value 0
    // means 1 MiB with object storage, and otherwise 32 MiB.
    std::size_t max_small_witness_bytes = 0;
    std::size_t upload_part_bytes = 4 << 20;
    std::chrono::milliseconds sweep{5'000};  // Ended uploads are deleted at this interval.
    // The memory for all concurrent requests. The value 0 means 384 MiB, or what the largest
    // request needs if that is more.
    std::uint64_t max_memory_bytes = 0;
    // The limits for one registration's files, and for one project's files and circuit versions.
    std::uint64_t max_circuit_bytes = std::uint64_t{16} << 30;
    std::uint64_t max_project_bytes = std::uint64_t{256} << 30;
    std::uint64_t max_project_versions = 20'000;
    // After this much processor time, the remaining tasks of a batch get status 429.
    std::chrono::milliseconds max_batch_time{5'000};
    std::filesystem::path upload_folder = "/tmp";  // Registrations keep their files here.
    std::size_t store_threads = 16;  // A project may run this many short database calls at a time.
    // Requests that wait for a task read it at least this often, because notifications can be lost.
    std::chrono::milliseconds poll_interval{2'000};
    std::chrono::milliseconds heartbeat{15'000};  // Idle event streams get a comment this often.
    // An event stream ends after this time. The client reconnects, and its token is checked again.
    std::chrono::milliseconds max_stream_time{300'000};
    // The responses to /ready and to /api/v1/statistics are cached for these times.
    std::chrono::milliseconds reuse_ready{1'000};
    std::chrono::milliseconds reuse_statistics{2'000};
    Access::Options access;
    // Whether other machines can reach the gateway without an API key, which causes a warning.
    bool is_open = false;
    Pools pools;  // The groups of workers for which /metrics reports the demand to autoscalers.
    WebhookOptions webhooks = {};
    // This optional callback adds the metrics of the process and of its other services to /metrics.
    std::function<status::Metrics()> more_metrics;
  };
  // REQUIRES: all of these objects outlive the gateway.
  struct Dependencies {
    store::Store& store;
    store::ArtifactStore& artifacts;
    const InputSeal& seal;
    const Fingerprints& fingerprints;
    const ClusterView& cluster;
    const proofs::Checker& checker;
    const base::Clock& clock;  // The network's time (cluster/store/network_clock.h).
    base::Random& random;
  };

  static base::Result<std::unique_ptr<Gateway>> start(const Options& options,
                                                      const Dependencies& deps);
  virtual ~Gateway() = default;  // The destructor calls stop().

  // Returns HOST:PORT, with the port that is actually in use.
  [[nodiscard]] virtual std::string address() const = 0;
  // Responds to waiting requests, and stops. Afterwards the gateway does not use its Dependencies.
  virtual void stop() = 0;
};

}  // namespace zkp::cluster::gateway
