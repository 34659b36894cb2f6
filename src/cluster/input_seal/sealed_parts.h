#pragma once

#include <functional>
#include <optional>

#include "cluster/input_seal/input_seal.h"
#include "cluster/task/parts.h"

// The encryption of inputs that are too large for one message. This is format 3 of input_seal.h.
//
// Each part is a separate HPKE message, so any gateway can encrypt any part, and none keeps a key
// that decrypts it. A part authenticates its task (InputOwner), its number and whether it is the
// last, as in STREAM (Hoang, Reyhanitabar, Rogaway and Vizár, 2015). So nobody can reorder or
// truncate the parts.
//
// Instead of its inputs, the task has only a reference: "zkpseal", the byte 3, and the sizes of the
// inputs and of a part, each as 8 bytes in little-endian order.
namespace zkp::cluster {

base::Bytes write_parts_reference(const task::Parts& parts);
// Returns nullopt if `sealed` is not a valid reference.
std::optional<task::Parts> read_parts_reference(base::ByteView sealed);

// Fetches and decrypts all parts. Fails as `fetch` and InputKeys::open() do, and with data_loss if
// a part has the wrong size.
using FetchPart = std::function<base::Result<base::Bytes>(std::size_t number)>;
base::Result<base::SecretBytes> open_parts(const InputKeys& keys, InputOwner owner,
                                           const task::Parts& parts, const FetchPart& fetch);

}  // namespace zkp::cluster
