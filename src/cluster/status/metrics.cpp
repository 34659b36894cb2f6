#include "cluster/status/metrics.h"

#include <algorithm>
#include <iterator>

#include <prometheus/text_serializer.h>

namespace zkp::cluster::status {

void Metrics::add(const char* name, const char* help, Type type) {
  families_.push_back({.name = name, .help = help, .type = type, .metric = {}});
}

void Metrics::add_value(double value, Labels labels) {
  prometheus::ClientMetric metric;
  metric.label = std::move(labels);
  metric.gauge.value = metric.counter.value = value;
  families_.back().metric.push_back(std::move(metric));
}

void Metrics::add(Families families) {
  for (prometheus::MetricFamily& family : families) {
    const auto same = std::ranges::find(families_, family.name, &prometheus::MetricFamily::name);
    if (same == families_.end()) {
      families_.push_back(std::move(family));
    } else {
      std::ranges::move(family.metric, std::back_inserter(same->metric));
    }
  }
}

std::string Metrics::text() const { return prometheus::TextSerializer().Serialize(families_); }

}  // namespace zkp::cluster::status
