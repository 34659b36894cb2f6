#pragma once

#include "ceremony/record/entry.h"

namespace zkp::ceremony {

// What somebody has seen of a ceremony: signed entries, and the hashes of contributions. It has no
// secret, and is meant to be published.
struct TurnReceipt {
  // Reads what text() has written, one entry, an answer of the coordinator, a copy of a record, or
  // any text with hashes. Fails with invalid_argument, also for a part that it does not understand.
  static base::Result<TurnReceipt> parse(std::string_view text);
  [[nodiscard]] std::string text() const;

  // Adds the entry, unless the receipt has it.
  void add(const Entry& entry);

  std::string url = {};
  std::vector<Entry> entries = {};
  std::vector<std::string> hashes = {};         // These are contributions without an entry.
  std::vector<std::string> other_numbers = {};  // See HashesInText::others.
  // A program writes the hash of its contribution here before it sends that, so that it knows its
  // own entry after a crash. Nothing says that the coordinator has accepted it.
  std::vector<std::string> sent = {};
  // The contributions with these hashes were made elsewhere, with the same invitation. Only the
  // coordinator says that they are the contributor's.
  std::vector<std::string> recalled = {};
  bool is_record = false;  // A copy of the record does not say which contributions are the user's.
  // False if only the coordinator says whose contributions these are: in its record, its summary or
  // an answer.
  bool is_of_contributor = true;
};

}  // namespace zkp::ceremony
