#pragma once

#include <cstdio>
#include <string>
#include <string_view>
#include <vector>

#include "base/reason.h"

// The commands for files have two voices. Under the name `snarkjs`, the program prints the lines that
// scripts read from snarkjs' log, which is on standard output. Otherwise it has its own words.
// With --json, those go into the report of report.h instead of their streams.
namespace zkp::apps {

// Where snarkjs' voice puts its warnings and its error.
struct SnarkjsStreams {
  std::FILE* warnings = stdout;
  std::FILE* error = stdout;
};

// Changes the voice of the process. REQUIRES: no other thread prints yet.
void speak_as_snarkjs(const SnarkjsStreams& streams);
// Null in zkp's own voice.
const SnarkjsStreams* snarkjs_voice();

enum class EntryLevel { info, warn, error };

// An entry of snarkjs' log, with its line feed. Like snarkjs, it has colours even in a pipe.
std::string snarkjs_entry(EntryLevel level, std::string_view text);

using Entries = std::vector<std::string>;

// Each function prints its entries in one voice or in both. An entry may have several lines.
void say(std::FILE* stream, const Entries& entries);
void say_as_zkp(std::FILE* stream, const Entries& entries);
void say_as_snarkjs(std::FILE* stream, const Entries& entries, EntryLevel level = EntryLevel::info);

// A warning: `own_prefix` and the text on standard error, or an entry of snarkjs' log.
void say_warning(std::string_view own_prefix, std::string_view text,
                 base::Reason reason = base::Reason::none);

// A line of circom's log().
void say_log(std::string_view line);

}  // namespace zkp::apps
