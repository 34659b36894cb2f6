#pragma once

#include "ceremony/record/record.h"

namespace zkp::ceremony {

// What somebody has seen of a ceremony: signed entries, and the hashes of contributions. It has no
// secret, and is meant to be published.
struct TurnReceipt {
  // Reads what text() has written, one entry, an answer of the coordinator, a copy of a record, or
  // the hashes that snarkjs has printed. Fails with invalid_argument.
  static base::Result<TurnReceipt> parse(std::string_view text);
  [[nodiscard]] std::string text() const;

  // Adds the entry, unless the receipt has it.
  void add(const Entry& entry);

  std::string url = {};
  std::vector<Entry> entries = {};
  std::vector<std::string> hashes = {};  // These are contributions without an entry.
  // A program writes the hash of its contribution here before it sends that, so that it knows its
  // own entry after a crash. Nothing says that the coordinator has accepted it.
  std::vector<std::string> sent = {};
  bool is_record = false;  // A copy of the record does not say which contributions are the user's.
  // False if only the coordinator says whose contributions these are: in its record, its summary or
  // an answer.
  bool is_of_contributor = true;
};

struct ReceiptCheck {
  std::vector<Fault> faults;
  std::vector<const Contribution*> found;  // They belong to the record.
};
// Checks that the record has all that the receipt says, and the same history before it.
ReceiptCheck compare(const TurnReceipt& receipt, const Record& record);

}  // namespace zkp::ceremony
