#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

// Labels are the texts that a client attaches to a task, in order to find it again.
namespace zkp::cluster::task {

// Maps keys to values. REQUIRES: is_label_key() and is_label_value() hold for each pair.
using Labels = std::map<std::string, std::string>;

// A task with this key is checked like those of a circuit on trial, even if its circuit is not.
inline constexpr const char* kTrialLabel = "zkp.trial";
inline constexpr std::size_t kMaxLabels = 16, kMaxLabelKeyBytes = 63, kMaxLabelValueBytes = 256;

// A key consists of letters, digits and _-./: and a value has no control characters.
bool is_label_key(std::string_view key);
bool is_label_value(std::string_view value);

// Returns each label as KEY=VALUE, sorted by key.
std::vector<std::string> label_lines(const Labels& labels);
// Converts labels to and from their stored form: the label_lines(), separated by line feeds.
std::string labels_to_text(const Labels& labels);
Labels labels_from_text(std::string_view text);

// Returns whether `labels` has each of the `wanted` ones, which are given as KEY=VALUE.
bool has_labels(const Labels& labels, const std::vector<std::string>& wanted);

}  // namespace zkp::cluster::task
