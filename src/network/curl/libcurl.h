#pragma once

#include <string>

#include <curl/curl.h>

#include "base/result.h"

namespace zkp::network::curl {

// clang-format off
#define ZKP_CURL_FUNCTIONS(F)                                                               \
  F(global_init) F(free) F(getdate) F(slist_append) F(slist_free_all)                       \
  F(url) F(url_set) F(url_get) F(url_cleanup)                                               \
  F(easy_init) F(easy_setopt) F(easy_getinfo) F(easy_header) F(easy_strerror) F(easy_cleanup) \
  F(easy_perform) F(easy_reset)                                                             \
  F(mime_init) F(mime_addpart) F(mime_name) F(mime_type) F(mime_data_cb) F(mime_free)       \
  F(multi_init) F(multi_add_handle) F(multi_remove_handle) F(multi_perform) F(multi_poll)   \
  F(multi_wakeup) F(multi_info_read) F(multi_cleanup)
// clang-format on

// Pointers to the functions of libcurl, named without their prefix. libcurl needs about 30 other
// libraries, so it is loaded on first use, and commands that work on files do not wait for it.
struct Libcurl {
#define ZKP_DECLARE(name) decltype(&::curl_##name) name = nullptr;  // NOLINT(*-macro-parentheses)
  ZKP_CURL_FUNCTIONS(ZKP_DECLARE)
#undef ZKP_DECLARE
};

// Loads libcurl on the first call. Returns `not_found` if it is not installed. It is thread-safe.
const base::Result<Libcurl>& libcurl();

// The base of classes that send requests. It owns the headers, and the derived class the handle.
// REQUIRES: libcurl().ok().
class EasyHandle {
 public:
  EasyHandle(const EasyHandle&) = delete;
  EasyHandle& operator=(const EasyHandle&) = delete;

 protected:
  explicit EasyHandle(CURL* easy = libcurl()->easy_init()) : easy_(easy) {
    ZKP_ASSERT(easy_ != nullptr);
  }
  ~EasyHandle() { curl_.slist_free_all(headers_); }

  template <class Value>
  void set(CURLoption option, Value value) {
    curl_.easy_setopt(easy_, option, value);
  }
  template <class Value>
  [[nodiscard]] Value info(CURLINFO what) const {
    Value value{};
    curl_.easy_getinfo(easy_, what, &value);
    return value;
  }
  void add_header(const std::string& line) {
    headers_ = curl_.slist_append(headers_, line.c_str());
  }

  const Libcurl& curl_ = *libcurl();
  CURL* const easy_;
  curl_slist* headers_ = nullptr;
};

}  // namespace zkp::network::curl
