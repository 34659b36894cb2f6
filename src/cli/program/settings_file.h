#pragma once

#include <memory>

#include <CLI/CLI.hpp>

namespace zkp::cli {

// Returns the reader of a service's --config. The file has one `name = value` on each line, and a
// value may be in quotes. A `#` begins a comment at the start of a line or after a space. Errors
// give the line's number but never its value, which may be a password. `program` must outlive it.
//
// CLI11's own reader would cut a password at `#`, split a libpq string at its spaces, take an IPv6
// address for the start of a list, and ignore the second of two lines for one setting.
std::shared_ptr<CLI::Config> settings_file_format(const CLI::App& program);

}  // namespace zkp::cli
