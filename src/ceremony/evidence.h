#pragma once

#include "ceremony/record/receipt.h"
#include "prover/tools/audit_report.h"

namespace zkp::ceremony {

// What a user has from elsewhere than the coordinator. The files must be mapped.
struct Evidence {
  struct NamedReceipt {
    std::string name;
    TurnReceipt receipt;
  };
  std::vector<NamedReceipt> receipts = {};
  std::vector<prover::tools::audit::AuditedFile> circuits = {};
  std::vector<prover::tools::audit::AuditedFile> keys = {};  // Contributors have received these.
  std::optional<prover::tools::audit::AuditedFile> ptau = {};
  std::optional<base::Bytes> beacon = {};
  bool trusts_powers = false;  // If true, the powers that phase 2 starts from are not verified.
};

}  // namespace zkp::ceremony
