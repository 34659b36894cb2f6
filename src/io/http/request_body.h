#pragma once

#include <chrono>
#include <memory>
#include <optional>

#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/message.hpp>
#include <boost/beast/http/parser.hpp>

#include "base/secret.h"
#include "io/http/budget.h"
#include "io/http/message.h"
#include "io/http/transport.h"

namespace zkp::io::http {

// Wipes memory before freeing it, because request bodies may contain secrets.
template <class T>
struct WipingAllocator {
  using value_type = T;
  WipingAllocator() = default;
  template <class U>
  WipingAllocator(const WipingAllocator<U>&) {}

  T* allocate(std::size_t count) { return std::allocator<T>().allocate(count); }
  void deallocate(T* memory, std::size_t count) {
    base::wipe(memory, count * sizeof(T));
    std::allocator<T>().deallocate(memory, count);
  }
  friend bool operator==(const WipingAllocator&, const WipingAllocator&) { return true; }
};

using ReadBuffer = boost::beast::basic_flat_buffer<WipingAllocator<char>>;

// A body type for Beast that copies nothing. Its value refers to the bytes last received, within
// the read buffer. It is valid until the next read.
struct PieceBody {
  using value_type = std::string_view;

  class reader {
   public:
    template <bool is_request, class Fields>
    reader(boost::beast::http::header<is_request, Fields>&, value_type& piece) : piece_(piece) {}
    void init(const boost::optional<std::uint64_t>&, boost::system::error_code& error) {
      error = {};
    }
    template <class Buffer>
    std::size_t put(const Buffer& buffer, boost::system::error_code& error) {
      error = {};
      piece_ = {static_cast<const char*>(buffer.data()), buffer.size()};
      return buffer.size();
    }
    void finish(boost::system::error_code& error) { error = {}; }

   private:
    value_type& piece_;
  };
};

using RequestParser = boost::beast::http::request_parser<PieceBody>;

// Reads the body of a request after the parser has read its header.
class RequestBody final : public BodySource {
 public:
  struct Limits {
    std::uint64_t max_bytes = 0;
    std::chrono::milliseconds timeout{};  // The longest allowed pause.
    std::uint64_t min_bytes_per_second = 1;
  };

  // REQUIRES: the arguments outlive this object, and nothing else reads from the stream.
  RequestBody(Transport& stream, ReadBuffer& buffer, RequestParser& parser, Budget& memory,
              const Limits& limits);
  ~RequestBody() override;  // The destructor shrinks the buffer to the bytes after the body.

  // Sets the limit before the first next(). Returns `too_large` if Content-Length exceeds it.
  base::Status limit(std::uint64_t max_bytes);
  Awaitable<base::Result<std::string_view>> next() override;
  base::Status keep(std::size_t bytes) override;
  void keep_at_most(std::size_t bytes) override { memory_.shrink_to(bytes); }

  // Sets the owner whose memory quota the request uses. REQUIRES: keep() has not been called.
  void set_owner(const std::string& owner) { memory_.set_owner(owner); }
  void release() { memory_.release(); }

  [[nodiscard]] bool finished() const { return parser_.is_done(); }
  // Returns true if the client has disconnected or was too slow, so that no response can be sent.
  [[nodiscard]] bool is_client_gone() const { return is_client_gone_; }
  // Returns true if the rest of the body is on its way, and is so short that reading it is cheaper
  // than a new connection.
  [[nodiscard]] bool worth_finishing() const;
  // Discards the rest, so that the next request can be read. Returns false if it does not arrive.
  Awaitable<bool> skip();

 private:
  Awaitable<boost::system::error_code> read_some();
  void fail(boost::system::error_code error);
  base::Error too_large() const;

  Transport& stream_;
  ReadBuffer& buffer_;
  RequestParser& parser_;
  Limits limits_;
  bool expects_continue_;  // The client waits for "100 Continue".
  std::uint64_t received_ = 0;
  Budget::Reservation memory_;
  std::chrono::nanoseconds time_left_;  // The next read may wait this long for the client.
  std::optional<base::Error> failure_;
  bool is_client_gone_ = false;
};

}  // namespace zkp::io::http
