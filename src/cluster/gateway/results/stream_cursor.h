#pragma once

#include <string>
#include <string_view>

#include "cluster/store/result_stream.h"

// The text of a cursor in a project's stream. It has a checksum that covers the project, so that a
// damaged cursor, or one of another project, cannot be mistaken for a place. It needs no key: a
// forged cursor shows a project nothing but its own tasks.
namespace zkp::cluster::gateway {

std::string write_stream_cursor(const store::StreamCursor& cursor,
                                const statement::ProjectId& project);
// Fails with invalid_argument for any text that write_stream_cursor() cannot return.
base::Result<store::StreamCursor> parse_stream_cursor(std::string_view text,
                                                      const statement::ProjectId& project);

}  // namespace zkp::cluster::gateway
