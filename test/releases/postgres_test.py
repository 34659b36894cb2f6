"""A cluster opens the database and the folders of each release."""

import contextlib
import re
import subprocess

import surface
from fixture import FixtureTest
from harness import COORDINATORS, TOP, Api, Service, attempt, program, run, wait_until
from surface import RELEASES

HELD = "FROM tasks WHERE not_before = '2200-01-01Z'"
WORKER_PORTS = "127.0.0.1:9090,127.0.0.1:9091,127.0.0.1:9092"


@contextlib.contextmanager
def session(cluster, statement):
    """Another client, which keeps the locks of the statement."""
    command = ["psql", "-AtXq", "-vON_ERROR_STOP=1", cluster.database]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as psql:
        print(f"BEGIN; {statement}; SELECT 'done';", file=psql.stdin, flush=True)
        assert "done\n" in psql.stdout
        yield


class Postgres(FixtureTest):
    def node(self, name, kind, *arguments):
        return self.enterContext(Service(self.work / f"{name}.log", program(f"zkp-{kind}"), *arguments))

    def gateway(self, cluster):
        """With the command line of release 1, and --compatibility."""
        return self.node(
            "gateway", "api-gateway", "--database", cluster.database, "--inputs-key", cluster.folder / "inputs.key",
            "--coordinators", WORKER_PORTS, "--listen", "127.0.0.1:0", "--insecure", "--compatibility", "1",
            "--most-body-kib", "20000",
        )  # fmt: skip

    def expect_whole_cluster(self, cluster):
        old_term = int(cluster.sql("SELECT term FROM leadership"))
        cluster("up")
        api = cluster.api()
        self.expect_whole(api)
        self.assertGreater(api.get("/api/v1/cluster")["term"], old_term)
        self.expect_keys_and_receipts(api, cluster.folder / "certificates/ca.crt", "--database", cluster.database)
        return api

    def test_each_release_opens_whole(self):
        for release in RELEASES:
            with self.subTest(release=release), self.restore(release) as cluster:
                api = self.expect_whole_cluster(cluster)
                released = surface.recorded(surface.status_pages, RELEASES)
                self.assertEqual(released - set(surface.status_pages(api)), set())
                if shop := self.expected.get("shop"):
                    path = f"/api/v1/proof/{shop['task']['task_id']}"
                    self.expect_kept(shop["task"], Api(api.url, shop["key"]).get(path))
                    self.assertEqual(Api(api.url, shop["revoked"]).send("GET", path)[0], 401)
                    self.assertEqual(api.send("GET", path)[0], 404)

    def test_a_cluster_goes_on_with_its_one_key(self):
        cluster = self.restore(1)
        cluster.sql("ALTER DATABASE zkp_network SET default_transaction_isolation = serializable")
        key = ["--inputs-key", cluster.folder / "inputs.key"]
        for i, name in enumerate(COORDINATORS):
            # Without --cluster: only Raft's log knows the members.
            address = f"127.0.0.1:700{i}/127.0.0.1:909{i}/127.0.0.1:809{i}"
            own = ["--id", name, "--data-dir", cluster.folder / name, "--address", address]
            self.node(name, "coordinator", *own, "--database", cluster.database, *key)
        worker = ["--id", "worker-1", "--data-dir", cluster.folder / "worker-1", "--slots", "2"]
        worker += ["--coordinators", WORKER_PORTS, "--http-listen", "127.0.0.1:0"]
        self.assertIn("--inputs-key", attempt(program("zkp-worker"), *worker).stderr)
        self.node("worker", "worker", *worker, *key)
        # Its results arrive while their tasks are held.
        wait_until("results are acknowledged", lambda: not list(cluster.folder.glob("worker-1/results/*")))
        self.expect_whole(self.gateway(cluster).api())

        settings = {"ZKP_COORDINATORS": WORKER_PORTS, "ZKP_COMPATIBILITY": "1"}
        self.assertRegex(
            run(program("zkp"), "worker", "list", settings=settings),
            r"\Aworker-1 {17}active {7}\d/2 slots, \d+ MiB, kernels \w+, version \S+\nworker-2 ",  # from Raft's log
        )
        self.assertRegex(
            run(program("zkp"), "cluster", "status", settings=settings),
            r"\A(coordinator-\d {12}(leader  |follower) {5}term \d+\n){3}\nmembers of the cluster, as \S+ has them:\n"
            r"(coordinator-\d {12}voter {4}Raft \S+, workers \S+, HTTP \S+\n){3}\Z",
        )

    def test_a_killed_conversion_loses_nothing(self):
        cluster = self.restore(1)

        def kill_while_it_waits_for(statement):
            with session(cluster, statement), self.gateway(cluster):
                wait_until("the conversion waits", lambda: cluster.sql("SELECT 1 FROM pg_locks WHERE NOT granted"))
            ours = "SELECT 1 FROM pg_stat_activity WHERE application_name LIKE 'zkp%'"
            wait_until("its sessions end", lambda: not cluster.sql(ours))

        before = cluster.dump()
        kill_while_it_waits_for("LOCK artifacts")  # the tables have been replaced, and filled
        self.assertEqual(cluster.dump(), before)
        run(program("zkp"), "keys", "list", "--database", cluster.database)
        kill_while_it_waits_for(f"SELECT FROM tasks WHERE id = (SELECT id {HELD} ORDER BY id OFFSET 4 LIMIT 1) FOR UPDATE")
        self.assertIn(cluster.sql(f"SELECT count(*) {HELD}"), ("4", "5"))
        self.expect_whole_cluster(cluster)

    def test_the_conversion_respects_others_in_the_database(self):
        cluster = self.restore(1)
        convert = [program("zkp"), "keys", "list", "--database"]
        with session(cluster, "SET application_name = zkp"), self.gateway(cluster) as gateway:
            self.assertTrue(gateway.says("programs of release 1 still have 1 connections"))
        cluster.sql("ALTER TABLE tasks ADD customer text")
        self.assertIn("column customer depends on table tasks", attempt(*convert, cluster.database).stderr)
        cluster.sql("ALTER TABLE tasks DROP customer; CREATE VIEW report AS SELECT status FROM tasks")
        before = cluster.dump()
        self.assertIn("view report depends on table tasks", attempt(*convert, cluster.database).stderr)
        self.assertEqual(cluster.dump(), before)

        # An administrator converts it, in a schema of its own. Then it is like a new one, with the same owner and grants.
        cluster.sql('DROP VIEW report; CREATE ROLE "A reader"; CREATE DATABASE new OWNER zkp_user', "user=postgres")
        run(*convert, f"{cluster.database} dbname=new")
        migrations = "".join(file.read_text() for file in (TOP / "api/sql/postgres").glob("*.sql"))
        like_tasks = ", ".join(re.findall(r"grant_like_tasks\('(\w+)'\)", migrations))
        cluster.sql(f'GRANT SELECT ON {like_tasks} TO "A reader"', "dbname=new")
        for name in ("zkp_network", "new"):
            changes = f"""GRANT SELECT ON tasks TO "A reader"; CREATE TABLE other AS SELECT 7 AS number;
                ALTER SCHEMA public RENAME TO "Proofs"; CREATE SCHEMA public;
                ALTER DATABASE {name} SET search_path = public, "Proofs" """
            cluster.sql(changes, f"dbname={name}")
        run(*convert, f"{cluster.database} user=postgres")
        self.assertEqual(cluster.sql("SELECT least_known, number FROM schema_version, other"), "5|7")
        cluster.sql("ALTER TABLE schema_version DROP least_known")
        self.assertEqual(cluster.dump("--schema-only"), cluster.dump("--schema-only", session="dbname=new"))

    def test_folders_of_an_unknown_format_are_refused_and_kept(self):
        cluster = self.restore(2)
        address = "127.0.0.1:7000/127.0.0.1:9090/127.0.0.1:8090"
        for kind, contents, arguments in [
            ("worker", "worker", []),
            ("coordinator", "raft", ["--database", cluster.database, "--address", address]),
        ]:
            node, folder = f"{kind}-1", cluster.folder / f"{kind}-1"
            (folder / f"{contents}.format").write_text("3\n")
            (folder / "future.unfinished").touch()
            files = sorted(folder.rglob("*"))
            own = ["--id", node, "--data-dir", folder, "--certificates", cluster.folder / "certificates" / node]
            refusal = attempt(program(f"zkp-{kind}"), *own, *arguments)
            self.assertEqual(refusal.returncode, 1)
            self.assertIn(f"the {contents} folder {folder} has format 3", refusal.stderr)
            self.assertEqual(sorted(folder.rglob("*")), files)
