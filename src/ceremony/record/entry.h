#pragma once

#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include <nlohmann/json.hpp>

#include "base/crypto/ed25519.h"
#include "base/time.h"
#include "ceremony/turns/turns.h"

// One entry of a ceremony's record: a JSON object that the coordinator has signed, and that has the
// hash of the entry before it. So an entry commits the coordinator to the whole record up to it,
// and serves as a receipt.
//
// The hash (SHA-256) and the signature (Ed25519) cover the object without "signature", with sorted
// members and no spaces. So they survive any reformatting. All bytes are in lower-case hexadecimal.
namespace zkp::ceremony {

using turns::Phase;

inline constexpr std::uint64_t kRecordFormat = 1;

struct FileDigest {
  std::string sha256;
  std::uint64_t size_bytes = 0;

  friend bool operator==(const FileDigest&, const FileDigest&) = default;
};

// A file that contributions go to: the key of one circuit, or in phase 1 the powers of tau.
struct Track {
  std::string name;
  FileDigest r1cs;   // It is empty in phase 1.
  FileDigest first;  // The file before the first contribution.
  turns::Start start;
  std::optional<FileDigest> wasm = {};  // The witness program, if the ceremony publishes it.
};

// The first entry. Its hash identifies the ceremony.
struct Beginning {
  std::string title, description, curve;
  Phase phase = Phase::key;
  std::string public_key;
  FileDigest powers;  // It is empty in phase 1.
  std::vector<Track> circuits;
};

// Names the future public value that will be the beacon. A later announcement replaces it.
struct Announcement {
  // Names the first round of drand that is published a little after the end.
  static Announcement of_drand(base::Time ends);

  std::string beacon;
  std::optional<base::Time> ends = {};  // No contribution is accepted from this time on.
  std::optional<std::uint64_t> drand_round = {};
};

struct Contribution {
  std::string circuit;
  std::size_t position = 0;  // The contributions to each circuit are numbered from 1.
  std::string name;
  std::string contributor;              // A hash of the invitation or the login.
  std::string hash;                     // The hash that snarkjs prints.
  std::string delta_g2;                 // If it is not empty, the contribution has an input proof.
  std::optional<FileDigest> file = {};  // The file after it. Records of release 5 lack this.
  bool is_taken_over = false;           // It was made before this record began.
};

// The last entry, unless another one corrects it.
struct Ending {
  std::string beacon;
  std::string drand_signature;              // It is empty for other beacons.
  std::map<std::string, FileDigest> files;  // The results, by their names.
};

struct Entry {
  using Body = std::variant<Beginning, Announcement, Contribution, Ending>;

  // Fails with invalid_argument, or with failed_precondition for a later format. It ignores
  // members that it does not know, and checks no signature.
  static base::Result<Entry> from_json(const nlohmann::json& object);
  // Makes the entry after `last`, which is null for the first one. Fails like from_json().
  static base::Result<Entry> sign(const Body& body, const Entry* last, base::Time time,
                                  const base::ed25519::PrivateKey& key);

  [[nodiscard]] bool is_signed_by(const Beginning& beginning) const;
  // Returns the entry with its signature, and with the members that say most first.
  [[nodiscard]] nlohmann::ordered_json json() const;
  template <class Kind>
  [[nodiscard]] const Kind* as() const {
    return std::get_if<Kind>(&body);
  }

  std::size_t number = 0;  // Entries are numbered from 1.
  base::Time time;
  std::string previous;  // It is empty in the first entry.
  Body body;
  std::string signed_text, signature, hash;
};

// Reads one entry from each line that is not blank. Errors name the line.
base::Result<std::vector<Entry>> parse_entry_lines(std::string_view text);
// Returns the text without its last line, if that is neither ended nor a whole JSON value.
std::string_view without_torn_line(std::string_view text);

}  // namespace zkp::ceremony
