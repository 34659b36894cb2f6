#pragma once

#include <string>

#include "cli/output/answer.h"

// Lists that the network returns in pages.
namespace zkp::apps {

struct PageOptions {
  std::size_t limit = 50;  // the gateway allows up to 200
  std::string cursor;      // `next_cursor` of the previous page; empty for the first one
};
// Declares --limit and --cursor.
void declare_page(CLI::App& command, PageOptions& options);

// Like print_answer(). If there is another page, says on standard error how to get it.
void print_page(const AnswerFormat& format, const Json& page, Describe* describe);

}  // namespace zkp::apps
