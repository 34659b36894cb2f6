#pragma once

#include <chrono>
#include <stop_token>
#include <string>
#include <termios.h>

namespace zkp::apps {

// Shows one text after the other on the whole terminal, which has its old content again afterwards.
// REQUIRES: standard input and output are a terminal. There is one object at a time.
class LiveScreen {
 public:
  LiveScreen();
  ~LiveScreen();
  LiveScreen(const LiveScreen&) = delete;
  LiveScreen& operator=(const LiveScreen&) = delete;

  // Replaces the text. What does not fit is cut off.
  void show(const std::string& text) const;
  // Returns after this time, or when a key is pressed. False after q, or after a stop request.
  [[nodiscard]] bool wait(std::chrono::milliseconds time, const std::stop_token& stop) const;

 private:
  termios before_{};
};

}  // namespace zkp::apps
