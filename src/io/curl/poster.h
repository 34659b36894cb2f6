#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/result.h"

namespace zkp::io::curl {

// Sends many POST requests at the same time, on one thread, so that a slow server delays no other
// request. It uses no proxy, follows no redirect, and discards the bodies of answers. Thread-safe.
class Poster {
 public:
  struct Post {
    std::string url;
    std::vector<std::string> headers;  // Each has the form "Name: value".
    std::string body;
    std::chrono::milliseconds timeout;
  };
  struct Answer {
    int status = 0;  // It is 0 if there was no answer, and `failure` then says why.
    std::string failure = {};
    std::chrono::seconds retry_after{0};
  };
  // It runs on the poster's thread, and must be fast.
  using OnAnswer = std::function<void(Answer)>;

  // Fails with not_found if libcurl is not installed.
  static base::Result<std::unique_ptr<Poster>> start();
  virtual ~Poster() = default;  // The destructor drops the open requests without their callbacks.

  virtual void send(Post post, OnAnswer on_answer) = 0;
};

}  // namespace zkp::io::curl
