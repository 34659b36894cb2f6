#include "io/http/embedded_file.h"

#include <algorithm>

#include "base/crypto/sha256.h"

namespace zkp::io::http {
namespace {

const char* content_type_of(std::string_view name) {
  if (name.ends_with(".js")) return "text/javascript; charset=utf-8";
  if (name.ends_with(".css")) return "text/css; charset=utf-8";
  if (name.ends_with(".html")) return "text/html; charset=utf-8";
  if (name.ends_with(".json")) return "application/json";
  if (name.ends_with(".png")) return "image/png";
  if (name.ends_with(".svg")) return "image/svg+xml";
  if (name.ends_with(".wasm")) return "application/wasm";
  if (name.ends_with(".zkey")) return "application/octet-stream";
  return "text/plain; charset=utf-8";
}

Awaitable<void> write_all(StreamWriter& out, std::string_view content) {
  co_await out.write(content);
}

}  // namespace

base::Result<Response> embedded_file(std::span<const EmbeddedFile> files, std::string_view name,
                                     const Request& request, Scripts scripts) {
  const auto file = std::ranges::find(files, name, &EmbeddedFile::name);
  if (file == files.end()) {
    return base::Error{base::ErrorCode::not_found, "there is no such file"};
  }
  // Browsers cache the file, but always revalidate it, so an upgrade renews all files of a page.
  const std::string tag =
      '"' + base::digest_name(base::sha256(base::as_bytes(file->content))) + '"';
  Response response{.content_type = content_type_of(name)};
  // A proxy that compresses the file writes W/ before the tag.
  if (request.header("If-None-Match").value_or("").contains(tag)) {
    response.status = 304;
  } else {
    // The file is not copied, so a client that reads slowly costs no memory.
    response.stream_bytes = file->content.size();
    response.stream = [content = file->content](StreamWriter& out) {
      return write_all(out, content);
    };
  }
  const std::string sources =
      scripts == Scripts::with_webassembly ? "'self' 'wasm-unsafe-eval'" : "'self'";
  response.headers = {
      {"Cache-Control", "no-cache"},
      {"ETag", tag},
      {"Content-Security-Policy", "default-src 'none'; script-src " + sources +
                                      "; style-src 'self'; "
                                      "connect-src 'self'; img-src 'self' data:; base-uri 'none'; "
                                      "form-action 'none'; frame-ancestors 'none'"},
      {"Referrer-Policy", "no-referrer"}};
  return response;
}

}  // namespace zkp::io::http
