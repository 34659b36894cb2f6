#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/crypto/sha256.h"
#include "cluster/rpc/administration_client.h"
#include "cluster/rpc/status.h"
#include "cluster/rpc/test_peers.h"
#include "zkp/v1/worker.grpc.pb.h"

namespace zkp::cluster::rpc {
namespace {

using testing::ElementsAre;

class Rpc : public testing::Test {
 protected:
  void SetUp() override {
    auto started_server = CoordinatorServer::start({}, {leader, administrators, *artifacts});
    ASSERT_TRUE(started_server.ok());
    server = std::move(started_server).value();
  }
  std::unique_ptr<CoordinatorLink> connect(Worker& worker) {
    return CoordinatorLink::start(
        {.coordinators = {"in-process"},
         .make_channel = [this](const std::string&) { return server->in_process_channel(); }},
        worker);
  }
  Leader leader;
  FakeAdministration administrators;
  const Artifacts artifacts = store::make_memory_artifacts();
  std::unique_ptr<CoordinatorServer> server;
};

TEST_F(Rpc, EventsAndInstructionsArriveInOrderAfterHello) {
  Worker worker;
  const auto link = connect(worker);
  ASSERT_TRUE(worker.wait_for_instructions(1));
  EXPECT_EQ(worker.seen.copy().instructions[0].welcome().term(), 7U);
  for (int i = 0; i < 100; ++i) link->send(started(std::to_string(i)));
  ASSERT_TRUE(leader.heard.wait([](const auto& state) { return state.events.size() == 101; }));
  const auto events = leader.heard.copy().events;
  EXPECT_EQ(events.front(), "hello worker-1");
  for (std::size_t i = 0; i < 100; ++i) EXPECT_EQ(events[i + 1], "started " + std::to_string(i));

  const auto session = leader.heard.copy().session;
  for (std::uint64_t i = 0; i < 100; ++i) {
    v1::Instruction ack;
    ack.mutable_ack()->mutable_ref()->set_attempt(i);
    session->send(std::move(ack));
  }
  ASSERT_TRUE(worker.wait_for_instructions(101));
  const auto instructions = worker.seen.copy().instructions;
  for (std::size_t i = 0; i < 100; ++i) {
    EXPECT_EQ(instructions[i + 1].ack().ref().attempt(), i);
  }
}

TEST_F(Rpc, BothSidesSeeAClosedStreamAndTheWorkerReconnects) {
  Worker worker;
  const auto link = connect(worker);
  ASSERT_TRUE(worker.wait_for_instructions(1));
  const auto session = leader.heard.copy().session;
  session->close();
  ASSERT_TRUE(worker.seen.wait([](const auto& state) { return state.hellos >= 2; }));
  EXPECT_GE(worker.seen.copy().disconnects, 1);
  ASSERT_TRUE(leader.heard.wait([](const auto& state) { return state.closed >= 1; }));
  session->send({});  // This instruction is dropped.
}

TEST_F(Rpc, ARedirectGoesToTheLeaderAtOnce) {
  Leader other;
  const Artifacts none = store::make_memory_artifacts();
  auto second = CoordinatorServer::start({}, {other, administrators, *none});
  ASSERT_TRUE(second.ok());
  leader.answer = [](Session& session) {
    v1::Instruction redirect;
    redirect.mutable_redirect()->set_leader_address("second");
    session.send(std::move(redirect));
    session.close();
  };
  Worker worker;
  const auto link = CoordinatorLink::start({.coordinators = {"first"},
                                            .make_channel =
                                                [&](const std::string& address) {
                                                  return address == "second"
                                                             ? (*second)->in_process_channel()
                                                             : server->in_process_channel();
                                                },
                                            .min_backoff = 1h,  // A redirect must not wait.
                                            .max_backoff = 1h},
                                           worker);
  ASSERT_TRUE(worker.wait_for_instructions(1));
  EXPECT_THAT(other.heard.copy().events, ElementsAre("hello worker-1"));
}

TEST_F(Rpc, ARefusedWorkerHearsWhyAndTriesAgain) {
  leader.answer = [](Session& session) {
    v1::Instruction refused;
    refused.mutable_refused()->set_reason("another one is there");
    session.send(std::move(refused));
    session.close();
  };
  Worker worker;
  const auto link = connect(worker);
  ASSERT_TRUE(worker.wait_for_instructions(2));
  EXPECT_EQ(worker.seen.copy().instructions[1].refused().reason(), "another one is there");
}

TEST_F(Rpc, AWorkerLeavesALeaderOfAnotherProtocol) {
  leader.answer = [](Session& session) {
    v1::Instruction welcome, assign;
    welcome.mutable_welcome()->set_protocol(99);
    assign.mutable_assign();
    session.send(std::move(welcome));
    session.send(std::move(assign));
  };
  Worker worker;
  const auto link = connect(worker);
  ASSERT_TRUE(worker.wait_for_instructions(2));
  const Worker::Seen seen = worker.seen.copy();
  for (const v1::Instruction& instruction : seen.instructions) {
    EXPECT_THAT(instruction.refused().reason(),
                testing::HasSubstr("protocol 99. Upgrade the worker"));
  }
}

TEST(Link, WaitsTwiceAsLongAfterEachRefusal) {
  const CoordinatorLink::Options options;
  EXPECT_EQ(options.refused_backoff(1), 100ms);
  EXPECT_EQ(options.refused_backoff(2), 200ms);
  EXPECT_EQ(options.refused_backoff(100), 2s);
}

// Workers reach a new leader soon after an election, and retry rarely during a long outage.
TEST(Link, WaitsAnEighthOfTheTimeWithoutALeader) {
  const CoordinatorLink::Options options;
  EXPECT_EQ(options.backoff(0ms), 50ms);
  EXPECT_EQ(options.backoff(1s), 125ms);
  EXPECT_EQ(options.backoff(8s), 1s);
  EXPECT_EQ(options.backoff(24h), 2s);
}

TEST_F(Rpc, FilesTravelBothWaysAndResumeAtAnOffset) {
  Worker worker;
  const auto link = connect(worker);
  ASSERT_TRUE(worker.wait_for_instructions(1));
  base::Bytes file(3 * kChunkBytes + 17);
  for (std::size_t i = 0; i < file.size(); ++i) file[i] = static_cast<std::uint8_t>(i * 31 >> 3);

  const auto digest = link->publish(file, {});
  ASSERT_TRUE(digest.ok()) << digest.error().message;
  EXPECT_EQ(*digest, base::digest_name(base::sha256(file)));

  for (const std::size_t offset : {std::size_t{0}, kChunkBytes + 5, file.size()}) {
    base::Bytes received;
    const auto status = link->fetch(*digest, offset,
                                    [&](base::ByteView piece) {
                                      received.insert(received.end(), piece.begin(), piece.end());
                                      return base::Status{};
                                    },
                                    {});
    ASSERT_TRUE(status.ok());
    EXPECT_TRUE(std::ranges::equal(received, std::span(file).subspan(offset)));
  }
}

TEST_F(Rpc, ACoordinatorReceivesNoMoreThanWorkersNeedToSend) {
  Worker worker;
  const auto link = connect(worker);
  ASSERT_TRUE(worker.wait_for_instructions(1));
  link->send(started(std::string(3 << 20, 'x')));
  ASSERT_TRUE(leader.heard.wait([](const auto& state) { return state.closed == 1; }));
  EXPECT_THAT(leader.heard.copy().events, testing::Each("hello worker-1"));

  const auto stub = v1::Coordinator::NewStub(server->in_process_channel());
  grpc::ClientContext context;
  v1::PublishReply reply;
  const auto writer = stub->Publish(&context, &reply);
  v1::Chunk chunk;
  chunk.set_total_bytes(std::uint64_t{2} << 30);
  writer->Write(chunk);
  writer->WritesDone();
  EXPECT_EQ(writer->Finish().error_message(),
            "publish: the file has 2147483648 bytes, want at most 1073741824");
}

TEST_F(Rpc, FetchReportsAMissingFileAndAnErrorOfTheSink) {
  Worker worker;
  const auto link = connect(worker);
  ASSERT_TRUE(worker.wait_for_instructions(1));
  const auto refuse = [](base::ByteView) -> base::Status {
    return base::Error{base::ErrorCode::too_large, "no room"};
  };
  const auto missing = link->fetch("sha256:00", 0, refuse, {});
  ASSERT_FALSE(missing.ok());
  EXPECT_EQ(missing.error().code, base::ErrorCode::not_found);

  const auto digest = link->publish(base::Bytes(10, 1), {});
  ASSERT_TRUE(digest.ok());
  const auto refused = link->fetch(*digest, 0, refuse, {});
  ASSERT_FALSE(refused.ok());
  EXPECT_EQ(refused.error().message, "no room");
}

TEST_F(Rpc, StoppingTheServerClosesEverySession) {
  Worker first, second;
  const auto first_link = connect(first);
  const auto second_link = connect(second);
  ASSERT_TRUE(first.wait_for_instructions(1));
  ASSERT_TRUE(second.wait_for_instructions(1));
  first_link->stop();
  ASSERT_TRUE(leader.heard.wait([](const auto& state) { return state.closed == 1; }));
  second_link->stop();
  server->stop();
  EXPECT_EQ(leader.heard.copy().closed, 2);
}

class Administration : public testing::Test {
 protected:
  struct Node {
    Leader sessions;
    FakeAdministration administrators;
    const Artifacts artifacts = store::make_memory_artifacts();
    std::unique_ptr<CoordinatorServer> server;
  };
  Administration() {
    for (auto& [name, node] : nodes_) {
      node.administrators.description.set_coordinator_id(name);
      node.server =
          CoordinatorServer::start({}, {node.sessions, node.administrators, *node.artifacts})
              .value();
    }
  }
  void leads(const std::string& name, std::uint64_t term) {
    nodes_.at(name).administrators.description.set_role("leader");
    nodes_.at(name).administrators.description.set_term(term);
  }
  AdministrationClient client(std::vector<std::string> coordinators) {
    return AdministrationClient({.coordinators = std::move(coordinators),
                                 .make_channel =
                                     [this](const std::string& address) {
                                       const auto node = nodes_.find(address);
                                       // Nothing listens on port 1.
                                       return node == nodes_.end()
                                                  ? open_channels(nullptr)("127.0.0.1:1")
                                                  : node->second.server->in_process_channel();
                                     },
                                 .describe_timeout = base::kTestTimeout});
  }
  std::map<std::string, Node> nodes_ = [] {
    std::map<std::string, Node> nodes;
    nodes["one"], nodes["two"];
    return nodes;
  }();
};

TEST_F(Administration, DescribesEachCoordinatorOrReturnsItsError) {
  const auto descriptions = client({"one", "gone", "two"}).describe_each();
  ASSERT_EQ(descriptions.size(), 3U);
  EXPECT_EQ(descriptions[0].value().coordinator_id(), "one");
  EXPECT_EQ(descriptions[1].error().code, base::ErrorCode::unavailable);
  EXPECT_EQ(descriptions[2].value().coordinator_id(), "two");
}

TEST_F(Administration, TheLeaderOfTheHighestTermIsAsked) {
  leads("one", 3);
  leads("two", 4);
  const auto asker = client({"gone", "one", "two"});
  EXPECT_EQ(asker.describe().value().coordinator_id(), "two");
  v1::CoordinatorAddress fourth;
  fourth.set_id("four");
  fourth.set_raft_address("host:7000");
  EXPECT_TRUE(asker.add_coordinator(fourth).ok());
  EXPECT_TRUE(asker.remove_coordinator("three").ok());
  EXPECT_TRUE(asker.transfer_leadership("").ok());
  EXPECT_TRUE(asker.drain_worker("worker-1").ok());
  EXPECT_TRUE(asker.release_worker("worker-2").ok());
  EXPECT_THAT(nodes_["two"].administrators.asked,
              ElementsAre("add four at host:7000", "remove three", "transfer to ", "drain worker-1",
                          "release worker-2"));
  EXPECT_TRUE(nodes_["one"].administrators.asked.empty());
}

TEST_F(Administration, ReturnsTheLeadersErrors) {
  leads("one", 1);
  nodes_["one"].administrators.outcome = base::Error{base::ErrorCode::not_found, "no such worker"};
  const base::Status status = client({"one"}).drain_worker("worker-9");
  ASSERT_FALSE(status.ok());
  EXPECT_EQ(status.error().code, base::ErrorCode::not_found);
  EXPECT_EQ(status.error().message, "no such worker");
}

TEST_F(Administration, WithoutALeaderTheErrorListsAllReplies) {
  nodes_["one"].administrators.description.set_role("candidate");
  const auto description = client({"one", "gone"}).describe();
  ASSERT_FALSE(description.ok());
  EXPECT_EQ(description.error().code, base::ErrorCode::unavailable);
  EXPECT_THAT(description.error().message, testing::HasSubstr("one: is a candidate; gone: "));
  EXPECT_EQ(client({"one"}).drain_worker("worker-1").error().code, base::ErrorCode::unavailable);
}

TEST(CoordinatorServerPort, APortThatIsTakenIsRefused) {
  Leader sessions;
  FakeAdministration administrators;
  const Artifacts artifacts = store::make_memory_artifacts();
  const CoordinatorServer::Dependencies deps{sessions, administrators, *artifacts};
  const auto first = CoordinatorServer::start({.listen = "127.0.0.1:0"}, deps);
  ASSERT_TRUE(first.ok());
  EXPECT_NE((*first)->port(), 0);
  const auto second =
      CoordinatorServer::start({.listen = fmt::format("127.0.0.1:{}", (*first)->port())}, deps);
  ASSERT_FALSE(second.ok());
  EXPECT_THAT(second.error().message, testing::HasSubstr("cannot listen"));
  const AdministrationClient asker({.coordinators = {fmt::format("127.0.0.1:{}", (*first)->port())},
                                    .make_channel = open_channels(nullptr),
                                    .describe_timeout = base::kTestTimeout});
  EXPECT_TRUE(asker.describe_each()[0].ok());
}

TEST(RpcStatus, ErrorsKeepTheirCodeAndMessageOverTheWire) {
  for (const auto code :
       {base::ErrorCode::invalid_argument, base::ErrorCode::not_found, base::ErrorCode::conflict,
        base::ErrorCode::too_large, base::ErrorCode::resource_exhausted,
        base::ErrorCode::unavailable, base::ErrorCode::failed_precondition,
        base::ErrorCode::permission_denied, base::ErrorCode::deadline_exceeded,
        base::ErrorCode::cancelled, base::ErrorCode::data_loss, base::ErrorCode::internal}) {
    const base::Error back = from_grpc(to_grpc({code, "why"}));
    EXPECT_EQ(back.code, code);
    EXPECT_EQ(back.message, "why");
  }
}

}  // namespace
}  // namespace zkp::cluster::rpc
