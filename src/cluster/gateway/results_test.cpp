#include <future>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>

#include "cluster/gateway/requests/request_parameters.h"
#include "cluster/gateway/results/stream_watch.h"
#include "cluster/gateway/tasks/proof_request.h"
#include "cluster/gateway/test_gateway.h"

// Tests labels, the filters of lists, the stream of results, and waits for many tasks.
namespace zkp::cluster::gateway::results_test {
namespace {

using namespace std::chrono_literals;
using nlohmann::json;
using task::TaskId;
using testing::HasSubstr;
using Ids = std::vector<std::string>;

class ResultsTest : public GatewayTest {
 protected:
  // Only notifications can end a wait.
  ResultsTest() { options_.poll_interval = 2 * base::kTestTimeout; }
  ~ResultsTest() override { gateway_.reset(); }
  // Starts the gateway with a store that counts its calls.
  void SetUp() override {
    faulty_.set([this](std::string_view call) {
      if (call == "outlines") ++outline_calls_;
      if (call == "heads") ++head_calls_;
      if (call == "read") ++read_calls_;
      return is_cut_ && call == "outlines" ? store::FaultyStore::Fault::not_sent
                                           : store::FaultyStore::Fault::none;
    });
    start_on(faulty_);
  }

  static json addition(const json& labels) {
    json task = json::parse(kAddition);
    task["labels"] = labels;
    return task;
  }
  std::string labelled(const json& labels = json::object()) {
    clock_.advance(1s);
    return submit(addition(labels).dump()).to_string();
  }
  std::string cancelled(const std::string& id) {
    EXPECT_TRUE(store_->tasks().cancel(TaskId::parse(id).value(), clock_.now()).ok());
    return id;
  }
  json get(const std::string& target) {
    const auto reply = client().get("/api/v1/" + target);
    EXPECT_EQ(reply.status, 200U) << reply.body;
    return reply.json();
  }
  static Ids ids_of(const json& items) {
    Ids ids;
    for (const json& item : items) ids.push_back(item.value("task", item).at("task_id"));
    return ids;
  }
  Ids listed(const std::string& query) { return ids_of(get("proof?" + query)["tasks"]); }
  static std::string after(const json& page) {
    return "results?cursor=" + page.at("next_cursor").get<std::string>();
  }

  std::atomic<int> outline_calls_ = 0, head_calls_ = 0, read_calls_ = 0;
  std::atomic<bool> is_cut_ = false;
};

TEST_F(ResultsTest, ATaskShowsItsLabelsAndItsTrace) {
  const json labels{{"order", "42"}, {"note", "<b>\"a\" = \xc3\xa9"}};
  const json task =
      client()
          .post("/api/v1/proof", addition(labels).dump(),
                {{"traceparent", "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"}})
          .json();
  EXPECT_EQ(task["labels"], labels);
  const json stored = get("proof/" + task["task_id"].get<std::string>());
  EXPECT_EQ(stored["labels"], labels);
  EXPECT_EQ(stored["trace_id"], "4bf92f3577b34da6a3ce929d0e0e4736");
  EXPECT_FALSE(get("proof/" + labelled()).contains("labels"));
}

TEST_F(ResultsTest, RefusesLabelsBeyondTheirLimits) {
  json many = json::object();
  for (int i = 0; i < 16; ++i)
    many[std::string(61, 'k') + std::to_string(10 + i)] = std::string(256, 'v');
  labelled(many);
  many["more"] = "";
  const auto expect_error = [&](const json& labels, const std::string& pointer) {
    const auto reply = client().post("/api/v1/proof", addition(labels).dump());
    EXPECT_EQ(reply.status, 422U) << labels;
    EXPECT_EQ(reply.json()["errors"][0]["pointer"], pointer);
  };
  expect_error(many, "/labels");
  expect_error(json::array(), "/labels");
  expect_error({{"order", 42}}, "/labels/order");
  for (const std::string& key : Ids{"a=b", "", std::string(64, 'k')})
    expect_error({{key, "c"}}, "/labels/" + key);
  for (const std::string& value : Ids{"b\nc=d", std::string(257, 'v')})
    expect_error({{"a", value}}, "/labels/a");
}

TEST_F(ResultsTest, LabelsArePartOfARepeatedRequest) {
  const auto post = [&](const std::string& labels) {
    return client().post("/api/v1/proof",
                         R"({"circuit_type": "addition", "private_inputs": [3, 4])" + labels + "}",
                         {{"Idempotency-Key", "once"}});
  };
  const json id = post(R"(, "labels": {"a": "1", "b": "2"})").json()["task_id"];
  EXPECT_EQ(post(R"(, "labels": {"b": "2", "a": "1"})").json()["task_id"], id);
  EXPECT_EQ(post(R"(, "labels": {"a": "1", "b": "3"})").status, 409U);
  EXPECT_EQ(post("").status, 409U);
  // Stored tasks without labels have this digest.
  EXPECT_EQ(
      RequestValues{.circuit_type = "vote"}.fingerprint(fingerprints_),
      fingerprints_.compute(base::as_bytes("values " + std::string(64, '0') + " 5 3 0 vote")));
}

TEST_F(ResultsTest, ListsFilterByLabelsWorkerAndTime) {
  const std::string first = labelled({{"env", "prod"}, {"order", "a=b c"}});
  const std::string second = labelled({{"env", "prod"}}), third = labelled();
  publish(proved_addition());
  run_next();
  EXPECT_EQ(listed("label=env=prod"), (Ids{second, first}));
  EXPECT_EQ(listed("label=env%3Dprod&label=order=a=b+c"), Ids{first});
  EXPECT_EQ(listed("label=env=prod&label=env=test"), Ids{});
  EXPECT_EQ(listed("worker_id=worker-1"), Ids{first});
  EXPECT_EQ(listed("id_suffix=" + second.substr(24)), Ids{second});
  EXPECT_EQ(listed("created_after=2023-11-14T23:13:22+01:00"), (Ids{third, second}));
  EXPECT_EQ(listed("created_before=2023-11-14T22:13:22Z"), Ids{first});
  for (const std::string query :
       {"label=env", "label==a", "label=a=%00", "label=a=%FF", "worker_id=%00", "id_suffix=g",
        "circuit_type=%00", "created_after=yesterday", "created_before=2023-11-14"}) {
    const auto reply = client().get("/api/v1/proof?" + query);
    EXPECT_EQ(reply.status, 400U) << query;
    EXPECT_THAT(reply.json()["detail"].get<std::string>(),
                testing::StartsWith(query.substr(0, query.find('='))));
  }
}

TEST_F(ResultsTest, AListWithOnlyStatusAndCircuitNeverEndsAPageEarly) {
  const auto max_skipped = [](const char* name, const char* value) {
    io::http::Request request;
    request.query = {{"status", "failed"}, {name, value}};
    request.sender = Caller();
    return filter_of(request).value().max_skipped;
  };
  EXPECT_GT(max_skipped("circuit_type", "addition"), std::size_t{1} << 40);
  EXPECT_EQ(max_skipped("worker_id", "worker-1"), 10'000U);
}

TEST_F(ResultsTest, EachListWarnsOfIgnoredParameters) {
  for (const std::string list :
       {"proof", "results", "circuits", "usage", "uploads", "api-keys", "audit-log", "webhooks"}) {
    EXPECT_FALSE(get(list).contains("warnings")) << list;
    EXPECT_EQ(get(list + "?colour=red")["warnings"][0]["parameter"], "colour") << list;
  }
  for (const auto& [query, advice] :
       std::map<std::string, std::string>{{"stauts=failed", "did you mean status?"},
                                          {"labels=a=b", "did you mean label?"},
                                          {"worker=w", "did you mean worker_id?"},
                                          {"createdAfter=x", "did you mean created_after?"},
                                          {"%FF=1", "this list has status"},
                                          {"status=failed&status=cancelled", "only the first"}}) {
    const json warnings = get("proof?label=a=1&label=b=2&" + query)["warnings"];
    ASSERT_EQ(warnings.size(), 1U) << query;
    EXPECT_THAT(warnings[0]["detail"].get<std::string>(), HasSubstr(advice));
  }
}

TEST_F(ResultsTest, TheStreamResumesAtEachCursor) {
  const std::string proved = labelled({{"order", "1"}}), late = labelled(), early = labelled();
  publish(proved_addition());
  cancelled(early);
  const json now = get("results?from=now");
  EXPECT_EQ(now["results"], json::array());
  complete(run_next(), proved_addition().proof);
  cancelled(late);

  const json page = get("results?limit=2");
  EXPECT_EQ(ids_of(page["results"]), (Ids{early, proved}));
  EXPECT_EQ(page["results"][1]["task"]["result"], get("proof/" + proved)["result"]);
  EXPECT_EQ(page["results"][0]["cursor"], now["next_cursor"]);
  EXPECT_EQ(page["has_more"], true);
  const json last = get(after(page) + "&from=now");
  EXPECT_EQ(ids_of(last["results"]), Ids{late});
  EXPECT_EQ(last["has_more"], false);
  EXPECT_EQ(get(after(last))["next_cursor"], last["next_cursor"]);
  for (const std::string filter : {"label=order=1", "status=completed"}) {
    const json filtered = get("results?" + filter);
    EXPECT_EQ(ids_of(filtered["results"]), Ids{proved});
    EXPECT_EQ(filtered["next_cursor"], last["next_cursor"]);
  }
  EXPECT_EQ(get("results?circuit_type=vote")["results"], json::array());
  std::string damaged = after(last);
  damaged[20] ^= 3;
  for (const std::string& target :
       Ids{damaged, "results?from=later", "results?status=pending", "results?circuit_type=vote@1"})
    EXPECT_EQ(client().get("/api/v1/" + target).status, 400U) << target;
}

TEST_F(ResultsTest, ALongPollSleepsThroughOtherTasks) {
  const std::string wanted = labelled({{"order", "1"}}), other = labelled();
  auto page = std::async([&] { return get("results?wait=60s&label=order=1"); });
  ASSERT_TRUE(base::eventually([&] { return head_calls_ == 1; }));
  const store::Submission foreign{
      .id = TaskId::make(clock_.now(), random_), .project = {"other"}, .statement = {"test/1"}};
  ASSERT_TRUE(store_->tasks().submit(foreign, 100).ok());
  cancelled(foreign.id.to_string());
  ASSERT_TRUE(base::eventually([&] { return head_calls_ >= 2; }));
  EXPECT_EQ(read_calls_, 1);
  cancelled(other);
  ASSERT_TRUE(base::eventually([&] { return read_calls_ == 2; }));
  cancelled(wanted);
  EXPECT_EQ(ids_of(page.get()["results"]), Ids{wanted});
}

TEST_F(ResultsTest, AProjectWhoseReadersWereWokenRestsAlone) {
  boost::asio::io_context loop;  // It must outlive the watch's thread.
  StreamWatch watch(*store_, 1ms, 1h);
  const auto is_woken = [&](const char* project, std::chrono::milliseconds max_wait) {
    loop.restart();
    const statement::ProjectId id{project};
    // No stream has this position, so each wait could end at once.
    auto result =
        boost::asio::co_spawn(loop, watch.wait(id, 99, max_wait), boost::asio::use_future);
    loop.run();
    return result.get();
  };
  EXPECT_TRUE(is_woken("busy", base::kTestTimeout));
  EXPECT_FALSE(is_woken("busy", 200ms));
  EXPECT_TRUE(is_woken("other", base::kTestTimeout));
}

TEST_F(ResultsTest, ALongPollIsAnsweredWhenTheGatewayStops) {
  auto page = std::async([&] { return get("results?wait=60s"); });
  ASSERT_TRUE(base::eventually([&] { return head_calls_ == 1; }));
  gateway_->stop();
  EXPECT_EQ(page.get()["results"], json::array());
}

TEST_F(ResultsTest, ACursorThatHasMissedTasksGets410AndAWayOn) {
  const json empty = get("results");
  cancelled(labelled());
  const std::string kept = cancelled(labelled());
  ASSERT_EQ(store_->tasks().remove_finished(kTerm, clock_.now(), 10).value(), 1U);
  const auto reply = client().get("/api/v1/" + after(empty));
  EXPECT_EQ(reply.status, 410U);
  EXPECT_EQ(reply.json()["type"], "urn:zkp:problem:cursor_expired");
  EXPECT_EQ(ids_of(get(after(reply.json()))["results"]), Ids{kept});
  const std::string last_id = empty["next_cursor"];
  EXPECT_EQ(client().get("/api/v1/results/events", {{"Last-Event-ID", last_id}}).status, 410U);
}

TEST_F(ResultsTest, ACursorFromBeforeARestoreGets410EvenAtTheSameTask) {
  const std::string first = labelled(), second = labelled(), third = labelled();
  const auto backup = store::make_memory_store();
  store::copy_memory_store({.from = *store_, .to = *backup});
  cancelled(first);
  cancelled(second);
  const json before = get("results");
  store::copy_memory_store({.from = *backup, .to = *store_});
  cancelled(third);
  cancelled(second);
  const json problem = client().get("/api/v1/" + after(before)).json();
  EXPECT_EQ(problem["type"], "urn:zkp:problem:database_restored");
  EXPECT_EQ(ids_of(get(after(problem))["results"]), (Ids{third, second}));
}

TEST_F(ResultsTest, EventsResumeAtTheirIds) {
  const auto open = [&](io::http::TestClient& stream, const std::string& headers) {
    stream.send("GET /api/v1/results/events?from=now&label=a=1 HTTP/1.0\r\n" + headers + "\r\n");
    EXPECT_THAT(stream.read_until("\r\n\r\n"), HasSubstr("text/event-stream"));
  };
  cancelled(labelled({{"a", "1"}}));
  auto stream = client(), again = client();
  open(stream, "");
  EXPECT_THAT(stream.read_until("\n\n"), HasSubstr("\nevent: cursor\n"));
  const std::string first = cancelled(labelled({{"a", "1"}}));
  const std::string event = stream.read_until("\n\n");
  EXPECT_THAT(event, HasSubstr("\nevent: result\ndata: {\"task_id\":\"" + first));
  cancelled(labelled());
  EXPECT_THAT(stream.read_until("\n\n"), HasSubstr("\nevent: cursor\n"));
  const std::string missed = cancelled(labelled({{"a", "1"}}));
  open(again, "Last-Event-ID: " + event.substr(4, event.find('\n') - 4) + "\r\n");
  EXPECT_THAT(again.read_until("\n\n"), HasSubstr(missed));
}

TEST_F(ResultsTest, ABatchWaitsForAllItsTasksWithTwoQueries) {
  publish(proved_addition());
  json tasks(20, addition({{"batch", "7"}}));
  tasks[3] = json::object();
  auto reply = std::async([&] {
    return client().post("/api/v1/proofs?wait=60s", json{{"tasks", tasks}}.dump()).json();
  });
  ASSERT_TRUE(base::eventually([&] { return outline_calls_ == 1; }));
  for (int i = 0; i < 19; ++i) complete(run_next(), proved_addition().proof);
  const json batch = reply.get();
  EXPECT_LE(outline_calls_, 2);
  EXPECT_EQ(batch["remaining"], json::array());
  EXPECT_EQ(batch["results"][3]["problem"]["status"], 422);
  EXPECT_EQ(batch["results"][19]["task"]["result"]["public_signals"], json({"7"}));
  EXPECT_EQ(batch["results"][19]["task"]["labels"]["batch"], "7");
}

TEST_F(ResultsTest, AWaitGoesOnWithTheRemainingTasks) {
  const std::string two = json{{"tasks", json(2, json::parse(kAddition))}}.dump();
  EXPECT_FALSE(client().post("/api/v1/proofs", two).json().contains("remaining"));
  EXPECT_EQ(client().post("/api/v1/proofs?wait=soon", two).status, 400U);
  is_cut_ = true;
  EXPECT_EQ(client().post("/api/v1/proofs?wait=60s", two).json()["remaining"].size(), 2U);
  is_cut_ = false;
  const json batch = client().post("/api/v1/proofs?wait=1ms", two).json();
  const Ids ids = ids_of(batch["results"]);
  EXPECT_EQ(batch["remaining"], json(ids));

  const auto wait = [&](const std::string& query, const Ids& wanted) {
    return client().post("/api/v1/proofs/wait" + query, json{{"task_ids", wanted}}.dump());
  };
  const std::string unknown = TaskId::make(clock_.now(), random_).to_string();
  cancelled(ids[1]);
  const json partly = wait("", {ids[1], unknown, ids[0], ids[1]}).json();
  EXPECT_EQ(ids_of(partly["tasks"]), Ids{ids[1]});
  EXPECT_EQ(partly["remaining"], json::array({ids[0]}));
  EXPECT_EQ(partly["not_found"], json::array({unknown}));
  outline_calls_ = 0;
  auto all = std::async([&] { return wait("?wait=60s", {ids[1], unknown, ids[0]}).json(); });
  ASSERT_TRUE(base::eventually([&] { return outline_calls_ == 1; }));
  cancelled(ids[0]);
  EXPECT_EQ(ids_of(all.get()["tasks"]), (Ids{ids[1], ids[0]}));
  for (const Ids& wrong : {Ids{}, Ids{"7"}, Ids(1001, unknown)})
    EXPECT_EQ(wait("", wrong).status, 422U);
}

TEST_F(ResultsTest, LargeResultsComeInSeveralResponses) {
  publish(proved_addition());
  const Ids ids{labelled(), labelled()};
  task::JsonProof large = proved_addition().proof;
  large.public_signals_json = json::array({std::string(3 << 20, '1')}).dump();
  for (int i = 0; i < 2; ++i) complete(run_next(), large);
  EXPECT_EQ(get("results")["results"].size(), 1U);
  const json waited = client().post("/api/v1/proofs/wait", json{{"task_ids", ids}}.dump()).json();
  EXPECT_EQ(waited["remaining"], json::array({ids[1]}));
}

}  // namespace
}  // namespace zkp::cluster::gateway::results_test
