#pragma once

#include "ceremony/record/receipt.h"
#include "ceremony/record/record.h"

// The one judge of receipts. `zkp ceremony verify` calls it, and so does the public page, in
// WebAssembly or through the coordinator.
namespace zkp::ceremony {

// Each entry and each long number of a receipt is confirmed, or is named here.
struct ReceiptVerdict {
  std::vector<Fault> faults;
  std::vector<const Contribution*> found;  // They belong to the record.
  std::vector<std::string> not_checked;  // Each text names a part that is neither right nor wrong.
};

// Checks that the record has all that the receipt says, and the same history before it.
ReceiptVerdict judge(const TurnReceipt& receipt, const Record& record);

// Reads and judges a receipt for the page. The result is a JSON object with the lists "faults",
// "found" and "not_checked" and the boolean "is_of_contributor", or with the text "unreadable".
std::string verdict_json(std::string_view receipt, const Record& record);
// Does the same with the text of a record. If that cannot be read, the object has "no_record".
std::string verdict_json(std::string_view receipt, std::string_view record);

}  // namespace zkp::ceremony
