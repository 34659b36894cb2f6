#include "project/sources.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "base/os/file.h"

namespace zkp::project {
namespace {

namespace fs = std::filesystem;

class HeadReader {
 public:
  explicit HeadReader(std::string_view text) : rest_(text) {}

  [[nodiscard]] std::size_t line() const { return line_; }

  // Skips spaces and comments, and then the word if it follows.
  bool take(std::string_view word) {
    while (!rest_.empty() && skip_filler()) {
    }
    if (!rest_.starts_with(word)) return false;
    skip(word.size());
    return true;
  }
  // Returns the text before the next `end`, and skips both.
  std::string_view take_until(std::string_view end) {
    const std::string_view taken = rest_.substr(0, rest_.find(end));
    skip(taken.size() + end.size());
    return taken;
  }
  void skip_statement() {
    while (!take(";") && !rest_.empty()) skip(1);
  }

 private:
  // circom takes all spaces of Unicode, and has no other use for such bytes outside of comments.
  bool skip_filler() {
    if (const auto byte = static_cast<unsigned char>(rest_[0]); byte <= ' ' || byte >= 0x80) {
      skip(1);
    } else if (rest_.starts_with("//") || rest_.starts_with("/*")) {
      const std::string_view end = rest_[1] == '/' ? "\n" : "*/";
      skip(2);
      take_until(end);
    } else {
      return false;
    }
    return true;
  }
  void skip(std::size_t size) {
    const std::string_view skipped = rest_.substr(0, size);
    line_ += static_cast<std::size_t>(std::ranges::count(skipped, '\n'));
    rest_.remove_prefix(skipped.size());
  }

  std::string_view rest_;
  std::size_t line_ = 1;
};

base::Error missing_include(const std::string& place, const std::string& name,
                            const ProjectCircuit& circuit) {
  base::Error error{
      base::ErrorCode::not_found,
      fmt::format("{}: there is no file {} beside it, in a folder of `include`, or in node_modules",
                  place, name),
      base::Reason::missing_file};
  for (const fs::path& folder : circuit.libraries) {
    if (std::error_code missing; !fs::is_directory(folder, missing))
      error.details.push_back({"", "There is no folder " + folder.string()});
  }
  return error;
}

}  // namespace

std::vector<Include> includes_in(std::string_view source) {
  HeadReader head(source);
  while (head.take("pragma")) head.skip_statement();
  std::vector<Include> includes;
  while (head.take("include") && head.take("\"")) {
    const std::size_t line = head.line();
    includes.push_back({std::string(head.take_until("\"")), line});
    head.take(";");
  }
  return includes;
}

base::Result<CircuitSources> CircuitSources::find(const ProjectCircuit& circuit, Links links) {
  std::error_code error;
  const auto real_path = [&](const fs::path& path) {
    return fs::weakly_canonical(fs::absolute(path, error), error);
  };
  // Returns the path under which circom knows a file, and from which it follows that file's includes.
  const auto as_opened = [&](const fs::path& path) {
    return links == Links::followed ? fs::canonical(path, error) : path.lexically_normal();
  };
  std::vector<fs::path> libraries;
  std::ranges::transform(circuit.libraries, std::back_inserter(libraries), real_path);
  std::vector<bool> is_used(libraries.size());

  CircuitSources sources{.files = {{circuit.source, real_path(circuit.source)}}, .libraries = {}};
  std::vector<fs::path> opened = {sources.files[0].real};
  std::set<fs::path> seen = {sources.files[0].real};
  for (std::size_t next = 0; next < opened.size(); ++next) {
    const fs::path including = sources.files[next].path;
    ZKP_TRY(const std::string text, base::read_file(next == 0 ? including : opened[next]));
    for (const auto& [name, line] : includes_in(text)) {
      fs::path found = as_opened(opened[next].parent_path() / name),
               folder = including.parent_path();
      for (std::size_t i = 0; !fs::is_regular_file(found, error); ++i) {
        if (i == libraries.size()) {
          return missing_include(fmt::format("{}:{}", including.string(), line), name, circuit);
        }
        found = as_opened(libraries[i] / name), folder = circuit.libraries[i];
        is_used[i] = is_used[i] || fs::is_regular_file(found, error);
      }
      if (!seen.insert(real_path(found)).second) continue;
      sources.files.push_back({(folder / name).lexically_normal(), real_path(found)});
      opened.push_back(std::move(found));
    }
  }
  for (std::size_t i = 0; i < libraries.size(); ++i) {
    if (is_used[i]) sources.libraries.push_back(libraries[i]);
  }
  return sources;
}

}  // namespace zkp::project
