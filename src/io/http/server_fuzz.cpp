#include <boost/asio.hpp>

#include "base/assert.h"
#include "base/text/host.h"
#include "io/http/multipart_reader.h"
#include "io/http/server.h"

// Fuzzes the server with a client that sends arbitrary bytes and then hangs up. The server must
// answer with HTTP or not at all, no handler may fail, and the connection must end.
namespace zkp::io::http::server_fuzz {
namespace {

namespace asio = boost::asio;

Awaitable<base::Result<Response>> answer(const Request& request) {
  co_return Response{.body = std::to_string(request.body.size())};
}

Awaitable<base::Result<Response>> count_parts(const Request& request, BodySource& body) {
  auto parts = MultipartReader::open(request, body);
  if (!parts.ok()) co_return parts.error();
  std::size_t count = 0;
  while (true) {
    const auto event = co_await parts->next();
    if (!event.ok()) co_return event.error();
    if (std::holds_alternative<MultipartReader::End>(*event)) break;
    if (std::holds_alternative<MultipartParser::PartEnd>(*event)) ++count;
  }
  co_return Response{.body = std::to_string(count)};
}

asio::ip::tcp::endpoint start_server() {
  static base::SeededRandom random(1);
  Router router;
  router.add("GET", "/a/{x}", &answer);
  router.add("POST", "/a", &answer);
  router.add_streamed("PUT", "/a", 1000, &count_parts);
  router.add_probe("/probe", &answer);
  static const auto server =
      Server::start({.listen = "127.0.0.1:0", .threads = 1, .max_body_bytes = 1000},
                    std::move(router), random)
          .value();
  return {asio::ip::address_v4::loopback(), zkp::base::parse_host_port(server->address())->port};
}

std::string exchange(std::string_view sent) {
  static const asio::ip::tcp::endpoint server = start_server();
  asio::io_context io;
  asio::ip::tcp::socket socket(io);
  socket.connect(server);
  boost::system::error_code ignored;  // The server may close the connection at any time.
  asio::write(socket, asio::buffer(sent.data(), sent.size()), ignored);
  socket.shutdown(asio::ip::tcp::socket::shutdown_send, ignored);
  std::string received;
  asio::read(socket, asio::dynamic_buffer(received), ignored);
  return received;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string received = exchange(base::as_text({data, size}));
  ZKP_ASSERT(received.empty() || received.starts_with("HTTP/1."));
  // A response can repeat text of the request, but not its line ends. So this is a status line.
  ZKP_ASSERT(!received.contains("HTTP/1.1 500 Internal Server Error\r\n"));
  return 0;
}

}  // namespace zkp::io::http::server_fuzz
