#pragma once

#include <string>
#include <utility>
#include <vector>

#include <prometheus/metric_family.h>

namespace zkp::cluster::status {

// A snapshot of metrics for Prometheus. Names end in the base unit (_seconds, _bytes), and the
// names of counters end in _total.
class Metrics {
 public:
  using Type = prometheus::MetricType;
  using Labels = std::vector<prometheus::ClientMetric::Label>;
  using Families = std::vector<prometheus::MetricFamily>;

  // Adds a metric without values.
  void add(const char* name, const char* help, Type type);
  // Adds a value to the last metric.
  template <class Number>
  void value(Number value, Labels labels = {}) {
    add_value(static_cast<double>(value), std::move(labels));
  }
  // Adds metrics that were collected elsewhere. Metrics with the same name are merged.
  void add(Families families);

  [[nodiscard]] const Families& families() const { return families_; }
  // Returns the metrics in Prometheus' text format.
  [[nodiscard]] std::string text() const;

 private:
  void add_value(double value, Labels labels);

  Families families_;
};

}  // namespace zkp::cluster::status
