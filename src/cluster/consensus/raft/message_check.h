#pragma once

#include <cstddef>

#include "base/bytes.h"
#include "base/result.h"

namespace zkp::cluster::consensus::raft {

// Buffers what another coordinator sends until it is a complete and well-formed message of C-Raft.
// C-Raft 0.22.1 itself trusts the sizes in messages, and reads beyond the end of short ones.
class MessageCheck {
 public:
  // Takes the next bytes, and returns the messages that are complete now.
  base::Result<base::Bytes> take(base::ByteView bytes);

 private:
  base::Bytes incomplete_;
  std::size_t needed_bytes_ = 0;  // Nothing is complete before incomplete_ has this size.
};

}  // namespace zkp::cluster::consensus::raft
