#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/os/system_random.h"
#include "io/http/server.h"
#include "io/http/test_client.h"

// Tests requests whose end a proxy and the server might see in different places. If one of them
// were served, its client could hide a second request in it (request smuggling).
namespace zkp::io::http {
namespace {

class FramingTest : public testing::Test {
 protected:
  FramingTest() {
    router_.add("POST", "/echo", [](const Request& request) -> Awaitable<base::Result<Response>> {
      co_return Response{.body = std::string(request.body)};
    });
    server_ = Server::start({.listen = "127.0.0.1:0"}, router_, random_).value();
  }

  // Sends a request with these header lines, and another request after it.
  void expect_refused(const std::string& first_line, const std::string& fields) {
    TestClient client(server_->address());
    client.send(first_line + "\r\n" + fields + "\r\n5\r\nhello\r\n0\r\n\r\n" +
                "POST /echo HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n");
    const auto reply = client.read();
    EXPECT_EQ(reply.status, 400U) << fields;
    EXPECT_EQ(reply.header("Connection"), "close") << fields;
    EXPECT_EQ(client.read_until("never"), "") << fields << "the second request was answered";
  }

  base::SystemRandom random_;
  Router router_;
  std::unique_ptr<Server> server_;
};

TEST_F(FramingTest, RefusesABodyWhoseEndIsAmbiguous) {
  for (const char* fields : {
           "Transfer-Encoding: xchunked\r\n",
           "Transfer-Encoding: identity\r\n",
           "Transfer-Encoding: chunked, identity\r\n",
           "Transfer-Encoding: gzip, chunked\r\n",
           "Transfer-Encoding: chunked, chunked\r\n",
           "Transfer-Encoding:\r\n",
           "Transfer-Encoding: chunked\r\nTransfer-Encoding: identity\r\n",
           "Transfer-Encoding: identity\r\nTransfer-Encoding: chunked\r\n",
           "Transfer-Encoding: chunked\r\nContent-Length: 5\r\n",
           "Content-Length: 5\r\nTransfer-Encoding: chunked\r\n",
           "Content-Length: 5\r\nTransfer-Encoding: xchunked\r\n",
           "Content-Length: 5\r\nContent-Length: 5\r\n",
           "Content-Length: 5\r\nContent-Length: 6\r\n",
           "Content-Length: 5, 5\r\n",
           "Content-Length: +5\r\n",
           "Content-Length:\r\n",
           "Transfer-Encoding : chunked\r\n",
       }) {
    expect_refused("POST /echo HTTP/1.1", std::string("Host: localhost\r\n") + fields);
  }
}

TEST_F(FramingTest, RefusesChunksInHttp10) {
  expect_refused("POST /echo HTTP/1.0", "Transfer-Encoding: chunked\r\n");
}

TEST_F(FramingTest, WantsOneHost) {
  expect_refused("POST /echo HTTP/1.1", "Transfer-Encoding: chunked\r\n");
  expect_refused("POST /echo HTTP/1.1",
                 "Host: localhost\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n");
}

TEST_F(FramingTest, AcceptsValidChunksAndLengths) {
  TestClient client(server_->address());
  const std::string first = "POST /echo HTTP/1.1\r\nHost: localhost\r\n";
  client.send(first + "transfer-encoding: Chunked\r\n\r\n5\r\nhello\r\n0\r\n\r\n");
  EXPECT_EQ(client.read().body, "hello");
  client.send(first + "Content-Length:  5 \r\n\r\nhello");
  EXPECT_EQ(client.read().body, "hello");
  client.send("POST /echo HTTP/1.0\r\nContent-Length: 5\r\n\r\nhello");
  EXPECT_EQ(client.read().body, "hello");
}

}  // namespace
}  // namespace zkp::io::http
