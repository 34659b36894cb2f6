#pragma once

#include <chrono>

#include <prometheus/family.h>
#include <prometheus/histogram.h>

namespace zkp::cluster::status {

// A Prometheus histogram of durations from 1 ms to half an hour. Thread-safe.
class Durations {
 public:
  // REQUIRES: the name ends in _seconds.
  Durations(const char* name, const char* help) : family_(name, help, {}) {}

  void observe(std::chrono::duration<double> duration, const prometheus::Labels& labels = {}) {
    family_.Add(labels, kSeconds).Observe(duration.count());
  }
  // Calls the function, and observes how long it takes.
  template <class Call>
  auto measure(const prometheus::Labels& labels, const Call& call) {
    const auto began = std::chrono::steady_clock::now();
    auto result = call();
    observe(std::chrono::steady_clock::now() - began, labels);
    return result;
  }

  [[nodiscard]] std::vector<prometheus::MetricFamily> collect() const { return family_.Collect(); }

 private:
  inline static const prometheus::Histogram::BucketBoundaries kSeconds{
      0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300, 1800};
  prometheus::Family<prometheus::Histogram> family_;
};

// Returns a new histogram for the stages of a task. Each process measures its own stages:
//   stage           process      what is timed
//   waiting         coordinator  from submission, or the end of a backoff, until the claim
//   key, program    worker       fetching or loading the circuit's files
//   witness, proof  worker       calculating the witness and the proof
//   verification    coordinator  verifying the proof
//   storing         coordinator  writing the proof to the database
inline Durations stage_durations() {
  return {"zkp_task_stage_duration_seconds", "Time that tasks spend in each stage"};
}

}  // namespace zkp::cluster::status
