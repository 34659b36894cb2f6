#include "apps/zkp/bench.h"

#include <fstream>
#include <malloc.h>

#include <fmt/format.h>
#include <sys/prctl.h>

#include "cli/output/table.h"

namespace zkp::apps {
namespace {

std::string cpu_name() {
  std::ifstream info("/proc/cpuinfo");
  for (std::string line; std::getline(info, line);) {
    if (line.starts_with("model name")) return line.substr(line.find(':') + 2);
  }
  return "unknown";
}

}  // namespace

double peak_memory_mb() {
  std::ifstream status("/proc/self/status");
  for (std::string line; std::getline(status, line);) {
    if (line.starts_with("VmHWM:")) return std::stod(line.substr(6)) / 1024;
  }
  return 0;
}

void forget_peak_memory() {
  malloc_trim(0);
  // While core dumps are forbidden, only root can write to this file.
  const int was_dumpable = prctl(PR_GET_DUMPABLE);
  prctl(PR_SET_DUMPABLE, 1);
  std::ofstream("/proc/self/clear_refs") << "5";
  if (was_dumpable != 1) prctl(PR_SET_DUMPABLE, 0);
}

double median(const std::vector<double>& sorted) { return sorted[sorted.size() / 2]; }

double spread(const std::vector<double>& sorted) {
  return (sorted.back() - sorted.front()) / median(sorted);
}

Json heading(const char* what, const BenchOptions& options, const Environment& environment) {
  return {{"bench", what},
          {"cpu", cpu_name()},
          {"kernels", environment.kernels.name},
          {"threads", options.threads},
          {"runs", options.runs}};
}

std::string describe_report(const Json& report, std::size_t width) {
  Table table;
  for (const auto& [name, value] : report.items()) {
    table.add_value(name, value.is_number_float() ? fmt::format("{:.4g}", value.get<double>())
                          : value.is_string()     ? value.get<std::string>()
                                                  : value.dump());
  }
  return table.text(width);
}

}  // namespace zkp::apps
