#pragma once

#include "ceremony/record/record.h"
#include "prover/tools/audit_report.h"

// The beacon that ends a hosted ceremony: how it is announced, and how it is checked.
namespace zkp::ceremony {

// The number of hashes is fixed, because a choice of it would be a choice between several secrets.
inline constexpr std::uint8_t kBeaconIterationsLog2 =
    prover::tools::trusted_setup::Beacon::kMinIterationsLog2;

// Reads a time of RFC 3339, whose seconds are optional, or a span from now such as 90m, 3h or 14d.
// Fails with invalid_argument, also unless the time is within the next five years.
base::Result<base::Time> parse_end(std::string_view text, base::Time now);

// Fails with failed_precondition in a build that cannot check the beacons of drand.
base::Status require_drand();

// Returns what is wrong if some circuit has had no contribution since the last announcement. No
// contributor could then tell that the beacon was chosen before its value was known.
std::optional<std::string> find_unannounced(const Record& record);

// Returns an ending without files, for the value that the organiser has given. For a round of
// drand, that must be its signature. Fails with invalid_argument.
base::Result<Ending> ending_for(const Record& record, base::ByteView value);

// What a user knows about the beacon from elsewhere than the record.
struct BeaconEvidence {
  std::optional<base::Bytes> value;
  bool has_contributed_later;  // The user has contributed after the last announcement.
};
// Compares the ending of the record with its announcement, and with the evidence.
void check_beacon(const Record& record, const BeaconEvidence& evidence,
                  prover::tools::audit::Report& report);

}  // namespace zkp::ceremony
