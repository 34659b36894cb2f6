#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/random.h"

namespace zkp::apps {

// A part of a multipart/form-data body. REQUIRES: the content outlives the request.
struct Part {
  std::string name;
  std::string content_type;
  std::string_view content;
};

// The body of an HTTP request. The contents of parts are not copied.
class RequestBody {
 public:
  static RequestBody of_text(std::string text);
  // REQUIRES: names contain no quotes and no line breaks.
  static RequestBody of_parts(const std::vector<Part>& parts, base::Random& random);

  // The type of a multipart body. Empty for of_text().
  [[nodiscard]] const std::string& content_type() const { return content_type_; }
  [[nodiscard]] std::uint64_t size() const { return size_; }

  // Returns the next piece, which is valid until the next call, or an empty one at the end.
  std::string_view next();

 private:
  struct Section {
    std::string text;
    std::string_view content;  // follows the text
  };

  void add(Section section);

  std::string content_type_;
  std::uint64_t size_ = 0;
  std::vector<Section> sections_;
  std::size_t at_ = 0;
  std::size_t sent_ = 0;  // bytes of that section
};

}  // namespace zkp::apps
