#include "cluster/client/views/views.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace zkp::cluster::client {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

TEST(TaskText, ShowsWhatATaskHas) {
  const std::string text = describe_task(Json::parse(R"({
      "task_id": "0198-1", "status": "failed", "circuit": "vote@1", "attempts": 2, "progress": 0,
      "created_at": "2026-11-23T20:21:20.123Z", "queue_ms": 1500,
      "error": {"code": "unsatisfied", "message": "line 7", "advice": "Correct the inputs"},
      "history": [{"attempt": 1, "worker_id": "w1", "outcome": "released", "ended_at": "2026-11-23T20:22:00.000Z"},
                  {"attempt": 2, "worker_id": "w2", "assigned_at": "2026-11-23T20:23:00.000Z"}]})"),
                                         cli::kAnyWidth);
  EXPECT_EQ(text,
            "Task        0198-1\n"
            "State       failed\n"
            "Error       line 7\n"
            "What to do  Correct the inputs\n"
            "Circuit     vote@1\n"
            "Submitted   2026-11-23 20:21:20 UTC\n"
            "Waited      1.5 s\n"
            "Attempt 1   w1: released 2026-11-23 20:22:00 UTC\n"
            "Attempt 2   w2: under way since 2026-11-23 20:23:00 UTC\n");
}

TEST(TaskText, ShowsLabelsStagesAndTheTrace) {
  const Json task = Json::parse(R"({
      "labels": {"order": "42", "city": "Köln"}, "trace_id": "0af7", "key_prepared": true,
      "references_used": false,
      "stages": {"waiting_ms": 1500.2, "key_ms": 0.04, "program_ms": 0.26, "witness_ms": 3,
                 "proof_ms": 67.4, "verification_ms": 1.26, "storing_ms": 12.7}})");
  EXPECT_EQ(describe_task(task, cli::kAnyWidth),
            "Labels        order=42 city=Köln\n"
            "Stages        waiting 1.5 s, key 0.0 ms, program 0.3 ms, witness 3.0 ms, proof 67 ms, "
            "verification 1.3 ms, storing 13 ms\n"
            "Prepared key  used\n"
            "References    not used\n"
            "Trace         0af7\n");
}

TEST(TaskText, LabelsStayText) {
  const Json task = Json::parse(R"({
      "task_id": "0198-1", "status": "failed", "circuit": "vote@1", "error": {"message": "a\nb"},
      "completed_at": "2026-11-23T20:21:20.123Z",
      "labels": {"a": "1 b=2", "c": "\u001b[2J\u009b{}", "d": "\u202etxt"}})");
  const std::string labels = R"(a="1 b=2" c=?[2J?{} d="\u202etxt")";
  EXPECT_EQ(finished_task_line(task),
            "2026-11-23 20:21:20  0198-1  failed     vote@1  " + labels + "  a b\n");
  EXPECT_THAT(describe_task(task, cli::kAnyWidth), HasSubstr(labels));
  EXPECT_THAT(describe_tasks({{"tasks", Json::array({task})}}, cli::kAnyWidth), HasSubstr(labels));
}

TEST(AccountText, ListsTheResultsOfABatch) {
  const Json batch = Json::parse(R"({"results": [
      {"task": {"task_id": "0198-1", "status": "pending", "circuit": "vote@1"}},
      {"problem": {"detail": "the queue is full"}}]})");
  EXPECT_EQ(describe_batch(batch, cli::kAnyWidth),
            "INDEX  TASK    STATE    CIRCUIT  PROBLEM\n"
            "0      0198-1  pending  vote@1\n"
            "1              refused           the queue is full\n");
}

TEST(AccountText, ShowsUsageWithItsTotal) {
  const Json page = Json::parse(R"({"complete": false, "total": {"proofs": 2000}, "usage": [
      {"circuit": "vote@1", "deleted": true, "proofs": 1234, "worker_seconds": 2.5,
       "input_bytes": 512}]})");
  EXPECT_THAT(
      describe_usage(page, cli::kAnyWidth),
      AllOf(HasSubstr("not counted yet"), HasSubstr("vote@1 (deleted)  1,234"), HasSubstr("2.5"),
            HasSubstr("0.5 KiB"), HasSubstr("total             2,000"), Not(HasSubstr("DAY"))));
}

TEST(AccountText, ShowsTheUsageOfAllProjects) {
  const Json page = Json::parse(R"({"complete": true, "total": {"proofs": 9}, "projects": [
      {"project": "bank", "proofs": 2}, {"project": "shop", "proofs": 7}]})");
  EXPECT_THAT(
      describe_usage_of_projects(page, cli::kAnyWidth),
      AllOf(HasSubstr("PROJECT  PROOFS"), HasSubstr("shop     7"), HasSubstr("total    9")));
}

TEST(TaskText, ListsTasks) {
  const Json page = Json::parse(R"({"tasks": [
      {"task_id": "0198-1", "status": "running", "progress": 0.5, "circuit": "vote@1"},
      {"task_id": "0198-2", "status": "completed", "circuit": "test/1", "prove_ms": 80}]})");
  EXPECT_EQ(describe_tasks(page, cli::kAnyWidth),
            "TASK    STATE         CIRCUIT  PROVED IN\n"
            "0198-1  running, 50%  vote@1\n"
            "0198-2  completed     test/1   80 ms\n");
  EXPECT_EQ(describe_tasks(Json::parse(R"({"tasks": []})"), cli::kAnyWidth),
            "There are no tasks.\n");
}

TEST(CircuitText, ShowsInputsWithTheirDimensions) {
  const std::string text = describe_circuit(Json::parse(R"({
      "circuit": "vote@2", "circuit_type": "vote", "current": true, "status": "available",
      "proof_system": "plonk", "setup": "development", "constraint_count": 12345,
      "versions": ["vote@1", "vote@2"],
      "input_schema": {"properties": {
        "root": {"type": ["string", "integer"]},
        "path": {"type": "array", "maxItems": 20, "items": {"type": "array", "maxItems": 2, "items": {}}}}}})"),
                                            cli::kAnyWidth);
  EXPECT_THAT(text, AllOf(HasSubstr("`vote` refers to it"), HasSubstr("12,345"),
                          HasSubstr("vote@1, vote@2"), HasSubstr("can forge proofs"),
                          HasSubstr("Proof system  plonk\n"),
                          HasSubstr("Inputs        root\n              path[20][2]\n")));
}

TEST(CircuitText, SaysWhetherARegisteredCircuitHasReferences) {
  Json circuit{{"program_digest", "sha256:p"}};
  EXPECT_THAT(describe_circuit(circuit, cli::kAnyWidth), testing::Not(HasSubstr("References")));
  circuit["has_references"] = false;
  EXPECT_THAT(describe_circuit(circuit, cli::kAnyWidth), HasSubstr("References  none"));
  circuit["has_references"] = true;
  circuit["references_digest"] = "sha256:r";
  EXPECT_THAT(describe_circuit(circuit, cli::kAnyWidth), HasSubstr("References  sha256:r"));
}

TEST(CircuitText, ListsBuiltInAndRegisteredCircuits) {
  const std::string text = describe_circuits(Json::parse(R"({"circuits": [
      {"circuit_type": "test", "statement": "squares", "example": {"constraint_count": 3}},
      {"circuit": "vote@1", "status": "rejected", "failure": "wrong key"}]})"),
                                             cli::kAnyWidth);
  EXPECT_THAT(text, AllOf(HasSubstr("test     built-in"), HasSubstr("squares"),
                          HasSubstr("vote@1   rejected"), HasSubstr("wrong key")));
}

TEST(ClusterText, ShowsProblemsWithAdvice) {
  const Json cluster = Json::parse(R"({
      "coordinators": [{"id": "c1", "role": "leader", "term": 3}],
      "members": [{"id": "c1", "raft_address": "h:7000", "voter": true}],
      "workers": [{"id": "w1", "state": "quarantined", "slots": 2, "used": 0, "memory_bytes": 1073741824,
                   "proof_systems": ["groth16", "plonk"], "reason": "invalid proof"}],
      "problems": [{"severity": "warning", "message": "w1 is in quarantine", "advice": "repair it"}]})");
  EXPECT_EQ(describe_cluster(cluster, cli::kAnyWidth),
            "COORDINATOR  ROLE    TERM\nc1           leader  3\n\n"
            "MEMBER  RAFT    VOTES\nc1      h:7000  yes\n");
  EXPECT_EQ(describe_workers(cluster, cli::kAnyWidth),
            "WORKER  STATE        SLOTS   MEMORY   PROOF SYSTEMS   REASON\n"
            "w1      quarantined  0 of 2  1.0 GiB  groth16, plonk  invalid proof\n");
  EXPECT_EQ(describe_problems(cluster, cli::kAnyWidth),
            "warning  w1 is in quarantine\n         repair it\n");
}

TEST(ActivityText, ShowsRatesOfTheLastFullStep) {
  const std::string text = describe_activity(Json::parse(R"({
      "cluster": {"leader_id": "c1", "workers": [{"id": "w1"}], "capacity": {"total": 8, "used": 3},
                  "queue_depth": 12},
      "statistics": {"step_s": 15, "completed": [30, 45, 2], "failed": [0, 1, 0],
                     "latency_ms": {"p50": [70, 80, null], "p95": [100, 120, null]},
                     "circuits": [{"circuit_type": "vote", "completed": 77, "failed": 1,
                                   "prove_ms": {"p50": 60, "p95": 90}}]},
      "running": {"tasks": []}})"),
                                             cli::kAnyWidth);
  EXPECT_THAT(text, AllOf(HasSubstr("12 tasks wait"), HasSubstr("3 of 8 slots"),
                          HasSubstr("3.0 per second; 77 completed and 1 failed in 45 s"),
                          HasSubstr("80 ms (median), 120 ms (95%)"),
                          HasSubstr("vote     77         1       60 ms   90 ms")));
}

TEST(ActivityText, SaysWhatTheKeyDoesNotAllow) {
  const std::string text = describe_activity(
      Json::parse(
          R"({"cluster": "needs the role admin", "statistics": {}, "running": "needs the role admin"})"),
      cli::kAnyWidth);
  EXPECT_EQ(text, "Not shown  needs the role admin\n");
}

TEST(Views, SurviveAnyAnswer) {
  for (const char* const text :
       {"{}", "[]", "7", "null", R"({"tasks": 1, "circuits": [1], "workers": ["x"],
      "result": [], "error": "x", "coordinators": {"a": 1}, "cluster": [], "statistics": {"completed": "x"}})"}) {
    const Json answer = Json::parse(text);
    for (cli::Describe* const describe :
         {describe_task, describe_tasks, describe_circuit, describe_circuits, describe_cluster,
          describe_workers, describe_problems, describe_keys, describe_audit_log,
          describe_activity}) {
      EXPECT_THAT(describe(answer, 80), Not(HasSubstr("null"))) << text;
    }
  }
}

}  // namespace
}  // namespace zkp::cluster::client
