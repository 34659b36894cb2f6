#pragma once

#include <map>
#include <string>

#include "base/bytes.h"
#include "base/result.h"
#include "cluster/consensus/consensus.h"

// Serializes the commands and snapshots that are stored in the Raft log.
namespace zkp::cluster::consensus::raft {

using WorkerRecords = std::map<std::string, WorkerRecord>;

// An entry or snapshot consists of the payload's size (32 bits), the first 64 bits of its SHA-256,
// the payload (a message of cluster.proto), and zeros up to a multiple of 8 bytes for C-Raft.
base::Bytes encode_command(const Command& command);
base::Bytes encode_snapshot(const WorkerRecords& workers);

// These return `data_loss` for damaged bytes, and `failed_precondition` for a newer format.
base::Result<Command> decode_command(base::ByteView bytes);
base::Result<WorkerRecords> decode_snapshot(base::ByteView bytes);

}  // namespace zkp::cluster::consensus::raft
