#pragma once

#include <variant>

#include "io/http/message.h"
#include "io/http/multipart.h"

namespace zkp::io::http {

// Reads the parts of a request's multipart/form-data body as they arrive. Only the request's
// handler may use it, one call at a time.
class MultipartReader {
 public:
  struct End {};  // The body is complete.
  using Event = std::variant<End, MultipartParser::PartBegin, MultipartParser::Data,
                             MultipartParser::PartEnd>;

  // Returns `invalid_argument` unless the Content-Type is multipart/form-data with a boundary.
  // REQUIRES: `body` outlives the reader.
  static base::Result<MultipartReader> open(const Request& request, BodySource& body);

  // Returns the errors of the body and of the parser. Data is valid until the next call.
  Awaitable<base::Result<Event>> next();
  // Reserves memory for data that the handler keeps, like BodySource::keep().
  base::Status keep(std::size_t bytes) { return body_->keep(bytes); }

 private:
  MultipartReader(MultipartParser parser, BodySource& body)
      : parser_(std::move(parser)), body_(&body) {}

  MultipartParser parser_;
  BodySource* body_;
};

}  // namespace zkp::io::http
