#pragma once

#include <chrono>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <thread>

namespace zkp::apps {

// The time that is left if the rest takes as long as the work since the first report. None if there is no
// basis for an estimate yet. A smaller fraction than before begins a new estimate.
class RemainingTime {
 public:
  std::optional<std::chrono::seconds> after(double fraction,
                                            std::chrono::steady_clock::time_point now);

 private:
  std::optional<std::pair<double, std::chrono::steady_clock::time_point>> first_;
  double last_ = 0;
};

// "setup  [#####---------------]  25%  12 s left  powers of tau"
std::string progress_text(std::string_view what, double fraction,
                          std::optional<std::chrono::seconds> left, std::string_view stage);

// Shows the progress of a long operation on standard error. A terminal has one line, which is
// overwritten. A log gets a line after each `period`, even if the operation has reported nothing.
class ProgressLine {
 public:
  explicit ProgressLine(std::string what,
                        std::chrono::milliseconds period = std::chrono::seconds(5));
  ~ProgressLine() { end(); }
  ProgressLine(const ProgressLine&) = delete;
  ProgressLine& operator=(const ProgressLine&) = delete;

  static bool has_terminal();
  // Any thread.
  void show(double fraction, std::string_view stage);
  // Clears the line, so that something else can be printed.
  void end();

  // The callback for a long operation.
  [[nodiscard]] std::function<void(double fraction, const char* stage)> listener();
  // The same for an operation with a single stage.
  [[nodiscard]] std::function<void(double fraction)> fractions(const char* stage);

 private:
  void repeat(const std::stop_token& stop, std::chrono::milliseconds period);
  void print();  // REQUIRES: mutex_ is locked

  const std::string what_;
  const bool terminal_ = has_terminal();
  std::mutex mutex_;
  std::string text_;
  std::string shown_;  // on the terminal
  RemainingTime remaining_;
  std::jthread repeater_;
};

}  // namespace zkp::apps
