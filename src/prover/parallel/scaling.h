#pragma once

#include <cstddef>
#include <functional>

namespace zkp::prover::parallel {

// How long a computation takes on any number of cores, from its pieces. Seconds of CPU time.
struct Scaling {
  double work = 0;  // of all pieces
  double span = 0;  // of the longest sequence of pieces that must follow each other

  // Without waiting for memory and locks, the speed-up on this many cores is between these bounds
  // (Graham 1969; Cormen, Leiserson, Rivest, Stein, "Introduction to Algorithms", chapter 26).
  [[nodiscard]] double min_speedup(double cores) const { return work / (work / cores + span); }
  [[nodiscard]] double max_speedup(double cores) const {
    return work < cores * span ? work / span : cores;
  }
};

double thread_seconds();

// Runs the computation on the calling thread only, and measures each piece between the beginnings
// and ends of the tasks in loops.h.
// `clock` returns the CPU time of the calling thread in seconds.
Scaling measure_scaling(const std::function<void()>& computation,
                        double (*clock)() = thread_seconds);

// What loops.h needs of a measurement.
class ScalingMeter {
 public:
  // Null if this thread measures nothing.
  static ScalingMeter* of_this_thread() { return of_this_thread_; }

  // Runs tasks that could run in parallel.
  void run_tasks(std::size_t count, const std::function<void(std::size_t)>& task);

 private:
  friend Scaling measure_scaling(const std::function<void()>& computation, double (*clock)());

  explicit ScalingMeter(double (*clock)()) : clock_(clock) {}

  void begin_piece();
  void end_piece();

  static inline thread_local ScalingMeter* of_this_thread_ = nullptr;
  double (*const clock_)();
  Scaling total_;
  double piece_began_ = 0;
};

}  // namespace zkp::prover::parallel
