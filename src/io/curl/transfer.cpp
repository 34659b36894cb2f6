#include "io/curl/transfer.h"

#include <algorithm>
#include <cerrno>
#include <cstdlib>

#include <openssl/ssl.h>

#include "base/text/strings.h"

namespace zkp::io::curl {
namespace {

constexpr long kBufferBytes = 256 << 10;  // For bodies that pass through a sink or a copy.

const char* or_null(const std::string& text) { return text.empty() ? nullptr : text.c_str(); }

}  // namespace

Transfer::Transfer(const ConnectOptions& options, const Outgoing& request) : request_(request) {
  ZKP_ASSERT(easy_ != nullptr);
  set(CURLOPT_URL, request.url.c_str());
  set(CURLOPT_PATH_AS_IS, 1L);
  set(CURLOPT_PROTOCOLS_STR, request.url.starts_with("https://") ? "https" : "http,https");
  set(CURLOPT_FOLLOWLOCATION, long{request.follows_redirects});
  set(CURLOPT_MAXREDIRS, 5L);
  if (!options.uses_proxy) set(CURLOPT_PROXY, "");
  set(CURLOPT_NOSIGNAL, 1L);
  set(CURLOPT_QUICK_EXIT, 1L);     // A timeout or a stop must not wait for a name server.
  set(CURLOPT_TCP_KEEPALIVE, 1L);  // Routers drop connections that are idle for minutes.
  set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
  if (request.bytes_per_timeout == 0) {
    set(CURLOPT_TIMEOUT_MS, static_cast<long>(request.timeout.count()));
  }
  set_tls(options);

  for (const std::string& line : request.headers) {
    headers_ = curl_.slist_append(headers_, line.c_str());
  }
  if (!request.expects_continue) headers_ = curl_.slist_append(headers_, "Expect:");
  set(CURLOPT_HTTPHEADER, headers_);
  set_body();
  if (request.method == "HEAD") set(CURLOPT_NOBODY, 1L);
  set(CURLOPT_CUSTOMREQUEST, request.method.c_str());
  set(CURLOPT_WRITEFUNCTION, &Transfer::receive);
  set(CURLOPT_WRITEDATA, this);
  if (request.sink) set(CURLOPT_BUFFERSIZE, kBufferBytes);
}

Transfer::~Transfer() {
  curl_.easy_cleanup(easy_);
  curl_.mime_free(mime_);
  curl_.slist_free_all(headers_);
}

void Transfer::set_tls(const ConnectOptions& options) {
  set(CURLOPT_SSLVERSION, long{CURL_SSLVERSION_TLSv1_2});
  for (const auto file : {CURLOPT_CAINFO, CURLOPT_PROXY_CAINFO})
    set(file, or_null(options.cas.file));
  for (const auto folder : {CURLOPT_CAPATH, CURLOPT_PROXY_CAPATH}) {
    set(folder, or_null(options.cas.folder));
  }
  curl_blob pem{const_cast<char*>(options.cas_pem.data()), options.cas_pem.size(),
                CURL_BLOB_NOCOPY};
  if (pem.len > 0) set(CURLOPT_CAINFO_BLOB, &pem);
  if (!options.caches_cas) set(CURLOPT_CA_CACHE_TIMEOUT, 0L);
  if (options.key_file.empty()) return;
  set(CURLOPT_SSLCERT, options.certificate_file.c_str());
  set(CURLOPT_SSLKEY, options.key_file.c_str());
  set(CURLOPT_KEYPASSWD, "");  // Otherwise OpenSSL may ask for a password on the terminal.
}

void Transfer::set_body() {
  if (request_.copy != nullptr) set(CURLOPT_UPLOAD_BUFFERSIZE, kBufferBytes);
  if (!request_.parts.empty()) {
    ZKP_ASSERT(request_.copy != nullptr);
    mime_ = curl_.mime_init(easy_);
    for (const Part& part : request_.parts) {
      curl_mimepart* const added = curl_.mime_addpart(mime_);
      curl_.mime_name(added, part.name.c_str());
      curl_.mime_type(added, part.content_type.c_str());
      curl_.mime_data_cb(added, std::ssize(part.content), &Transfer::read, &Transfer::seek, nullptr,
                         &readers_.emplace_back(*this, part.content));
    }
    set(CURLOPT_MIMEPOST, mime_);
    return;
  }
  if (request_.method == "GET" || request_.method == "HEAD" || request_.method == "DELETE") return;
  set(CURLOPT_POSTFIELDSIZE_LARGE, curl_off_t{std::ssize(request_.body)});
  if (request_.copy == nullptr) {
    set(CURLOPT_POSTFIELDS, request_.body.empty() ? "" : request_.body.data());
    return;
  }
  set(CURLOPT_POST, 1L);
  set(CURLOPT_READFUNCTION, &Transfer::read);
  set(CURLOPT_SEEKFUNCTION, &Transfer::seek);
  set(CURLOPT_READDATA, &readers_.emplace_back(*this, request_.body));
  set(CURLOPT_SEEKDATA, &readers_.back());
}

std::size_t Transfer::read(char* out, std::size_t /*one*/, std::size_t max, void* reader) {
  auto& [transfer, content, offset] = *static_cast<Reader*>(reader);
  const std::string_view piece = content.substr(offset, max);
  offset += piece.size();
  transfer.callbacks_ = transfer.request_.copy(piece, out);
  return transfer.callbacks_.ok() ? piece.size() : CURL_READFUNC_ABORT;
}

int Transfer::seek(void* reader, curl_off_t offset, int /*from_start*/) {
  static_cast<Reader*>(reader)->offset = static_cast<std::size_t>(offset);
  return CURL_SEEKFUNC_OK;
}

std::size_t Transfer::receive(const char* data, std::size_t /*one*/, std::size_t size, void* self) {
  return static_cast<Transfer*>(self)->take({data, size}) ? size : 0;
}

bool Transfer::take(std::string_view piece) {
  // libcurl knows the certificate only while the connection is open.
  if (request_.on_certificate) {
    const auto* const tls = info<curl_tlssessioninfo*>(CURLINFO_TLS_SSL_PTR);
    if (tls->backend == CURLSSLBACKEND_OPENSSL && tls->internals != nullptr) {
      request_.on_certificate(*SSL_get0_peer_certificate(static_cast<SSL*>(tls->internals)));
    }
  }
  if (const auto status = info<long>(CURLINFO_RESPONSE_CODE); request_.sink && status / 100 == 2) {
    const auto start = std::chrono::steady_clock::now();
    callbacks_ = request_.sink(status, base::as_bytes(piece));
    marked_at_ += std::chrono::steady_clock::now() - start;
    return callbacks_.ok();
  }
  response_.body += piece;
  return response_.body.size() <= request_.max_answer_bytes;
}

void Transfer::note_progress() {
  const auto sent_bytes = info<curl_off_t>(CURLINFO_SIZE_UPLOAD_T);
  const curl_off_t moved_bytes = sent_bytes + info<curl_off_t>(CURLINFO_SIZE_DOWNLOAD_T);
  // After a redirect, the count begins again.
  if (std::abs(moved_bytes - marked_bytes_) >= request_.bytes_per_timeout) {
    marked_bytes_ = moved_bytes;
    marked_at_ = std::chrono::steady_clock::now();
  }
  const auto all_bytes = info<curl_off_t>(CURLINFO_CONTENT_LENGTH_UPLOAD_T);
  if (all_bytes <= 0) return;
  const double sent = static_cast<double>(sent_bytes) / static_cast<double>(all_bytes);
  if (sent <= sent_) return;
  sent_ = sent;
  if (request_.progress) request_.progress(sent);
}

TransferError Transfer::failure_of(CURLcode code) const {
  TransferError failure{.text = curl_.easy_strerror(code),
                        .system_error = static_cast<int>(info<long>(CURLINFO_OS_ERRNO)),
                        .proxy_status = info<long>(CURLINFO_HTTP_CONNECTCODE)};
  if (response_.body.size() > request_.max_answer_bytes) {
    failure.kind = TransferError::Kind::too_long;
  } else if (code == CURLE_COULDNT_RESOLVE_HOST) {
    failure.kind = TransferError::Kind::unknown_host;
  } else if (code == CURLE_COULDNT_CONNECT) {
    failure.kind = TransferError::Kind::no_connection;
  } else if (code == CURLE_OPERATION_TIMEDOUT) {
    failure.kind = TransferError::Kind::timed_out;
    failure.system_error = ETIMEDOUT;
  } else if (code == CURLE_PEER_FAILED_VERIFICATION) {
    failure.kind = TransferError::Kind::bad_certificate;
    // libcurl compares the host names itself, so OpenSSL has no error code for a mismatch.
    const auto why = info<long>(CURLINFO_SSL_VERIFYRESULT);
    failure.verification = why <= X509_V_ERR_UNSPECIFIED ? X509_V_ERR_HOSTNAME_MISMATCH : why;
  }
  return failure;
}

base::Result<Received> Transfer::finish(CURLcode code) {
  ZKP_CHECK(callbacks_);
  if (code != CURLE_OK) response_.failure = failure_of(code);
  response_.status = info<long>(CURLINFO_RESPONSE_CODE);
  for (curl_header* header = nullptr;
       (header = curl_.easy_nextheader(easy_, CURLH_HEADER, -1, header)) != nullptr;) {
    response_.headers.emplace(base::lower_case(header->name), header->value);
  }
  if (const auto date = response_.headers.find("date"); date != response_.headers.end()) {
    const std::int64_t seconds = curl_.getdate(date->second.c_str(), nullptr);
    if (seconds >= 0) response_.date = base::from_unix_ms(seconds * 1000);
  }
  response_.content_length = info<curl_off_t>(CURLINFO_CONTENT_LENGTH_DOWNLOAD_T);
  response_.retry_after =
      std::chrono::seconds(std::max<curl_off_t>(info<curl_off_t>(CURLINFO_RETRY_AFTER), 0));
  return std::move(response_);
}

}  // namespace zkp::io::curl
