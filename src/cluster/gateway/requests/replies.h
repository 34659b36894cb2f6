#pragma once

#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "io/http/message.h"

namespace zkp::cluster::gateway {

// Responses and checks that all handlers of the gateway use.

// Writes JSON on one line, and replaces invalid UTF-8.
std::string json_text(const nlohmann::ordered_json& json);
io::http::Response json_reply(int status, const nlohmann::ordered_json& body);

bool has_json_body(const io::http::Request& request);
io::http::Response unsupported_media_type(const io::http::Request& request,
                                          std::string_view wanted = "application/json");

}  // namespace zkp::cluster::gateway
