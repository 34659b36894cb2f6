#pragma once

#include <cstdint>
#include <list>
#include <optional>

#include "cluster/consensus/raft/c_raft.h"
#include "cluster/consensus/raft/data_folder.h"
#include "cluster/consensus/raft/node.h"
#include "cluster/consensus/raft/options.h"
#include "cluster/consensus/raft/transport.h"

namespace zkp::cluster::consensus::raft {

// The raft_io of production: the data folder, connections to the other members, the loop's clock
// and the system's randomness. It is C-Raft's own libuv backend, with workarounds for its defects.
//
// C-Raft 0.22.1 does not report that a write of the log failed. It leaves a message in `errmsg`,
// waits, and crashes when it retries, because its timer passes the wrong object. If the write fails
// after raft_io::close, closing never ends. Therefore the log is closed
// - in the iteration of the loop in which a write failed, which C-Raft handles correctly;
// - otherwise only when no write is in progress.
//
// Only the loop's thread may use it. It must outlive the node and the loop's last run.
class LoopIo final : public raft_io {
 public:
  LoopIo(const RaftOptions& options, uv_loop_t& loop);
  LoopIo(const LoopIo&) = delete;
  LoopIo& operator=(const LoopIo&) = delete;
  ~LoopIo();

  // Locks the data folder and binds the port. Each iteration of the loop then calls node.update().
  base::Status open(RaftNode& node);
  // Closes what C-Raft has not closed. REQUIRES: the node is closed.
  void release();

 private:
  struct Write {
    LoopIo* io;
    std::list<Write>::iterator self;
    raft_io_append own;
    raft_io_append* request;
    raft_io_append_cb done;
  };
  static LoopIo& self_of(raft_io* io) { return *static_cast<LoopIo*>(io); }

  void replace_functions();
  int write_first_files(const raft_configuration* members);
  int write_log(raft_io_append* request, const raft_entry* entries, unsigned count,
                raft_io_append_cb done);
  void on_iteration();
  void store_joining();
  void close_log_if_idle();

  const RaftOptions& options_;
  uv_loop_t& loop_;
  PeerTransport transport_;
  std::optional<DataFolder> folder_;
  RaftNode* node_ = nullptr;
  uv_prepare_t prepare_{};
  uv_check_t check_{};
  raft_io original_{};        // The functions of C-Raft's implementation.
  std::list<Write> writes_;   // The writes in progress.
  std::list<Write> refused_;  // Writes that C-Raft refused. It may still call back when it closes.
  bool log_failed_ = false;
  raft_io_close_cb closed_ = nullptr;  // The callback is set while the log waits to be closed.
  std::uint64_t closing_since_ = 0;    // The loop's time in ms when C-Raft asked to close.
};

}  // namespace zkp::cluster::consensus::raft
