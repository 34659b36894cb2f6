#include <cstdlib>

#include <fmt/format.h>

#include "cli/output/table.h"
#include "cli/program/program.h"

namespace zkp::apps {

int report_error(const std::string& program, const base::Error& error) {
  std::vector<std::string> lines = base::lines_of(error);
  for (std::string& line : lines) line = printable(line);  // a server may have written it
  fmt::print(stderr, "{}: {}\n", program, fmt::join(lines, "\n"));
  return EXIT_FAILURE;
}

}  // namespace zkp::apps
