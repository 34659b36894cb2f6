#pragma once

#include <curl/curl.h>

#include "base/result.h"

namespace zkp::io::curl {

// clang-format off
#define ZKP_CURL_FUNCTIONS(F)                                                                   \
  F(global_init) F(free) F(getdate) F(slist_append) F(slist_free_all)                           \
  F(url) F(url_set) F(url_get) F(url_cleanup)                                                   \
  F(easy_init) F(easy_setopt) F(easy_getinfo) F(easy_nextheader) F(easy_strerror) F(easy_cleanup) \
  F(mime_init) F(mime_addpart) F(mime_name) F(mime_type) F(mime_data_cb) F(mime_free)           \
  F(multi_init) F(multi_add_handle) F(multi_remove_handle) F(multi_perform) F(multi_poll)       \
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

}  // namespace zkp::io::curl
