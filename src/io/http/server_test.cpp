#include "io/http/server.h"

#include <future>
#include <iostream>
#include <list>
#include <sstream>
#include <thread>
#include <unistd.h>

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/log/log.h"
#include "base/os/system_random.h"
#include "base/test_timeout.h"
#include "base/text/host.h"
#include "io/http/blocking_pool.h"
#include "io/http/problem.h"
#include "io/http/test_client.h"

namespace zkp::io::http {
namespace {

namespace asio = boost::asio;
using namespace std::chrono_literals;
using asio::ip::tcp;
using testing::HasSubstr;

// A handler that waits until the test releases it.
class Gate {
 public:
  Awaitable<void> pass() {
    entered_.set_value();
    co_await pool_.run([this] {
      opened_.get_future().wait();
      return true;
    });
  }
  void wait_until_entered() { entered_.get_future().wait(); }
  void open() { opened_.set_value(); }
  BlockingPool& pool() { return pool_; }

 private:
  std::promise<void> entered_, opened_;
  BlockingPool pool_{2};
};

class ServerTest : public testing::Test {
 protected:
  ServerTest() {
    options_.listen = "127.0.0.1:0";
    router_.add("GET", "/hello/{name}",
                [](const Request& request) -> Awaitable<base::Result<Response>> {
                  co_return Response{.content_type = "text/plain",
                                     .body = "hello " + request.parameter("name")};
                });
    router_.add("POST", "/echo", [](const Request& request) -> Awaitable<base::Result<Response>> {
      co_return Response{.status = 201, .body = std::string(request.body)};
    });
    router_.add_probe("/health", [](const Request&) -> Awaitable<base::Result<Response>> {
      co_return Response{.body = "{}"};
    });
    router_.add("GET", "/query", [](const Request& request) -> Awaitable<base::Result<Response>> {
      co_return Response{.body = std::string(request.query_value("q").value_or("none"))};
    });
    router_.add("GET", "/gate", [this](const Request&) -> Awaitable<base::Result<Response>> {
      co_await gate_.pass();
      co_return Response{.body = "through"};
    });
    router_.add("GET", "/wrong", [](const Request&) -> Awaitable<base::Result<Response>> {
      co_return base::Error{base::ErrorCode::invalid_argument,
                            "two places are wrong",
                            {{"/a", "no"}, {"/b/0", "neither"}}};
    });
    router_.add("GET", "/broken", [](const Request&) -> Awaitable<base::Result<Response>> {
      co_return base::Error{base::ErrorCode::internal, "disk 7 has gone"};
    });
    router_.add("GET", "/throws", [](const Request&) -> Awaitable<base::Result<Response>> {
      throw std::bad_alloc();
      co_return Response{};
    });
    router_.add("GET", "/count", [](const Request&) -> Awaitable<base::Result<Response>> {
      co_return Response{.content_type = "text/plain",
                         .stream = [](StreamWriter& out) -> Awaitable<void> {
                           co_await out.write("one\n");
                           co_await out.write("two\n");
                         }};
    });
  }

  ~ServerTest() override {
    if (server_) server_->stop();
    gate_.pool().join();
  }

  void start() {
    auto server = Server::start(options_, router_, random_);
    ASSERT_TRUE(server.ok()) << server.error().message;
    server_ = *std::move(server);
  }
  TestClient client() { return TestClient(server_->address()); }
  // Waits until the stopping server accepts no more connections. Each attempt waits for the server
  // to close it. Otherwise the attempts could fill the kernel's queue, and slow down connect().
  void wait_until_refused() {
    asio::io_context io;
    const std::uint16_t port = base::parse_host_port(server_->address())->port;
    for (;;) {
      tcp::socket socket(io);
      boost::system::error_code error;
      socket.connect({asio::ip::address_v4::loopback(), port}, error);
      if (error == asio::error::connection_refused) return;
      if (!error) socket.shutdown(tcp::socket::shutdown_send, error);
      if (!error) socket.wait(tcp::socket::wait_read, error);
    }
  }

  base::SystemRandom random_;
  HttpServerOptions options_;
  Router router_;
  Gate gate_;
  std::unique_ptr<Server> server_;
};

TEST_F(ServerTest, ServesManyRequestsOnOneConnection) {
  start();
  auto client = this->client();
  for (int i = 0; i < 3; ++i) {
    const auto reply = client.get("/hello/w%6Frld");
    EXPECT_EQ(reply.status, 200U);
    EXPECT_EQ(reply.body, "hello world");
    EXPECT_EQ(reply.header("Content-Type"), "text/plain");
  }
  EXPECT_EQ(client.post("/echo", "body").body, "body");
  EXPECT_EQ(client.get("/query?x=1&q=a+b%26").body, "a b&");
  EXPECT_EQ(client.get("/query").body, "none");
}

TEST_F(ServerTest, AdmitsRequestsBeforeTheirBodies) {
  options_.admit = [](Request& request,
                      const Router::Route& route) -> Awaitable<std::optional<Response>> {
    request.sender = std::string("Ann");
    if (request.header("Key") == "right") co_return std::nullopt;
    co_return problem(401, "unauthenticated", "no access to " + route.pattern, request.request_id);
  };
  router_.add("GET", "/sender", [](const Request& request) -> Awaitable<base::Result<Response>> {
    co_return Response{.body = std::any_cast<std::string>(request.sender)};
  });
  start();
  auto client = this->client();
  EXPECT_EQ(client.get("/sender", {{"Key", "right"}}).body, "Ann");
  EXPECT_EQ(client.get("/health").status, 401U);
  EXPECT_EQ(client.get("/nowhere").status, 404U);
  client.send("POST /echo HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1000000\r\n\r\n");
  const auto refused = client.read();
  EXPECT_EQ(refused.status, 401U);
  EXPECT_THAT(refused.body, HasSubstr("no access to /echo"));
}

TEST_F(ServerTest, ListensOnIpv6InBrackets) {
  options_.listen = "[::1]:0";
  start();
  EXPECT_THAT(server_->address(), testing::StartsWith("[::1]:"));
  EXPECT_EQ(client().get("/hello/you").body, "hello you");
}

TEST_F(ServerTest, RejectsMalformedAddresses) {
  for (const char* listen : {"", "8080", ":8080", "127.0.0.1", "127.0.0.1:", "127.0.0.1:http",
                             "127.0.0.1:70000", "::1:8080", "[::1:80"}) {
    options_.listen = listen;
    const auto server = Server::start(options_, router_, random_);
    ASSERT_FALSE(server.ok()) << listen;
    EXPECT_EQ(server.error().code, base::ErrorCode::invalid_argument) << listen;
  }
}

TEST_F(ServerTest, SaysThatAnAddressIsTaken) {
  start();
  options_.listen = server_->address();
  const auto second = Server::start(options_, router_, random_);
  ASSERT_FALSE(second.ok());
  EXPECT_EQ(second.error().code, base::ErrorCode::unavailable);
}

TEST_F(ServerTest, KeepsASaneRequestIdAndMakesAnotherOtherwise) {
  start();
  auto client = this->client();
  const std::string longest(64, 'x');
  for (const std::string& id : {std::string("a.B_9-"), longest}) {
    EXPECT_EQ(client.get("/hello/a", {{"X-Request-Id", id}}).header("X-Request-Id"), id);
  }
  for (const std::string& id : {std::string("a b"), longest + "x", std::string("<script>")}) {
    const auto made = client.get("/hello/a", {{"X-Request-Id", id}}).header("X-Request-Id");
    EXPECT_EQ(made.size(), 32U);
    EXPECT_NE(made, id);
  }
  const auto problem = client.get("/nowhere", {{"X-Request-Id", "mine"}});
  EXPECT_EQ(problem.json()["request_id"], "mine");
  EXPECT_EQ(problem.header("X-Request-Id"), "mine");
}

TEST_F(ServerTest, ReportsErrorsAsProblemDocuments) {
  start();
  auto client = this->client();
  const auto wrong = client.get("/wrong");
  EXPECT_EQ(wrong.status, 422U);
  EXPECT_EQ(wrong.header("Content-Type"), "application/problem+json");
  EXPECT_EQ(wrong.json()["type"], "urn:zkp:problem:invalid_argument");
  EXPECT_EQ(wrong.json()["title"], "Unprocessable Entity");
  EXPECT_EQ(wrong.json()["status"], 422);
  EXPECT_EQ(wrong.json()["detail"], "two places are wrong");
  EXPECT_EQ(wrong.json()["errors"][1]["pointer"], "/b/0");
  EXPECT_EQ(wrong.json()["errors"][1]["detail"], "neither");

  const auto missing = client.get("/hello");
  EXPECT_EQ(missing.status, 404U);
  EXPECT_FALSE(missing.json().contains("errors"));
  EXPECT_EQ(client.get("/hello/").status, 404U);
  EXPECT_EQ(client.get("/hello/%4").status, 400U);
  EXPECT_EQ(client.get("/query?q=%zz").status, 400U);
}

TEST_F(ServerTest, HidesInternalErrors) {
  start();
  auto client = this->client();
  for (const char* path : {"/broken", "/throws"}) {
    const auto reply = client.get(path);
    EXPECT_EQ(reply.status, 500U) << path;
    EXPECT_THAT(reply.body, Not(HasSubstr("disk 7"))) << path;
  }
  EXPECT_EQ(client.get("/hello/a").status, 200U);
}

TEST_F(ServerTest, NamesTheMethodsThatAPathTakes) {
  start();
  auto client = this->client();
  const auto reply = client.request("DELETE", "/hello/a", "");
  EXPECT_EQ(reply.status, 405U);
  EXPECT_EQ(reply.header("Allow"), "GET, HEAD");
  EXPECT_EQ(client.get("/echo").header("Allow"), "POST");
  EXPECT_EQ(client.request("HEAD", "/echo", "").status, 405U);
}

TEST_F(ServerTest, AnswersHeadLikeGetWithoutTheBody) {
  start();
  auto client = this->client();
  const auto reply = client.request("HEAD", "/hello/world", "");
  EXPECT_EQ(reply.status, 200U);
  EXPECT_EQ(reply.header("Content-Length"), "11");
  EXPECT_EQ(client.request("HEAD", "/count", "").status, 200U);
  EXPECT_EQ(client.get("/hello/a").body, "hello a");
}

TEST_F(ServerTest, StreamsInChunksAndGoesOn) {
  start();
  auto client = this->client();
  const auto reply = client.get("/count");
  EXPECT_EQ(reply.body, "one\ntwo\n");
  EXPECT_EQ(reply.header("Transfer-Encoding"), "chunked");
  EXPECT_EQ(client.get("/hello/a").status, 200U);

  auto old = this->client();
  old.send("GET /count HTTP/1.0\r\n\r\n");
  EXPECT_EQ(old.read().body, "one\ntwo\n");
}

TEST_F(ServerTest, RefusesABodyOverTheLimitWithoutReadingIt) {
  options_.max_body_bytes = 100;
  start();
  EXPECT_EQ(client().post("/echo", std::string(100, 'x')).status, 201U);
  EXPECT_EQ(client().post("/echo", std::string(101, 'x')).status, 413U);

  auto promised = client();
  promised.send("POST /echo HTTP/1.1\r\nHost: localhost\r\nContent-Length: 999999999999\r\n\r\n");
  EXPECT_EQ(promised.read().status, 413U);
  auto chunked = client();
  chunked.send(
      "POST /echo HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n65\r\n" +
      std::string(101, 'x') + "\r\n0\r\n\r\n");
  EXPECT_EQ(chunked.read().status, 413U);
}

TEST_F(ServerTest, LetsAClientReadTheRefusalOfALargeBody) {
  start();
  const auto reply = client().post("/echo", std::string(20 << 20, 'x'));
  EXPECT_EQ(reply.status, 413U);
  EXPECT_EQ(reply.json()["status"], 413);
}

TEST_F(ServerTest, Sends100ContinueWhenExpected) {
  start();
  auto client = this->client();
  client.send(
      "POST /echo HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\nExpect: "
      "100-continue\r\n\r\n");
  EXPECT_THAT(client.read_until("\r\n\r\n"), HasSubstr("100 Continue"));
  client.send("ok");
  EXPECT_EQ(client.read().body, "ok");
}

TEST_F(ServerTest, RefusesHeadersOverTheLimit) {
  start();
  EXPECT_EQ(client().get("/hello/a", {{"X-Long", std::string(20'000, 'x')}}).status, 431U);
  EXPECT_EQ(client().get("/hello/" + std::string(100'000, 'x')).status, 431U);
}

TEST_F(ServerTest, RefusesWhatIsNotHttp) {
  start();
  for (const char* bytes :
       {"hello\r\n\r\n", "GET / HTTP/9.9\r\n\r\n", "\x16\x03\x01\x02\r\n\r\n",
        "GET / HTTP/1.1\r\nContent-Length: -1\r\n\r\n", "GET / HTTP/1.1\r\nbad header\r\n\r\n"}) {
    auto client = this->client();
    client.send(bytes);
    EXPECT_EQ(client.read().status, 400U) << bytes;
    EXPECT_TRUE(client.closed()) << bytes;
  }
}

TEST_F(ServerTest, CutsOffClientsThatAreTooSlow) {
  options_.header_timeout = 50ms;
  options_.body_timeout = 50ms;
  start();
  auto silent = client();
  auto slow_header = client();
  slow_header.send("GET / HT");
  auto slow_body = client();
  slow_body.send("POST /echo HTTP/1.1\r\nHost: localhost\r\nContent-Length: 10\r\n\r\nhalf");
  EXPECT_TRUE(silent.closed());
  EXPECT_TRUE(slow_header.closed());
  EXPECT_TRUE(slow_body.closed());
}

TEST_F(ServerTest, IdleConnectionsHaveTheirOwnTimeLimit) {
  options_.header_timeout = 1h;
  options_.idle_timeout = 50ms;
  start();
  auto idle = client();
  EXPECT_EQ(idle.get("/hello/1").status, 200U);
  EXPECT_TRUE(idle.closed());
}

TEST_F(ServerTest, MakesNewConnectionsWaitWhenThereAreTooMany) {
  options_.max_connections = 1;
  options_.probe_connections = 0;
  start();
  auto first = std::make_unique<TestClient>(server_->address());
  EXPECT_EQ(first->get("/hello/1").status, 200U);
  auto second = std::async([&] { return client().get("/hello/2").status; });
  EXPECT_EQ(second.wait_for(30ms), std::future_status::timeout);
  first.reset();
  EXPECT_EQ(second.get(), 200U);
}

TEST_F(ServerTest, ClosesFurtherConnectionsOfOneAddressEvenIfAllAreSilent) {
  options_.max_connections_per_address = 2;
  start();
  auto first = client(), second = client(), third = client();
  EXPECT_TRUE(third.closed());
  EXPECT_EQ(second.get("/hello/1").status, 200U);
}

TEST_F(ServerTest, AClosedConnectionFreesItsReservation) {
  options_.max_connections = 1;
  options_.probe_connections = 0;
  start();
  const auto count_refusals = [this] {
    int refusals = 0;
    for (int i = 0; i < 250; ++i) refusals += client().get("/hello/1").status == 200U ? 0 : 1;
    return refusals;
  };
  std::list<std::future<int>> clients;
  for (int i = 0; i < 4; ++i) clients.push_back(std::async(std::launch::async, count_refusals));
  for (auto& refusals : clients) EXPECT_EQ(refusals.get(), 0);
}

TEST_F(ServerTest, KeepsTheLastConnectionsForOtherOwners) {
  options_.max_connections = 16;
  options_.admit = [](Request& request,
                      const Router::Route&) -> Awaitable<std::optional<Response>> {
    request.owner = request.parameters.empty() ? "" : request.parameter("name");
    co_return std::nullopt;
  };
  start();
  std::list<TestClient> clients;
  const auto connect = [&]() -> TestClient& { return clients.emplace_back(server_->address()); };
  for (int i = 0; i < 14; ++i) EXPECT_EQ(connect().get("/hello/batch").status, 200U);
  const auto refused = connect().get("/hello/batch");
  EXPECT_EQ(refused.status, 503U);
  EXPECT_EQ(refused.header("Connection"), "close");
  EXPECT_TRUE(clients.back().closed());
  EXPECT_EQ(connect().get("/hello/shop").status, 200U);
  EXPECT_EQ(clients.back().get("/health").status, 200U);
}

TEST_F(ServerTest, ServesProbesWhenAllConnectionsAreTaken) {
  options_.max_connections = 1;
  options_.probe_connections = 1;
  options_.probe_timeout = 50ms;
  start();
  auto first = client();
  EXPECT_EQ(first.get("/hello/1").status, 200U);
  auto silent = client();
  for (int i = 0; i < 3; ++i) {
    auto probe = client();
    const auto reply = probe.get("/health");
    EXPECT_EQ(reply.status, 200U);
    EXPECT_EQ(reply.header("Connection"), "close");
    EXPECT_TRUE(probe.closed());
  }
  EXPECT_TRUE(silent.closed());
  const auto refused = client().post("/echo", "body");
  EXPECT_EQ(refused.status, 503U);
  EXPECT_EQ(refused.header("Retry-After"), "1");
  EXPECT_EQ(first.get("/hello/1").status, 200U);
}

TEST_F(ServerTest, RefusesAHostThatItDoesNotKnowExceptForProbes) {
  start();
  auto client = this->client();
  const TestClient::Headers evil{{"Host", "evil.example"}};
  EXPECT_EQ(client.get("/hello/a", evil).status, 421U);
  EXPECT_EQ(client.get("/nowhere", evil).status, 421U);
  EXPECT_EQ(client.get("/health", evil).status, 200U);

  options_.sites = Sites::from_urls({"http://evil.example"}).value();
  server_.reset();
  start();
  EXPECT_EQ(this->client().get("/hello/a", evil).status, 200U);
}

TEST_F(ServerTest, RefusesWritesOfOtherWebsitesBeforeTheirBody) {
  start();
  auto client = this->client();
  EXPECT_EQ(client.post("/echo", "body", {{"Origin", "http://localhost"}}).status, 201U);
  client.send(
      "POST /echo HTTP/1.1\r\nHost: localhost\r\nOrigin: https://evil.example\r\n"
      "Content-Length: 1000000\r\n\r\n");
  EXPECT_EQ(client.read().status, 403U);
}

TEST_F(ServerTest, ServesManyConnectionsAtOnce) {
  start();
  std::vector<std::unique_ptr<TestClient>> clients;
  for (int i = 0; i < 300; ++i) clients.push_back(std::make_unique<TestClient>(server_->address()));
  for (auto& client : clients) client->send("GET /hello/you HTTP/1.1\r\nHost: localhost\r\n\r\n");
  for (auto& client : clients) EXPECT_EQ(client->read().body, "hello you");
}

TEST_F(ServerTest, StopsIdleConnectionsAtOnceAndBusyOnesAfterTheirAnswer) {
  start();
  auto idle = client();
  EXPECT_EQ(idle.get("/hello/a").status, 200U);
  auto busy = client();
  busy.send("GET /gate HTTP/1.1\r\nHost: localhost\r\n\r\n");
  gate_.wait_until_entered();
  auto stopped = std::async([&] { server_->stop(); });
  EXPECT_TRUE(idle.closed());
  gate_.open();
  EXPECT_EQ(busy.read().body, "through");
  EXPECT_TRUE(busy.closed());
  stopped.get();
}

TEST_F(ServerTest, FinishesAPartlyReceivedRequestWhenItStops) {
  start();
  auto idle = client();
  EXPECT_EQ(idle.get("/hello/a").status, 200U);
  auto client = this->client();
  client.send(
      "POST /echo HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\nExpect: "
      "100-continue\r\n\r\n");
  EXPECT_THAT(client.read_until("\r\n\r\n"), HasSubstr("100 Continue"));
  auto stopped = std::async([&] { server_->stop(); });
  EXPECT_TRUE(idle.closed());
  client.send("ok");
  EXPECT_EQ(client.read().body, "ok");
  EXPECT_TRUE(client.closed());
  stopped.get();
}

TEST_F(ServerTest, AnswersTheNextRequestOfAConnectionWithinItsGraceAndSaysThatItCloses) {
  options_.idle_grace = 2 * base::kTestTimeout;
  start();
  auto used = client();
  EXPECT_EQ(used.get("/hello/a").header("Connection"), "");
  auto fresh = client();
  const auto began = std::chrono::steady_clock::now();
  auto stopped = std::async([&] { server_->stop(); });
  wait_until_refused();
  for (auto* client : {&used, &fresh}) {
    const auto reply = client->get("/hello/a");
    EXPECT_EQ(reply.status, 200U);
    EXPECT_EQ(reply.header("Connection"), "close");
    EXPECT_TRUE(client->closed());
  }
  stopped.get();
  EXPECT_LT(std::chrono::steady_clock::now() - began, base::kTestTimeout) << "it waits for nobody";
}

TEST_F(ServerTest, ClosesConnectionsThatStayIdleForTheGrace) {
  options_.idle_grace = 20ms;
  options_.stop_timeout = 2 * base::kTestTimeout;
  start();
  auto idle = client();
  EXPECT_EQ(idle.get("/hello/a").status, 200U);
  const auto began = std::chrono::steady_clock::now();
  server_->stop();
  EXPECT_TRUE(idle.closed());
  EXPECT_LT(std::chrono::steady_clock::now() - began, base::kTestTimeout);
}

// Servers that share a socket, each with its own descriptor, as several processes would.
class SharedSocketTest : public ServerTest {
 protected:
  SharedSocketTest() { options_.idle_grace = 1s; }

  std::unique_ptr<Server> serve(const std::string& name) {
    Router router;
    router.add("GET", "/name", [name](const Request&) -> Awaitable<base::Result<Response>> {
      co_return Response{.body = name};
    });
    options_.listen_socket = ::dup(listener_.native_handle());
    auto server = Server::start(options_, std::move(router), random_);
    EXPECT_TRUE(server.ok()) << server.error().message;
    return *std::move(server);
  }
  std::string address() { return *address_of(listener_.native_handle()); }

  asio::io_context io_;
  tcp::acceptor listener_{io_, {asio::ip::address_v4::loopback(), 0}};
};

TEST_F(SharedSocketTest, TheNextServerTakesOverWithoutAConnectionRefusedOrReset) {
  auto waiting = std::make_unique<TestClient>(address());  // The kernel queues this client.
  waiting->send("GET /name HTTP/1.1\r\nHost: localhost\r\n\r\n");
  auto old = serve("old");
  EXPECT_EQ(old->address(), address());
  EXPECT_EQ(waiting->read().body, "old");
  waiting.reset();

  std::atomic<bool> over = false;
  std::atomic<int> by_old = 0, by_new = 0;
  std::vector<std::future<void>> clients;
  for (const bool keeps : {false, false, true, true}) {
    clients.push_back(std::async(std::launch::async, [&, keeps] {
      auto client = std::make_unique<TestClient>(address());
      while (!over) {
        const auto reply = client->get("/name");  // get() throws if the connection is cut.
        ++(reply.body == "old" ? by_old : by_new);
        if (!keeps || reply.header("Connection") == "close") {
          client = std::make_unique<TestClient>(address());
        }
      }
    }));
  }
  while (by_old < 100) std::this_thread::yield();
  auto next = serve("new");
  while (by_new < 100) std::this_thread::yield();
  old->stop();
  old.reset();
  by_new = 0;
  while (by_new < 100) std::this_thread::yield();
  over = true;
  for (auto& client : clients) EXPECT_NO_THROW(client.get());
}

TEST_F(SharedSocketTest, ConnectionsWaitWhileThereIsNoServer) {
  serve("first")->stop();
  std::unique_ptr<Server> second;
  auto waiting = TestClient(address());
  waiting.send("GET /name HTTP/1.1\r\nHost: localhost\r\n\r\n");
  second = serve("second");
  EXPECT_EQ(waiting.read().body, "second");
}

TEST_F(SharedSocketTest, RequiresAListeningTcpSocket) {
  tcp::socket silent(io_, tcp::v4());
  asio::local::stream_protocol::acceptor local(io_, std::string("\0zkp-http-test", 14));
  for (const int descriptor : {-1, silent.native_handle(), local.native_handle()}) {
    options_.listen_socket = descriptor;
    const auto server = Server::start(options_, router_, random_);
    ASSERT_FALSE(server.ok()) << descriptor;
    EXPECT_EQ(server.error().code, base::ErrorCode::invalid_argument) << descriptor;
  }
}

TEST_F(ServerTest, StopsAlthoughAHandlerDoesNotReturn) {
  options_.stop_timeout = 20ms;
  start();
  auto busy = client();
  busy.send("GET /gate HTTP/1.1\r\nHost: localhost\r\n\r\n");
  gate_.wait_until_entered();
  server_->stop();
  gate_.open();
  gate_.pool().join();
  server_.reset();
  EXPECT_TRUE(busy.closed());
}

TEST_F(ServerTest, SendsOnlyWhatAnErrorSaysToClients) {
  router_.add("GET", "/down", [](const Request&) -> Awaitable<base::Result<Response>> {
    co_return base::Error{base::ErrorCode::unavailable, "no route to 10.0.0.7"}
        .with_text_for_clients("the database does not answer");
  });
  start();
  const auto reply = client().get("/down");
  EXPECT_EQ(reply.status, 503U);
  EXPECT_THAT(reply.body, testing::HasSubstr("the database does not answer"));
  EXPECT_THAT(reply.body, testing::Not(testing::HasSubstr("10.0.0.7")));
}

TEST_F(ServerTest, LogsTheCallOfEachRequest) {
  std::ostringstream log;
  base::log_to_stream(log);
  router_.add("POST", "/broken/{id}", [](const Request&) -> Awaitable<base::Result<Response>> {
    co_return base::Error{base::ErrorCode::internal, "the \"cause\"\n"};
  });
  start();
  const auto reply =
      client().post("/broken/7", "{}",
                    {{"X-Request-Id", "r-1"},
                     {"traceparent", "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"}});
  server_.reset();  // The destructor waits for the log line.
  base::log_to_stream(std::cerr);
  EXPECT_EQ(reply.status, 500U);
  EXPECT_THAT(reply.body, testing::Not(testing::HasSubstr("cause")));
  EXPECT_THAT(
      log.str(),
      testing::HasSubstr("HTTP request method=POST path=/broken/7 route=/broken/{id} status=500 "));
  EXPECT_THAT(log.str(),
              testing::HasSubstr(" request_id=r-1 trace_id=4bf92f3577b34da6a3ce929d0e0e4736 "
                                 "error=\"internal: the \\\"cause\\\"\\n\"\n"));
}

TEST_F(ServerTest, StartsATraceIfTheClientSendsNone) {
  router_.add("GET", "/trace", [](const Request& request) -> Awaitable<base::Result<Response>> {
    co_return Response{.body = request.trace.to_string()};
  });
  start();
  const auto trace_of = [this](const std::vector<std::pair<std::string, std::string>>& headers) {
    return base::Trace::parse(client().get("/trace", headers).body);
  };
  const std::string sent = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
  EXPECT_EQ(trace_of({{"traceparent", sent}}), base::Trace::parse(sent));
  auto twice = client();
  twice.send("GET /trace HTTP/1.1\r\nHost: localhost\r\ntraceparent: " + sent +
             "\r\ntraceparent: " + sent + "\r\n\r\n");
  for (const auto& trace : {trace_of({}), trace_of({{"traceparent", "00-no"}}),
                            base::Trace::parse(twice.read().body)}) {
    ASSERT_TRUE(trace);
    EXPECT_NE(trace, base::Trace::parse(sent));
  }
}

TEST_F(ServerTest, ReportsEachExchange) {
  std::promise<std::string> told;
  options_.on_exchange = [&](const Exchange& exchange) {
    told.set_value(std::string(exchange.method) + " " + std::string(exchange.route) + " " +
                   std::to_string(exchange.status));
  };
  start();
  client().get("/hello/me");
  EXPECT_EQ(told.get_future().get(), "GET /hello/{name} 200");
}

}  // namespace
}  // namespace zkp::io::http
