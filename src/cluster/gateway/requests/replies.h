#pragma once

#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "io/http/message.h"

// The names, responses and checks that all handlers of the gateway use.
namespace zkp::cluster::gateway {

namespace http = io::http;
using base::Error;
using base::ErrorCode;

// Writes JSON on one line, and replaces invalid UTF-8.
std::string json_text(const nlohmann::ordered_json& json);
http::Response json_reply(int status, const nlohmann::ordered_json& body);

bool has_json_body(const http::Request& request);
http::Response unsupported_media_type(const http::Request& request,
                                      std::string_view wanted = "application/json");

}  // namespace zkp::cluster::gateway
