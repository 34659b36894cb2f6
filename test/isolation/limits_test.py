"""What one project can cost the others is bounded before the work is done."""

import contextlib
import json
import re
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from expensive import MIB
from harness import WORKERS, wait_until
from harness.operated import TINY, padded, vote
from shared import Shared
from tenant import Tenant, tree, witness_of, witness_with_values


def statuses(batch):
    return [each.get("problem", {"status": 202})["status"] for each in batch.body["results"]]


class Limits(Shared):
    def cpu_ticks_of_gateway(self):
        fields = Path(f"/proc/{self.cluster.pid('api-gateway')}/stat").read_text().rpartition(")")[2].split()
        return int(fields[11]) + int(fields[12])

    def test_a_witness_must_have_the_size_of_its_circuit(self):
        self.up()
        tenant = self.tenant_with_vote()
        for witness in (witness_with_values(200_000), padded(witness_of(2), 6 * MIB), witness_of(2) + bytes(5000)):
            for answer in (tenant.begin(witness, "vote"), tenant.submit_witness("vote", witness), tenant.begin(witness, "vote", "share")):
                self.assertEqual((answer.status, answer.body.get("reason")), (422, "mismatch"), answer)
        self.assertEqual(tenant.begin(witness_with_values(200_000), "test/1").status, 422)
        self.assertEqual(tenant.submit_witness("vote", witness_with_values(20)).status, 422)
        self.assertEqual(self.sql("SELECT (SELECT count(*) FROM uploads) + (SELECT count(*) FROM tasks)"), "0")
        self.assertEqual(tenant.ended(tenant.submit_witness("vote", witness_of(2)).body["task_id"])["status"], "completed")

    def test_a_task_that_kills_workers_ends(self):
        self.up(ZKP_HEARTBEAT_MS="250", ZKP_HEARTBEATS_MISSED="8")
        tenant = self.tenant_with_vote()
        task = tenant.submit(vote(10**12)).body["task_id"]
        for attempt in range(1, 5):

            def runs(attempt=attempt):
                found = tenant.call("GET", f"proof/{task}")
                return found["status"] == "running" and found["attempts"] >= attempt and found["worker_id"]

            worker = wait_until("the task runs", runs)
            self.cluster("kill", worker)
            self.cluster("start", worker)
        self.assertEqual(tenant.ended(task).get("error", {}).get("code"), "attempts_exhausted")
        self.assertEqual(tenant.call("GET", "circuits/vote")["status"], "trial")

    def test_tasks_beyond_the_quota_cost_no_hashes(self):
        """It compares processor time, which a busy machine hardly changes."""
        self.up_without_workers()
        greedy, modest = self.tenant("--max-pending", "1"), self.tenant()
        start = self.cpu_ticks_of_gateway()
        self.assertEqual(statuses(modest.submit_batch([tree(1024)] * 25)), [202] * 25)
        accepted = self.cpu_ticks_of_gateway() - start
        self.assertEqual(statuses(greedy.submit_batch([tree(1024)] * 200)), [202] + [429] * 199)
        self.assertLess(self.cpu_ticks_of_gateway() - start, 3 * accepted)

    def test_unknown_names_in_a_batch_read_few_circuits(self):
        self.up()
        tenant = self.tenant_with_vote(name="many")
        self.copy_circuit("many", "vote", 300)
        answer = tenant.submit_batch([vote(name=f"copy-{number}x") for number in range(1000)])
        self.assertEqual(statuses(answer), [404] * 1000)
        self.restart("api-gateway")  # PostgreSQL publishes the counts of a connection at its end.
        read = self.sql("SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_user_tables WHERE relname = 'circuits'")
        self.assertLess(int(read), 50_000)

    def test_a_batch_within_all_limits_is_accepted(self):
        self.up_without_workers()
        tenant = self.tenant()
        self.assertEqual(statuses(tenant.submit_batch([{"circuit_type": "test", "public_inputs": ["1" * 76] * 64}] * 1000)), [202] * 1000)

    def test_a_witness_in_one_request_counts_for_the_quota(self):
        self.up_without_workers(ZKP_MAX_PROJECT_MIB="10")
        tenant = self.tenant_with_vote()
        self.allow_padded_witnesses()
        self.assertEqual(tenant.submit_witness("vote", padded(witness_of(2), 40 * MIB)).status, 429)
        answers = [tenant.submit_witness("vote", padded(witness_of(2), 4 * MIB)).status for _ in range(3)]
        self.assertEqual(answers, [202, 202, 429])

    def test_versions_and_keys_of_built_in_circuits_have_quotas(self):
        self.up(ZKP_MAX_PROJECT_MIB="1", ZKP_MAX_PROJECT_VERSIONS="2")
        tenant = self.tenant()
        self.assertEqual([tenant.register(name).status for name in ("a", "b", "c", "a")], [201, 201, 429, 200])
        tenant.call("DELETE", "circuits/b")
        self.assertEqual(tenant.register("c").status, 201)
        self.assertEqual(statuses(tenant.submit_batch([TINY, tree(32), tree(64)])), [202, 429, 429])
        self.assertEqual(tenant.submit(tree(32)).status, 429)


class Steps(Shared):
    def test_an_upload_gets_a_task_or_a_deletion(self):
        self.up(ZKP_CORS_ORIGIN="https://shop.example")
        owner = self.tenant()
        self.assertEqual([owner.register("vote", key).status for key in ("first", "second")], [201, 201])
        token = owner.call("POST", "tokens", {"circuits": ["vote"], "origin": "https://shop.example", "most_requests_per_second": 1000})
        visitor = self.enterContext(contextlib.closing(Tenant(owner.url, token["token"], {"Origin": "https://shop.example"})))
        with ThreadPoolExecutor(2) as pool:
            for _ in range(40):
                upload = visitor.upload(witness_of(2), "vote")
                submitting = pool.submit(visitor.submit, {"circuit_type": "vote", "upload_id": upload})
                deleted = pool.submit(visitor.ask, "DELETE", f"uploads/{upload}").result()
                self.assertNotEqual(submitting.result().status < 300, deleted.status < 300, (submitting.result(), deleted))
                if deleted.status >= 300:
                    self.assertEqual(owner.ended(upload)["status"], "completed")
        self.assertEqual(owner.call("GET", "circuits/vote")["circuit"], "vote@1")

    def test_a_part_that_meets_a_deletion_gets_404(self):
        self.up()
        tenant = self.tenant_with_vote()
        self.sql("""
            CREATE FUNCTION wait_for_deletion() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
              WHILE EXISTS (SELECT FROM artifact_uploads u WHERE u.id = NEW.upload_id) LOOP PERFORM pg_sleep(0.01); END LOOP;
              RETURN NEW;
            END $$;
            CREATE TRIGGER waits BEFORE INSERT ON artifact_chunks FOR EACH ROW EXECUTE FUNCTION wait_for_deletion()""")
        upload = tenant.begin(witness_of(2), "vote").body["upload_id"]
        with ThreadPoolExecutor(1) as pool:
            sent = pool.submit(tenant.put, upload, 0, witness_of(2))
            wait_until("the part is written", lambda: self.sql(f"SELECT count(*) FROM artifact_uploads WHERE part_of = '{upload}'") == "1")
            self.sql(f"DELETE FROM uploads; DELETE FROM artifact_uploads WHERE part_of = '{upload}'")  # as another gateway does
            self.assertEqual((sent.result().status, sent.result().body.get("reason")), (404, "upload_lost"))

    def test_a_lost_part_does_not_count_against_the_circuit(self):
        self.up_without_workers()
        tenant = self.tenant()
        self.assertEqual([tenant.register("vote", key).status for key in ("first", "second")], [201, 201])
        upload = tenant.upload(witness_of(2), "vote")
        self.assertEqual(tenant.submit({"circuit_type": "vote", "upload_id": upload}).status, 202)
        self.sql("DELETE FROM artifact_uploads WHERE part_of IS NOT NULL")
        self.each("start", *WORKERS)
        self.assertEqual(tenant.ended(upload)["error"]["code"], "invalid_input")
        circuit = tenant.call("GET", "circuits/vote")
        self.assertEqual((circuit["circuit"], circuit["status"]), ("vote@1", "trial"))

    def test_registrations_succeed_while_other_circuits_are_deleted(self):
        self.up()
        tenant = self.tenant()
        self.assertEqual({tenant.register(f"old-{number}", f"key-{number}").status for number in range(40)}, {201})
        with ThreadPoolExecutor(1) as pool:
            deleting = pool.submit(lambda: {tenant.ask("DELETE", f"circuits/old-{number}").status for number in range(40)})
            registered = set()
            while not deleting.done():
                registered.add(tenant.register("new").status)
        self.assertEqual((deleting.result(), registered - {200}), ({200}, {201}))

    def test_repeated_requests_get_their_first_answers_after_a_deletion(self):
        self.up()
        tenant = self.tenant_with_vote()
        upload = {"circuit_type": "vote", "upload_id": tenant.upload(witness_of(2), "vote")}

        def submit_all():
            single = [tenant.submit(vote(), "one").body, tenant.submit(upload, "two").body]
            return [
                task.get("task_id")
                for task in single + [each.get("task", {}) for each in tenant.submit_batch([vote()] * 2, "three").body["results"]]
            ]

        tasks = submit_all()
        self.assertEqual({tenant.ended(task)["status"] for task in tasks}, {"completed"})
        tenant.call("DELETE", "circuits/vote")
        self.assertEqual(submit_all(), tasks)

    def test_the_proofs_of_a_deleted_circuit_verify(self):
        self.up()
        tenant = self.tenant_with_vote()
        result = tenant.prove(vote())["result"]
        tenant.call("DELETE", "circuits/vote")
        wanted = {"circuit_type": "vote@1", "proof": result["proof"], "public_signals": result["public_signals"]}
        self.assertTrue(tenant.call("POST", "verify", wanted)["verified"])
        self.assertFalse(tenant.call("POST", "verify", {**wanted, "public_signals": ["1", "1"]})["verified"])
        self.assertEqual(self.tenant().ask("POST", "verify", wanted).status, 404)

    def test_only_an_upload_passes_as_an_upload_id(self):
        self.up()
        tenant = self.tenant_with_vote()
        task = tenant.prove(vote())["task_id"]
        used = tenant.prove({"circuit_type": "vote", "upload_id": tenant.upload(witness_of(2), "vote")})["task_id"]
        for name, upload in (("nonsense", task), ("vote", task), ("nonsense", used)):
            self.assertIn(tenant.submit({"circuit_type": name, "upload_id": upload}).status, (404, 409))

    def test_open_uploads_are_listed_and_end_with_their_circuit(self):
        self.up()
        tenant = self.tenant_with_vote()
        upload = tenant.begin(witness_of(2), "vote").body["upload_id"]
        self.assertEqual([each["upload_id"] for each in tenant.call("GET", "uploads")["uploads"]], [upload])
        self.assertEqual(self.tenant().call("GET", "uploads")["uploads"], [])
        tenant.call("DELETE", "circuits/vote")
        self.assertEqual(tenant.call("GET", "uploads")["uploads"], [])


class Metrics(Shared):
    def test_a_key_gets_the_metrics_of_its_own_project(self):
        self.up()
        acme, other = self.tenant(name="acme"), self.tenant(name="other")
        acme.register("secret_merger")
        acme.prove(vote(name="secret_merger"))
        other.prove(TINY)

        def projects_in(tenant):
            return set(re.findall(r'project="(\w+)"', tenant.call("GET", "/metrics")))

        wait_until("both tasks are counted", lambda: "other" in projects_in(other))
        self.assertEqual(projects_in(other), {"other"})
        self.assertNotIn("zkp_tasks", other.call("GET", "/metrics"))
        scraper = self.tenant("--all-metrics", role="read")
        self.assertEqual(projects_in(scraper), {"acme", "other"})
        self.assertEqual(scraper.ask("GET", "cluster").status, 403)
        self.assertEqual(other.ask("POST", "api-keys", {"role": "admin", "label": "a", "all_metrics": True}).status, 422)
        self.assertNotIn("secret_merger", json.dumps([other.call("GET", path) for path in ("cluster", "statistics", "audit-log")]))
