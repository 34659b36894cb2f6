#include "cluster/consensus/raft/loop_io.h"

#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "base/os/system_random.h"
#include "cluster/consensus/raft/failures.h"

namespace zkp::cluster::consensus::raft {
namespace {

// Closing waits this long for writes of the log. On a full disk they may never end.
constexpr std::uint64_t kMaxWriteMs = 2000;

HandshakeContext handshake_context(const RaftOptions& options, uv_loop_t& loop) {
  return {.loop = &loop,
          .certificates = options.certificates,
          .cluster_id = options.cluster_id,
          .self = options.self,
          .connect_timeout = options.connect,
          .timeout = options.handshake,
          .rejections = options.rejections};
}

}  // namespace

LoopIo::LoopIo(const RaftOptions& options, uv_loop_t& loop)
    : raft_io{}, options_(options), loop_(loop), transport_(handshake_context(options, loop)) {
  uv_prepare_init(&loop_, &prepare_);
  uv_check_init(&loop_, &check_);
  prepare_.data = check_.data = this;
}

LoopIo::~LoopIo() {
  if (impl != nullptr) raft_uv_close(this);
}

base::Status LoopIo::open(RaftNode& node) {
  ZKP_TRY(DataFolder folder, DataFolder::open(options_.data_dir, {.cluster_id = options_.cluster_id,
                                                                  .node_id = options_.self.id}));
  folder_.emplace(std::move(folder));
  const std::string& address = options_.listen_address;
  ZKP_CHECK(transport_.listen(address.empty() ? options_.self.raft_address : address));
  const std::string& path = folder_->path().native();
  if (const int failure = raft_uv_init(this, &loop_, path.c_str(), transport_.for_raft());
      failure != 0) {
    return error_of(failure, fmt::format("Raft's data folder {}", path));
  }
  raft_uv_set_connect_retry_delay(this, static_cast<unsigned>(options_.connect_retry.count()));
  raft_uv_set_tracer(this, nullptr);
  // Automatic recovery would rename damaged files and continue without their entries.
  raft_uv_set_auto_recovery(this, false);
  replace_functions();
  node_ = &node;
  if (folder_->is_joining()) node.resume_joining();
  // The first hook runs after the timers, and the second after input and finished writes.
  uv_prepare_start(
      &prepare_, [](uv_prepare_t* handle) { static_cast<LoopIo*>(handle->data)->on_iteration(); });
  uv_check_start(&check_,
                 [](uv_check_t* handle) { static_cast<LoopIo*>(handle->data)->on_iteration(); });
  return {};
}

void LoopIo::replace_functions() {
  original_ = *this;
  bootstrap = [](raft_io* io, const raft_configuration* members) {
    return self_of(io).write_first_files(members);
  };
  // C-Raft has loaded the log by now. Its start creates the first segments and accepts messages.
  start = [](raft_io* io, unsigned interval_ms, raft_io_tick_cb tick, raft_io_recv_cb receive) {
    self_of(io).store_joining();
    return self_of(io).original_.start(io, interval_ms, tick, receive);
  };
  append = [](raft_io* io, raft_io_append* request, const raft_entry* entries, unsigned count,
              raft_io_append_cb done) {
    return self_of(io).write_log(request, entries, count, done);
  };
  close = [](raft_io* io, raft_io_close_cb closed) {
    LoopIo& self = self_of(io);
    self.closed_ = closed;
    self.closing_since_ = uv_now(&self.loop_);
    self.close_log_if_idle();
  };
  random = [](raft_io*, int min, int end) {
    base::SystemRandom system;
    return min + static_cast<int>(system.next_u64() % static_cast<unsigned>(end - min));
  };
}

int LoopIo::write_first_files(const raft_configuration* members) {
  if (!folder_->is_new()) return RAFT_CANTBOOTSTRAP;
  base::Status status = folder_->begin_bootstrap();
  if (status.ok()) {
    if (const int failure = original_.bootstrap(this, members); failure != 0) return failure;
    status = folder_->end_bootstrap();
  }
  if (status.ok()) return 0;
  std::snprintf(errmsg, sizeof errmsg, "%s", status.error().message.c_str());
  return status.error().code == base::ErrorCode::resource_exhausted ? RAFT_NOSPACE : RAFT_IOERR;
}

int LoopIo::write_log(raft_io_append* request, const raft_entry* entries, unsigned count,
                      raft_io_append_cb done) {
  Write& write = writes_.emplace_back();
  write = {.io = this,
           .self = std::prev(writes_.end()),
           .own = {.data = &write, .cb = nullptr},
           .request = request,
           .done = done};
  const int failure =
      original_.append(this, &write.own, entries, count, [](raft_io_append* own, int status) {
        const Write ended = *static_cast<Write*>(own->data);
        if (ended.done == nullptr) return;
        ended.io->writes_.erase(ended.self);
        ended.done(ended.request, status);
      });
  if (failure != 0) {
    write.done = nullptr;
    refused_.splice(refused_.end(), writes_, write.self);
  }
  return failure;
}

void LoopIo::on_iteration() {
  if (errmsg[0] != '\0') {
    log_failed_ = true;
    node_->fail(fmt::format("the log cannot be written: {}", take_message(*this)));
  }
  node_->update();
  if (!node_->is_joining()) store_joining();
  if (closed_ != nullptr) close_log_if_idle();
}

void LoopIo::store_joining() {
  const base::Status stored = folder_->set_joining(node_->is_joining());
  if (!stored) node_->fail(stored.error().message);
}

void LoopIo::close_log_if_idle() {
  const bool late = uv_now(&loop_) - closing_since_ >= kMaxWriteMs;
  if (!writes_.empty() && !log_failed_ && !late) return;
  original_.close(this, std::exchange(closed_, nullptr));
}

void LoopIo::release() {
  if (!transport_.is_closing()) transport_.close(nullptr);
  uv_close(reinterpret_cast<uv_handle_t*>(&prepare_), nullptr);
  uv_close(reinterpret_cast<uv_handle_t*>(&check_), nullptr);
}

}  // namespace zkp::cluster::consensus::raft
