"""Temporary credentials expire and are renewed, and no task notices it."""

import json
import threading

from expiring_storage import Exchange, ExpiringStorage, Key
from faulty_proxy import refuses
from harness import WORKERS, wait_until
from harness.operated import vote
from stored import MIB, Stored


class TemporaryCredentials(Stored):
    def start_storage(self, lifetime_s: float) -> None:
        self.cluster("storage")
        self.token_file, self.tokens, self.seen_tokens = self.folder / "token", [], set()
        self.replace_token()
        key = Key.of_file(self.cluster.folder / "s3-credentials")
        self.server = self.enterContext(ExpiringStorage(self.cluster.address("s3"), key, lifetime_s=lifetime_s, accepts=self.accepts))
        self.cluster.settings.update(ZKP_CLUSTER_S3_URL=f"{self.server.url}/zkp", ZKP_CLUSTER_S3_CREDENTIALS="", ZKP_LOG_LEVEL="debug")

    def accepts(self, token: str) -> bool:
        self.seen_tokens.add(token)
        return token in self.tokens[-2:]

    def replace_token(self) -> None:
        self.tokens.append(f"hush.{len(self.tokens)}")
        (self.folder / "next-token").write_text(self.tokens[-1])
        (self.folder / "next-token").replace(self.token_file)

    def web_identity(self) -> dict[str, str]:
        return {"AWS_WEB_IDENTITY_TOKEN_FILE": str(self.token_file), "AWS_ENDPOINT_URL_STS": self.server.url}

    def container(self) -> dict[str, str]:
        return {
            "AWS_CONTAINER_CREDENTIALS_FULL_URI": self.server.container_url,
            "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE": str(self.token_file),
        }

    def outlive_sessions(self) -> None:
        end = max(session.expires_at for session in list(self.server.sessions.values()))
        wait_until("the present sessions have expired", lambda: self.server.now() > end)

    def check(self, **settings: str):
        return self.cluster.attempt("zkp", "storage", "check", **settings)

    def expect_no_secret(self, *outputs: str) -> None:
        logs = "".join(log.read_text() for log in (self.cluster.folder / "logs").glob("[caw]*.log"))
        text = "".join([logs, self.cluster.dump(), *outputs])
        sessions = list(self.server.sessions.values())
        for secret in ["hush.", *(each.key.secret for each in sessions), *(each.token[:40] for each in sessions)]:
            self.assertNotIn(secret, text)

    def test_proofs_continue_while_sessions_expire_and_the_clock_is_wrong(self) -> None:
        self.start_storage(lifetime_s=4)
        self.server.clock_ahead_s = -120
        self.up(**self.web_identity())
        (self.folder / "of-worker").write_text("a token that the STS must never see")
        self.restart(*WORKERS, AWS_WEB_IDENTITY_TOKEN_FILE=str(self.folder / "of-worker"))
        for name in ("first", "second", "third"):
            self.replace_token()
            self.outlive_sessions()
            self.add(name)
            self.completes_without_blame(self.accepted(vote(name=name)))
        self.assertEqual(self.seen_tokens, set(self.tokens))
        self.assertGreaterEqual(self.server.served["links"], 4)
        self.expect_nothing_left_behind()
        self.expect_no_secret()

    def test_transfers_continue_when_their_sessions_end_early(self) -> None:
        self.start_storage(lifetime_s=3600)
        self.up(**self.container())
        steps, lock = [], threading.Lock()

        def ends_sessions(exchange: Exchange) -> None:
            with lock:
                if steps and steps[0] in f"{exchange.command} {exchange.path}":
                    steps.pop(0)
                    self.server.end_sessions()

        self.server.before_s3 = ends_sessions
        steps += ["partNumber=2", "?uploadId=", "HEAD "]
        added = self.zkp(self.api, "circuit", "add", "large", *self.files("large", 17 * MIB))
        self.assertEqual((added.returncode, steps), (0, []), added.stderr)
        self.assertGreaterEqual(self.server.refusals["ExpiredToken"], 3)
        self.completes_without_blame(self.accepted(vote(name="large")))

        self.add("vote")
        steps += ["X-Amz-Signature"]
        self.completes_without_blame(self.accepted(vote(max_attempts=1)))
        self.assertEqual(steps, [])
        steps += ["X-Amz-Signature"]
        self.expect_nothing_left_behind()
        self.assertEqual(steps, [])
        self.expect_no_secret()

    def test_the_leader_checks_its_credentials_when_links_fail(self) -> None:
        self.start_storage(lifetime_s=3600)
        self.up(**self.container())
        self.add("vote")
        of_workers, paths = self.proxy(), []
        of_workers.fault = refuses(400, "ExpiredToken")
        self.restart(*WORKERS, ZKP_CLUSTER_S3_URL=of_workers.url)
        self.server.before_s3 = lambda exchange: paths.append(exchange.path)
        self.accepted(vote())

        def count_extra_probes() -> int:
            """After each regular probe, a program reads the marker."""
            return sum(("max-keys=1" in path) - path.endswith("/owner") for path in list(paths))

        wait_until("there are more probes than the four programs have begun", lambda: count_extra_probes() > 4)

    def test_a_provider_that_is_down_is_named_and_tasks_wait_for_it(self) -> None:
        self.start_storage(lifetime_s=4)
        self.server.is_provider_down = True
        self.up(**self.web_identity())
        cause = "no credentials from the STS: the request failed (status 503"
        self.doctor_says("the gateway", "coordinator-1", cause)
        self.assertIn(cause, self.check().stderr)
        self.server.is_provider_down = False
        self.add("vote")

        self.server.accepts = lambda _: False
        self.outlive_sessions()
        task = self.accepted(vote(max_attempts=1))
        self.waits_because(task, "no credentials from the STS: it does not accept the token")
        wait_until("an attempt is declined", lambda: "declined" in json.dumps(self.api.get(f"/api/v1/proof/{task}")))
        refusal = self.check().stderr
        self.assertIn("InvalidIdentityToken", refusal)
        self.server.accepts = self.accepts
        self.completes_without_blame(task)
        self.expect_no_secret(refusal)

    def test_the_order_of_credentials_and_the_limits_of_plain_http(self) -> None:
        self.start_storage(lifetime_s=3600)
        direct = {"ZKP_CLUSTER_S3_URL": f"http://{self.cluster.address('s3')}/zkp"}
        file = {**direct, "ZKP_CLUSTER_S3_CREDENTIALS": str(self.cluster.folder / "s3-credentials")}
        key = {**direct, "AWS_ACCESS_KEY_ID": self.server.key.id, "AWS_SECRET_ACCESS_KEY": self.server.key.secret}
        self.cluster("up", **file, **self.web_identity())
        self.cluster("zkp", "storage", "check", **key, **self.web_identity(), **self.container())
        self.assertIn("AWS_SECRET_ACCESS_KEY: want", self.check(AWS_ACCESS_KEY_ID="half", **self.container()).stderr)
        self.assertIn("or AWS_WEB_IDENTITY_TOKEN_FILE", self.check().stderr)

        # Linux takes this address for loopback, and the programs take it for another machine.
        other = self.server.url.replace("127.0.0.1", "0.0.0.0")
        sts = {**self.web_identity(), "AWS_ENDPOINT_URL_STS": other}
        self.assertIn("--s3-allow-http", self.check(**sts).stderr)
        self.assertIn("want https://", self.check(AWS_CONTAINER_CREDENTIALS_FULL_URI=other, ZKP_S3_ALLOW_HTTP="true").stderr)
        self.assertEqual(self.server.asked, 0)
        self.assertIn("STS 0.0.0.0 is not encrypted", self.check(**sts, ZKP_S3_ALLOW_HTTP="true").stderr)

        proxy = self.proxy()
        for provider in (self.web_identity(), self.container()):
            self.cluster("zkp", "storage", "check", **provider, http_proxy=proxy.url, all_proxy=proxy.url, no_proxy="")
        self.assertEqual((self.server.issued, proxy.requests), (3, []))
