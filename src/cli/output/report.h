#pragma once

#include <string_view>

#include <nlohmann/json.hpp>

#include "base/bytes.h"
#include "base/result.h"

// What the commands for files print with --json: see docs/guides/errors.md. Standard output gets one
// object when the command ends, and standard error gets one object per line while it runs. All
// functions but has_report() and print_event() are for the thread of the command.
namespace zkp::apps {

// From now on, the process collects a report and prints no text for people. The functions that add to
// the report do nothing before that.
void begin_report();
bool has_report();

// Sets a member of the report.
void report(const char* key, nlohmann::ordered_json value);
// Sets a member of the report's "hashes".
void report_hash(const char* key, base::ByteView hash);
// Adds an entry to the report's "messages", which are what the command would have printed.
void report_message(std::string_view text);
// `warning.pointer` is the file, option or input that the warning is about, and may be empty.
void report_warning(const base::ErrorDetail& warning, base::Reason reason);

// Prints the report, with the error if there is one.
void end_report(const base::Status& status);

// Prints {"type": type, "message": text} as a line of standard error.
void print_event(const char* type, std::string_view text);

nlohmann::ordered_json error_json(const base::Error& error);

}  // namespace zkp::apps
