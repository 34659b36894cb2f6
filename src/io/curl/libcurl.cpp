#include "io/curl/libcurl.h"

#include <dlfcn.h>

#include <fmt/format.h>

namespace zkp::io::curl {
namespace {

base::Result<Libcurl> load_libcurl() {
  void* const library = dlopen("libcurl.so.4", RTLD_LAZY);
  bool is_complete = library != nullptr;
  const auto find = [&]<class Function>(Function& function, const char* name) {
    if (is_complete) function = reinterpret_cast<Function>(dlsym(library, name));
    is_complete = function != nullptr;
  };
  Libcurl curl;
#define ZKP_FIND(name) find(curl.name, "curl_" #name);
  ZKP_CURL_FUNCTIONS(ZKP_FIND)
#undef ZKP_FIND
  if (is_complete && curl.global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK) return curl;
  return base::Error{base::ErrorCode::not_found,
                     fmt::format("this needs libcurl 7.84 or later: {}",
                                 is_complete ? "it does not start" : dlerror())};
}

}  // namespace

const base::Result<Libcurl>& libcurl() {
  static const base::Result<Libcurl> kLoaded = load_libcurl();
  return kLoaded;
}

}  // namespace zkp::io::curl
