#include "io/s3/endpoint.h"

#include <cstring>

#include <fmt/format.h>

#include "base/crypto/trusted_cas.h"
#include "base/os/file.h"

namespace zkp::io::s3 {
namespace {

using FailureKind = curl::TransferError::Kind;

std::string cause_of(const curl::TransferError& failure, std::chrono::duration<double> timeout) {
  if (failure.kind == FailureKind::too_long) return "its answer is too long";
  if (failure.kind == FailureKind::timed_out) {
    return fmt::format("it is too slow: no answer, or less than 1 MiB, in {} s", timeout.count());
  }
  if (failure.kind == FailureKind::bad_certificate) {
    return "its certificate is not accepted: it has expired, is for another name, or its CA is "
           "not in --s3-ca";
  }
  if (failure.kind == FailureKind::no_connection && failure.system_error != 0) {
    return fmt::format("no connection: {}", std::strerror(failure.system_error));
  }
  return fmt::format("no whole answer: {}", failure.text);
}

}  // namespace

base::Result<std::shared_ptr<Endpoint>> Endpoint::open(Options options) {
  std::string cas;
  if (options.address.https) {
    ZKP_TRY(const auto file,
            base::MappedFile::open(options.ca_file.empty() ? base::trusted_cas().file
                                                           : options.ca_file));
    cas = base::to_string(file.bytes());
    if (!cas.contains("-----BEGIN")) {
      return base::Error{base::ErrorCode::invalid_argument,
                         "the file with the CAs has no certificate in the format PEM"};
    }
  }
  ZKP_TRY(auto client, curl::Client::open({.cas_pem = std::move(cas)}));
  return std::shared_ptr<Endpoint>(new Endpoint(std::move(options), std::move(client)));
}

base::Result<S3Response> Endpoint::send(const Request& request) {
  curl::Outgoing sent{.method = request.method,
                      .url = address().origin() + request.target,
                      .body = base::as_text(request.body),
                      .max_answer_bytes = options_.max_answer_bytes,
                      .timeout = options_.timeout * request.timeout_factor,
                      .bytes_per_timeout = 1 << 20,
                      .stop = request.stop};
  for (const auto& [name, value] : request.headers) {
    sent.headers.push_back(fmt::format("{}: {}", name, value));
  }
  if (request.sink) sent.sink = [&](long, base::ByteView piece) { return request.sink(piece); };
  ZKP_TRY(curl::Received response, client_->send(sent));
  // A refusal counts even if the server has closed the connection too early.
  if (const auto& failure = response.failure;
      failure && (response.status < 300 || failure->kind != FailureKind::other)) {
    return error(cause_of(*failure, sent.timeout));
  }
  return S3Response{.status = response.status,
                    .body = std::move(response.body),
                    .etag = response.headers["etag"],
                    .region = response.headers["x-amz-bucket-region"],
                    .date = response.date,
                    .content_length = response.content_length};
}

}  // namespace zkp::io::s3
