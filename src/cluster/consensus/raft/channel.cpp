#include "cluster/consensus/raft/channel.h"

#include <utility>

#include <fmt/format.h>
#include <sys/socket.h>

namespace zkp::cluster::consensus::raft {
namespace {

using base::Error;

template <class Handle>
Handle* allocate_handle() {
  void* const memory = raft_malloc(sizeof(Handle));
  ZKP_ASSERT(memory != nullptr);
  return new (memory) Handle{};
}

Stream open_pipe(uv_loop_t& loop, uv_file file) {
  auto* const pipe = allocate_handle<uv_pipe_t>();
  uv_pipe_init(&loop, pipe, 0);
  ZKP_ASSERT(uv_pipe_open(pipe, file) == 0);
  return Stream(reinterpret_cast<uv_stream_t*>(pipe));
}

Error connection_lost(int status) { return {base::ErrorCode::unavailable, uv_strerror(status)}; }

}  // namespace

void CloseStream::operator()(uv_stream_t* stream) const {
  stream->data = nullptr;
  uv_close(reinterpret_cast<uv_handle_t*>(stream), [](uv_handle_t* closed) { raft_free(closed); });
}

Stream make_socket(uv_loop_t& loop) {
  auto* const socket = allocate_handle<uv_tcp_t>();
  uv_tcp_init(&loop, socket);
  return Stream(reinterpret_cast<uv_stream_t*>(socket));
}

base::Result<StreamPair> make_stream_pair(uv_loop_t& loop) {
  std::array<uv_os_sock_t, 2> ends{};
  const int failure =
      uv_socketpair(SOCK_STREAM, 0, ends.data(), UV_NONBLOCK_PIPE, UV_NONBLOCK_PIPE);
  if (failure != 0) {
    return Error{base::ErrorCode::resource_exhausted,
                 fmt::format("cannot make a socket pair: {}", uv_strerror(failure))};
  }
  return StreamPair{.first = open_pipe(loop, ends[0]), .second = open_pipe(loop, ends[1])};
}

Channel::Channel(Stream stream, std::unique_ptr<TlsSession> tls, Owner& owner)
    : stream_(std::move(stream)), tls_(std::move(tls)), owner_(&owner) {
  stream_->data = this;
  write_next();
  resume();
}

void Channel::resume() {
  const int failure = uv_read_start(
      stream_.get(),
      [](uv_handle_t* handle, std::size_t, uv_buf_t* buffer) {
        auto& memory = static_cast<Channel*>(handle->data)->buffer_;
        *buffer = uv_buf_init(reinterpret_cast<char*>(memory.data()),
                              static_cast<unsigned>(memory.size()));
      },
      [](uv_stream_t* stream, ssize_t size, const uv_buf_t*) {
        static_cast<Channel*>(stream->data)->on_read(size);
      });
  ZKP_ASSERT(failure == 0 || failure == UV_EALREADY);
}

// Any call to the owner may destroy this channel, so nothing may follow such a call.
void Channel::on_read(ssize_t size) {
  if (size == 0) return;
  if (size < 0) return owner_->on_end(*this, connection_lost(static_cast<int>(size)));
  const base::ByteView bytes(buffer_.data(), static_cast<std::size_t>(size));
  if (tls_ == nullptr) return owner_->on_received(*this, bytes);
  const auto content = tls_->receive(bytes);
  write_next();
  if (!content) return owner_->on_end(*this, content.error());
  if (!content->empty()) owner_->on_received(*this, *content);
}

void Channel::send(base::ByteView bytes) {
  if (tls_ != nullptr) {
    tls_->send(bytes);
  } else {
    unsent_.insert(unsent_.end(), bytes.begin(), bytes.end());
  }
  write_next();
}

void Channel::write_next() {
  if (writing_) return;
  base::Bytes bytes = tls_ != nullptr ? tls_->output() : std::exchange(unsent_, {});
  if (bytes.empty()) return;
  auto* const write = new Write{.request = {}, .bytes = std::move(bytes)};
  write->request.data = write;
  const uv_buf_t buffer = uv_buf_init(reinterpret_cast<char*>(write->bytes.data()),
                                      static_cast<unsigned>(write->bytes.size()));
  const int failure =
      uv_write(&write->request, stream_.get(), &buffer, 1, [](uv_write_t* request, int status) {
        const std::unique_ptr<Write> ended(static_cast<Write*>(request->data));
        auto* const channel = static_cast<Channel*>(request->handle->data);
        if (channel != nullptr) channel->on_written(status);
      });
  ZKP_ASSERT(failure == 0);  // Errors of the connection go to the callback.
  writing_ = true;
}

void Channel::on_written(int status) {
  writing_ = false;
  if (status != 0) return owner_->on_end(*this, connection_lost(status));
  write_next();
  if (!writing_ && (tls_ == nullptr || !tls_->has_unsent())) owner_->on_sent(*this);
}

}  // namespace zkp::cluster::consensus::raft
