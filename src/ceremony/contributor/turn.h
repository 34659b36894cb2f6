#pragma once

#include "ceremony/contributor/answers.h"
#include "ceremony/contributor/remote.h"
#include "prover/tools/work_file.h"

namespace zkp::ceremony::contributor {

// A contributor's work for one position in one circuit. After an error that may pass, each function
// goes on where it has stopped. The secret is erased as soon as the response is complete.
class TurnWork {
 public:
  struct Context {
    const RemoteCeremony& remote;
    std::vector<std::string> headers;  // They identify the contributor.
    const Beginning& beginning;
    const turns::Turns& turns;
    std::string_view entropy;
    const prover::Job& job;
  };

  // REQUIRES: `context` outlives this object.
  TurnWork(const Context& context, const TurnAnswer::Turn& turn) : context_(context), turn_(turn) {}

  [[nodiscard]] bool is_for(const TurnAnswer::Turn& turn) const {
    return turn.circuit == turn_.circuit && turn.position == turn_.position;
  }
  // Downloads the challenge, and makes the response. Returns the hash of the contribution.
  base::Result<std::string> compute();
  // Sends the response from this offset on, and returns the answer to its last part.
  // REQUIRES: compute() has succeeded.
  base::Result<nlohmann::json> send(std::uint64_t offset);

 private:
  [[nodiscard]] const Track& circuit() const { return context_.beginning.circuits[turn_.circuit]; }
  [[nodiscard]] io::HttpRequest request_for(const char* method, const char* path) const;
  base::Result<base::Bytes> download(turns::ByteRange range) const;
  base::Status begin();

  const Context& context_;
  const TurnAnswer::Turn turn_;
  std::unique_ptr<turns::Contributor> contributor_;
  std::optional<prover::tools::trusted_setup::WorkFile> response_;
  std::size_t done_pieces_ = 0, part_bytes_ = 8 << 20;
  std::uint64_t response_bytes_ = 0;
  std::string hash_;
};

}  // namespace zkp::ceremony::contributor
