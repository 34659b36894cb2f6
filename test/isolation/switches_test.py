"""Each protection has its own switch, and an open gateway says so."""

from harness import Api, Service, attempt, program, wait_until
from harness.operated import ZKP
from shared import Shared

# This address is not loopback, but reaches only this machine.
OTHER_MACHINE = "0.0.0.0"


class Switches(Shared):
    def gateway(self, *arguments):
        return [program("zkp-api-gateway"), "--database", self.cluster.database, *arguments]

    def test_each_error_names_the_switch_of_its_connection(self):
        self.up()
        credentials = {"AWS_ACCESS_KEY_ID": "a", "AWS_SECRET_ACCESS_KEY": "b"}
        storage = ["--s3-url", f"http://{OTHER_MACHINE}:{self.cluster.port('spare-1')}/zkp"]
        database = ["--database", f"host={OTHER_MACHINE} port={self.cluster.port('spare-1')} sslmode=verify-ca"]
        for switch, command in {
            "--database-allow-unverified": [ZKP, "keys", "list", *database],
            "--s3-allow-http": [ZKP, "storage", "check", "--database", self.cluster.database, *storage],
            "--cluster-allow-plaintext": self.gateway("--coordinators", f"{OTHER_MACHINE}:{self.cluster.port('spare-1')}"),
            "--allow-http": self.gateway("--listen", f"{OTHER_MACHINE}:0"),
        }.items():
            refused = attempt(*command, settings=credentials)
            self.assertNotEqual(refused.returncode, 0)
            self.assertIn(switch, refused.stderr)
            self.assertNotIn("--insecure", refused.stderr)

    def test_the_switches_of_connections_keep_the_api_keys(self):
        self.up()
        storage = {
            "ZKP_S3_URL": f"http://{OTHER_MACHINE}:{self.cluster.port('spare-1')}/zkp",
            "AWS_ACCESS_KEY_ID": "a",
            "AWS_SECRET_ACCESS_KEY": "b",
        }
        switches = dict.fromkeys(
            ["ZKP_S3_ALLOW_HTTP", "ZKP_DATABASE_ALLOW_UNVERIFIED", "ZKP_CLUSTER_ALLOW_PLAINTEXT", "ZKP_ALLOW_HTTP"], "true"
        )
        self.restart("api-gateway", **storage, **switches)
        self.assertEqual(Api(self.api.url).send("GET", "/api/v1/circuits")[0], 401)
        self.assertIn(f"object storage {OTHER_MACHINE} is not encrypted", self.cluster("logs", "api-gateway"))
        self.assertNotIn("needs no API keys", self.cluster("logs", "api-gateway"))

    def test_a_gateway_without_api_keys_warns(self):
        self.up()
        for switch in ("--insecure", "--no-api-keys"):
            arguments = ["--certificates", self.cluster.folder / "certificates/api-gateway", "--listen", self.cluster.address("spare-1")]
            with Service(
                self.folder / "open.log", *self.gateway(switch, *arguments, "--coordinators", self.cluster.address("coordinators"))
            ) as gateway:
                anybody = Api(f"http://{self.cluster.address('spare-1')}")
                wait_until("it is ready", anybody.is_ready)
                self.assertIn("needs no API keys", gateway.log.read_text())
                self.assertIn("gateway_open", [problem["code"] for problem in anybody.get("/api/v1/cluster")["problems"]])
                self.assertIn("zkp_gateway_open 1", anybody.send("GET", "/metrics")[1])
                self.assertIn("needs no API keys", " ".join(self.zkp(anybody, "doctor").stdout.split()))

    def test_a_worker_ends_when_it_can_no_longer_look_up_names(self):
        self.up()
        self.cluster("stop", "worker-1")
        etc = self.folder / "etc"
        etc.mkdir()
        (etc / "hosts").write_text("127.0.0.1 localhost\n")
        worker = self.worker(
            "--s3-url", f"http://localhost:{self.cluster.port('spare-1')}/zkp", before=self.after_mounting(f"mount --bind {etc} /etc")
        )
        wait_until("it is ready", self.cluster.api("worker-1").is_ready)
        if "has no Landlock" in worker.log.read_text():
            self.skipTest("this kernel has no Landlock")
        (etc / "new").write_text("127.0.0.1 localhost\n")
        (etc / "new").replace(etc / "hosts")
        wait_until("the worker ends", lambda: worker.process.poll() is not None)
        self.assertIn("/etc/hosts was replaced", worker.log.read_text())
        self.assertEqual(worker.process.returncode, 1)
