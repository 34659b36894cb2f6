#include "cluster/status/process_metrics.h"

#include "io/certificates/x509.h"

namespace zkp::cluster::status {
namespace {

using Type = Metrics::Type;

void add_disk(const std::filesystem::path& folder, Metrics& metrics) {
  std::error_code error;
  const std::filesystem::space_info space = std::filesystem::space(folder, error);
  if (error) return;
  metrics.add("zkp_data_available_bytes", "Free space on the disk of the data folder", Type::Gauge);
  metrics.value(space.available);
  metrics.add("zkp_data_size_bytes", "Size of the disk of the data folder", Type::Gauge);
  metrics.value(space.capacity);
}

}  // namespace

Metrics process_metrics(const Process& process) {
  Metrics metrics;
  metrics.add("zkp_build_info", "Always 1; the label contains the version", Type::Gauge);
  metrics.value(1, {{"version", process.version}});
  add_disk(process.data_folder, metrics);
  metrics.add("zkp_certificate_expiry_timestamp_seconds",
              "When the certificate expires, as a Unix time", Type::Gauge);
  for (const std::filesystem::path& file : process.certificates) {
    const auto expiry = io::certificates::expiry_of(file);
    if (!expiry.ok()) continue;
    metrics.value(static_cast<double>(base::to_unix_ms(*expiry)) / 1000,
                  {{"file", file.filename().string()}});
  }
  return metrics;
}

}  // namespace zkp::cluster::status
