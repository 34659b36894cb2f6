#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include "base/result.h"

// What commands print on standard output. Messages about the work itself go to standard error.
namespace zkp::apps {

using Json = nlohmann::ordered_json;

struct AnswerFormat {
  bool json = false;
  bool as_release_1 = false;
};
// Declares --json.
void add_answer_format(CLI::App& command, AnswerFormat& format);
// Also declares --compatibility, for a command that always printed JSON in release 1.
void add_api_answer_format(CLI::App& command, AnswerFormat& format);

// The text for people, with lines of at most `width` letters, or of any length (kAnyWidth).
using Describe = std::string(const Json& answer, std::size_t width);

// Prints the answer as JSON for programs, or what `describe` makes of it.
void print_answer(const AnswerFormat& format, const Json& answer, Describe* describe);

// Prints {"error": ...} if the command has --json, and has failed before it had an answer.
void print_error_as_answer(const base::Error& error);

// Members of an object that another program has sent. Null, empty or false if one is missing or has another
// type, or if this is no object.
const Json& member_at(const Json& object, const char* name);
const Json& list_at(const Json& object, const char* name);
std::string text_at(const Json& object, const char* name);
std::optional<double> number_at(const Json& object, const char* name);
bool flag_at(const Json& object, const char* name);
// The result would refer to an object that is gone.
const Json& member_at(Json&& object, const char* name) = delete;
const Json& list_at(Json&& object, const char* name) = delete;

// "80 ms", "2.5 s", "12 min", "3 h", "4 days"
std::string duration_text(double ms);
// A time of RFC 3339 as "2026-11-23 20:21:20", in UTC as well.
std::string time_text(const std::string& rfc3339);
// "1234567" as "1,234,567"
std::string count_text(double count);
// "1.5 GiB"
std::string bytes_text(double bytes);

}  // namespace zkp::apps
