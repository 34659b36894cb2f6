#include "cli/output/progress_line.h"

#include <algorithm>
#include <cmath>
#include <condition_variable>
#include <cstdio>
#include <utility>

#include <fmt/format.h>

#include "base/os/descriptor.h"
#include "base/os/process.h"
#include "cli/output/answer.h"
#include "cli/output/report.h"
#include "cli/output/voice.h"

namespace zkp::cli {

using std::chrono::steady_clock;

std::optional<std::chrono::seconds> RemainingTime::after(double fraction,
                                                         steady_clock::time_point now) {
  if (fraction < std::exchange(last_, fraction)) first_.reset();
  if (fraction <= 0) return {};
  if (!first_) first_ = {fraction, now};
  const auto [begin, since] = *first_;
  const double done = fraction - begin;
  if (done < 0.01) return {};
  const std::chrono::duration<double> taken = now - since;
  return std::chrono::seconds(std::lround(taken.count() * (1 - fraction) / done));
}

std::string progress_text(std::string_view what, double fraction,
                          std::optional<std::chrono::seconds> left, std::string_view stage) {
  constexpr int kCells = 20;
  const int full = static_cast<int>(std::clamp(fraction, 0.0, 1.0) * kCells);
  std::string text = fmt::format("{}  [{:#<{}}{:-<{}}] {:3.0f}%", what, "", full, "", kCells - full,
                                 fraction * 100);
  if (left) {
    text += "  " + duration_text(static_cast<double>(std::chrono::milliseconds(*left).count()));
    text += " left";
  }
  return fmt::format("{}  {}", text, stage);
}

ProgressLine::ProgressLine(std::string what, std::chrono::milliseconds period)
    : what_(std::move(what)),
      text_(progress_text(what_, 0, {}, "started")),
      repeater_([this, period](const std::stop_token& stop) { repeat(stop, period); }) {}

bool ProgressLine::has_terminal() {
  return !has_report() && base::is_terminal(base::kStandardError);
}

void ProgressLine::end() {
  repeater_ = {};
  if (!shown_.empty()) fmt::print(stderr, "\r\x1b[K");
  shown_.clear();
}

void ProgressLine::show(double fraction, std::string_view stage) {
  const std::scoped_lock lock(mutex_);
  text_ = progress_text(what_, fraction, remaining_.after(fraction, steady_clock::now()), stage);
  if (terminal_) print();
}

void ProgressLine::repeat(const std::stop_token& stop, std::chrono::milliseconds period) {
  std::condition_variable_any stopped;
  std::unique_lock lock(mutex_);
  while (!stopped.wait_for(lock, stop, period, [&] { return stop.stop_requested(); })) print();
}

void ProgressLine::print() {
  if (has_report()) return print_event("progress", text_);
  if (!terminal_) {
    if (snarkjs_voice() != nullptr) return;      // Scripts for snarkjs treat stderr as an error.
    std::fputs((text_ + "\n").c_str(), stderr);  // fmt would throw if the log's disk is full.
    return;
  }
  std::string text = text_;
  // A line that is wider than the terminal would wrap, and could not be overwritten.
  if (const std::size_t columns = base::terminal_columns(base::kStandardError); columns > 0)
    text.resize(std::min(text.size(), columns - 1));
  if (text == shown_) return;
  fmt::print(stderr, "\r\x1b[K{}", text);
  std::fflush(stderr);
  shown_ = std::move(text);
}

std::function<void(double, const char*)> ProgressLine::listener() {
  return [this](double fraction, const char* stage) { show(fraction, stage); };
}

std::function<void(double)> ProgressLine::fractions(const char* stage) {
  return [this, stage](double fraction) { show(fraction, stage); };
}

}  // namespace zkp::cli
