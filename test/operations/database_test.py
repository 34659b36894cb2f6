"""Backups, large tables, poolers and connection strings."""

import json
import shutil

from harness import COORDINATORS, TOP, Service, attempt, wait_until
from harness.operated import AS_POSTGRES, TINY, ZKP, Operated, vote
from harness.server import Handler, Server

# Tasks from an hour ago, the finished ones first.
FILL = """
INSERT INTO tasks (id, status, finished_at, project, circuit_type, circuit_id, input_kind, priority, max_attempts, queue_rank,
                   input_bytes, created_at, not_before)
SELECT ('00000000-0000-7000-8000-' || lpad(i::text, 12, '0'))::uuid, CASE WHEN i > 10000 THEN 'pending' ELSE 'cancelled' END,
       CASE WHEN i <= 10000 THEN at END, 'default', 'test', 'test/1', 'signals', 5, 3, i, 0, at, at
FROM generate_series(1, 15000) i, (SELECT now() - interval '1 h' AS at) t;
VACUUM ANALYZE"""
ROWS_READ = """
SELECT (SELECT sum(seq_tup_read) FROM pg_stat_user_tables WHERE relname ~ 'tasks')
     + (SELECT sum(idx_tup_read) FROM pg_stat_user_indexes WHERE relname ~ 'tasks')"""


class Receiver(Handler):
    def do_POST(self):
        self.read_body()
        self.server.paths.append(self.path)
        self.answer(200)


class Backups(Operated):
    def restore(self, dump):
        others = "user=postgres dbname=postgres"
        self.cluster.sql("CREATE DATABASE restored OWNER zkp_user", others)
        self.cluster.sql(dump, "dbname=restored")
        self.cluster.sql("DROP DATABASE zkp_network WITH (FORCE); ALTER DATABASE restored RENAME TO zkp_network", others)

    def problems(self):
        return [problem["code"] for problem in self.api.get("/api/v1/cluster")["problems"]]

    def test_after_a_restore_no_worker_is_blamed_and_revoked_keys_are_mentioned(self):
        self.up()
        self.cluster("remove", "worker-2")
        dump = self.cluster.dump()
        self.completes(self.accepted())
        self.assertNotIn("database_restored", self.problems())
        self.each("stop", "api-gateway", *COORDINATORS)
        self.restore(dump)
        self.up()
        task = self.accepted()
        wait_until("the key is judged", lambda: "worker_quarantined" in self.problems() or self.sql("SELECT 1 FROM attempts"))
        self.assertEqual(self.problems(), ["database_restored"])
        self.assertIn("revoked after the dump work again", self.cluster("logs", "api-gateway"))
        self.waits_for(task, "declined")
        shutil.rmtree(self.cluster.folder / "worker-1/first-keys")
        self.completes(task)

    def test_after_a_restore_a_webhook_waits_until_it_is_resumed(self):
        receiver = self.enterContext(Server(Receiver))
        receiver.paths = []
        self.up(ZKP_WEBHOOK_DESTINATIONS=receiver.url)
        self.completes(self.accepted())

        def add(name):
            return json.loads(self.zkp_ok(self.api, "webhooks", "add", f"{receiver.url}/{name}", "--json"))["webhook_id"]

        kept, removed = add("kept"), add("removed")
        dump = self.cluster.dump()
        self.zkp_ok(self.api, "webhooks", "remove", removed)
        self.each("stop", "api-gateway", *COORDINATORS)
        self.restore(dump)
        self.up()
        add("new")
        self.completes(self.accepted())
        wait_until("the new webhook delivers", lambda: receiver.paths)
        self.assertEqual(self.problems(), ["database_restored", "webhook_stopped", "webhook_stopped"])
        self.zkp_ok(self.api, "webhooks", "resume", kept)
        wait_until("the resumed webhook delivers", lambda: len(receiver.paths) > 1)
        self.assertEqual(receiver.paths, ["/new", "/kept"])
        self.assertEqual(self.api.get(f"/api/v1/webhooks/{removed}")["state"], "restored")

    def test_the_key_of_a_built_in_circuit_is_replaced_while_the_network_runs(self):
        self.up()
        self.cluster("remove", "worker-2")
        first = self.completes(self.accepted())["result"]
        self.assertNotEqual(self.zkp(self.api, "cluster", "replace-key", "test/9", "--database", self.cluster.database).returncode, 0)
        self.assertIn("zkp worker forget-key test/1", self.operator("cluster", "replace-key", "test/1"))
        task = self.accepted()
        self.waits_for(task, "declined")
        self.zkp_ok(self.api, "worker", "forget-key", "test/1", "--data-dir", self.cluster.folder / "worker-1")
        second = self.completes(task)["result"]

        def verifies(result):
            body = {"circuit_type": "test/1", "proof": result["proof"], "public_signals": result["public_signals"]}
            return self.api.call("POST", "/api/v1/verify?allow_insecure_setup=true", json.dumps(body).encode())["verified"]

        self.assertEqual([verifies(first), verifies(second)], [False, True])
        self.assertIn("discarded the key of test/1", self.operator("keys", "log"))
        self.assertEqual(self.problems(), [])

    def test_a_name_that_a_restore_has_lost_can_have_another_circuit(self):
        self.up()
        dump = self.cluster.dump()
        self.register(self.api)
        self.completes(self.accepted(vote()))
        self.restore(dump)
        wait_until("the database is back", lambda: self.api.send("GET", "/api/v1/circuits/vote")[0] == 404)
        self.register(self.api, key="second")
        self.completes(self.accepted(vote()))


class LargeTables(Operated):
    def test_nothing_reads_all_finished_or_waiting_tasks(self):
        self.up(ZKP_MAX_PENDING="100000")
        self.completes(self.accepted())
        self.api.key = self.operator("keys", "create", "--role", "admin", "--max-pending", "9000")
        self.each("stop", "worker-1", "worker-2")

        def rows_read():  # a session reports when it ends
            self.each("stop", "api-gateway", *COORDINATORS)
            wait_until("all have left", lambda: not self.sql("SELECT 1 FROM pg_stat_activity WHERE usename = 'zkp_user'"))
            return int(self.sql(ROWS_READ))

        self.each("stop", *COORDINATORS)
        self.sql(FILL)
        # The planner believes that all tasks have one circuit.
        without_key = self.api.submit({"circuit_type": "addition", "private_inputs": ["1", "2"]})
        self.api.call("DELETE", f"/api/v1/proof/{without_key}")
        before = rows_read()
        self.each("start", *COORDINATORS, "api-gateway")
        leader = self.leader()
        self.api.submit(TINY)
        for path in ("statistics?period=15m", "proof", "proof?status=completed", "proof?circuit_type=other", "cluster"):
            self.api.get(f"/api/v1/{path}")
        wait_until("the leader has counted", lambda: " 5001\n" in self.cluster("curl", leader, "/metrics"))
        self.assertLess(rows_read() - before, 2000)

    def test_an_upgrade_requeues_tasks_without_reading_the_finished_ones(self):
        self.cluster("start", "postgres")
        self.operator("keys", "list")
        # After a restore or a new version of PostgreSQL, the planner has no statistics.
        self.sql(f"""
            SET session_replication_role = replica; {FILL.replace("VACUUM ANALYZE", "")}
            UPDATE tasks SET status = 'running', worker_id = 'worker-1' WHERE queue_rank > 14800;
            INSERT INTO attempts SELECT id, 0, 'worker-1', 0, created_at, NULL, finished_at FROM tasks WHERE status <> 'pending'""")
        rows = self.sql("""
            BEGIN; SELECT FROM schema_version s, set_config('zkp.protocol', s.protocol::text, true); SELECT FROM release_all_tasks();
            SELECT sum(seq_tup_read + idx_tup_fetch) FROM pg_stat_xact_user_tables WHERE relname IN ('tasks', 'attempts'); COMMIT""")
        self.assertLess(int(rows), 5000)
        self.assertEqual(self.sql("SELECT count(*) FROM tasks WHERE status = 'running'"), "0")


class Connections(Operated):
    def pgbouncer(self, mode):
        self.cluster("start", "postgres")
        folder = self.cluster.folder / "postgres"
        (self.folder / "users").write_text('"zkp_user" ""\n')
        settings = (TOP / "deployments/postgres/pgbouncer.ini").read_text().replace("= session", f"= {mode}")
        settings += f"unix_socket_dir = {folder}\nauth_type = trust\nauth_file = {self.folder}/users\n[databases]\n* = host={folder}\n"
        (self.folder / "pgbouncer.ini").write_text(settings)
        pooler = self.enterContext(Service(self.folder / "pgbouncer.log", *AS_POSTGRES, "pgbouncer", self.folder / "pgbouncer.ini"))
        self.assertTrue(pooler.says("process up"), pooler.log.read_text())
        return f"{self.cluster.database} port=6432"

    def test_session_pooling_works(self):
        self.up(ZKP_CLUSTER_DATABASE=self.pgbouncer("session"))
        self.completes(self.accepted())

    def test_transaction_pooling_is_refused_with_advice(self):
        refused = attempt(ZKP, "keys", "list", "--database", self.pgbouncer("transaction"))
        self.assertIn("Use pool_mode = session", refused.stderr)
        self.assertEqual(self.sql("SELECT to_regclass('tasks')"), "")

    def test_a_malformed_url_ends_the_program_without_its_password(self):
        with Service(self.folder / "log", ZKP, "keys", "list", "--database", "postgresql://ann:50%off@localhost/zkp") as keys:
            keys.says("\n")
            self.assertNotIn("50%off", keys.log.read_text())
            self.assertIn("%25", keys.log.read_text())
            self.assertNotEqual(keys.process.wait(), 0)

    def test_the_cas_of_the_system_are_used(self):
        certificate, key = self.certificate("localhost")
        self.cluster("start", "postgres")
        self.cluster("stop", "postgres")
        data = self.cluster.folder / "postgres/data"
        shutil.chown(key, data.owner())
        server = (data / "postmaster.opts").read_text().split()[0]
        port = str(self.cluster.port("spare-1"))
        tls = ["--ssl=on", f"--ssl_cert_file={certificate}", f"--ssl_key_file={key}", "-p", port, "-k", data]
        postgres = self.enterContext(Service(self.folder / "postgres.log", *AS_POSTGRES, server, "-D", data, *tls))
        self.addCleanup(lambda: (postgres.process.terminate(), postgres.process.wait()))
        self.assertTrue(postgres.says("ready to accept"), postgres.log.read_text())
        url = f"postgresql://zkp_user@localhost:{port}/zkp_network?sslmode=verify-full&sslrootcert=system"
        for settings, outcome in (({"SSL_CERT_FILE": certificate}, "no API keys"), ({}, "certificate verify failed")):
            with Service(self.folder / "log", ZKP, "keys", "list", "--database", url, settings=settings) as keys:
                self.assertIn(outcome, keys.says(".*\n")[0])
