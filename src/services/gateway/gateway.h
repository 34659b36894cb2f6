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
#include "network/http/server_certificate.h"
#include "network/store/artifact_store.h"
#include "network/store/store.h"
#include "prover/checker.h"
#include "services/gateway/access/access.h"
#include "services/gateway/cluster/pools.h"
#include "services/gateway/lookup/cluster_view.h"
#include "services/gateway/requests/compatibility.h"
#include "services/gateway/requests/fingerprints.h"
#include "services/input_seal/input_seal.h"
#include "services/status/metrics.h"

namespace zkp::services::gateway {

// Serves the HTTP API (api/openapi.yaml) and the dashboard. All state is in the store, so any
// number of gateways can run.
class Gateway {
 public:
  struct Options {
    std::string listen = "127.0.0.1:8080";  // HOST:PORT, with an IPv6 host in brackets; port 0: any
    std::optional<int> listen_socket;       // replaces `listen`; see network::http::Server
    std::optional<network::http::CertificateFiles> certificate;  // for HTTPS; else HTTP without TLS
    // Load balancers keep connections for up to 600 s.
    std::chrono::milliseconds idle_timeout{620'000};
    // During stop(), idle connections stay open for this time, because a request can be on its way.
    std::chrono::milliseconds idle_grace{0};
    // The gateway's URLs for clients. Not needed for IP addresses and localhost. See
    // network::http::Sites.
    std::vector<std::string> public_urls;
    // Other websites whose pages may use the API with a token, such as https://shop.example.
    std::vector<std::string> cors_origins;
    std::string version;
    Compatibility compatibility = Compatibility::release_2;
    std::size_t max_pending = 10'000;  // pending tasks; further submissions get status 429
    std::uint64_t max_body_bytes = 5 << 20;
    std::uint64_t max_witness_bytes = 513 << 20;  // of a .wtns file: enough for 2^24 wires
    // A larger witness is stored in parts. 0: 1 MiB with object storage, and else 32 MiB, which workers of
    // release 2 can read.
    std::size_t max_small_witness_bytes = 0;
    std::size_t upload_part_bytes = 4 << 20;
    std::chrono::milliseconds sweep{5'000};  // how often uploads that have ended are deleted
    // For all concurrent requests. 0: 384 MiB, or what the largest request needs if that is more.
    std::uint64_t max_memory_bytes = 0;
    std::uint64_t max_circuit_bytes = std::uint64_t{16} << 30;   // of all files of a registration
    std::uint64_t max_project_bytes = std::uint64_t{256} << 30;  // of all files of a project
    std::uint64_t max_project_versions = 20'000;                 // of all circuits of a project
    // After so much processor time, the remaining tasks of a batch get status 429.
    std::chrono::milliseconds max_batch_time{5'000};
    std::filesystem::path upload_folder = "/tmp";  // for the files of a registration
    std::size_t store_threads = 16;                // for a project's quick calls
    // Requests that wait for a task read it at least this often, because notifications can be lost.
    std::chrono::milliseconds reread{2'000};
    std::chrono::milliseconds heartbeat{15'000};  // the interval of comments in idle event streams
    // After this, an event stream ends. Clients connect again, and then their tokens are checked.
    std::chrono::milliseconds longest_stream{300'000};
    std::chrono::milliseconds reuse_ready{1'000};  // how long a response to /ready is used again
    std::chrono::milliseconds reuse_statistics{2'000};  // the same for /api/v1/statistics
    Access::Options access;
    // Other machines can reach the gateway although it needs no API keys. It then warns about that.
    bool is_open = false;
    Pools pools;
    // What else /metrics returns: metrics of this process and of other services in it. May be empty.
    std::function<status::Metrics()> more_metrics;
  };
  // REQUIRES: all of these objects outlive the gateway.
  struct Ports {
    network::store::Store& store;
    network::store::ArtifactStore& artifacts;
    const InputSeal& seal;
    const Fingerprints& fingerprints;
    const ClusterView& cluster;
    const prover::Checker& proofs;
    const base::Clock& clock;
    base::Random& random;
  };

  static base::Result<std::unique_ptr<Gateway>> start(const Options& options, const Ports& ports);
  virtual ~Gateway() = default;  // calls stop()

  // HOST:PORT, with the actual port.
  [[nodiscard]] virtual std::string address() const = 0;
  // Responds to waiting requests, and stops. After this returns, the gateway does not use the
  // objects in Ports.
  virtual void stop() = 0;
};

}  // namespace zkp::services::gateway
