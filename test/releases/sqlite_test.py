"""`zkp dev` opens the folder of each release."""

import json
import shutil
import signal

from fixture import FixtureTest
from harness import dev, program, run, snarkjs
from surface import HERE, RELEASES

HELD = "SELECT count(*) FROM tasks WHERE not_before = unixepoch('2200-01-01') * 1000"


class Sqlite(FixtureTest):
    def read(self, folder, query):
        """From a copy, so that the next start finds what the last process has left."""
        copy = self.work / "copy"
        shutil.rmtree(copy, ignore_errors=True)
        shutil.copytree(folder, copy)
        return run("sqlite3", copy / "zkp.db", query).strip()

    def test_each_release_opens_whole(self):
        for release in RELEASES:
            folder = self.unpack(release, "sqlite")
            with self.subTest(release=release), dev(folder, "--compatibility", str(min(release, 2))) as service:
                result = self.expect_whole(service.api())["result"]
                self.expect_keys_and_receipts(service.api(), folder / "ca.crt", "--data-dir", folder)
                old_key = self.expected["answers"]["/api/v1/circuits/vote/verification_key.json"]
                files = {"key": old_key, "public": result["public_signals"], "proof": result["proof"]}
                for name, content in files.items():
                    (self.work / name).write_text(json.dumps(content))
                snarkjs("groth16", "verify", *(self.work / name for name in files))

    def test_a_converted_database_is_like_a_new_one(self):
        folders = [self.unpack(1, "sqlite"), self.work / "new"]
        for folder in folders:
            self.assertRegex(run(program("zkp"), "keys", "create", "--data-dir", folder), r"\A\S+\n\Z")
        for query in (".schema", "PRAGMA user_version", "PRAGMA application_id", "PRAGMA foreign_key_check"):
            self.assertEqual(*(self.read(folder, query) for folder in folders))

    def test_a_killed_conversion_loses_nothing(self):
        folder = self.unpack(1, "sqlite")
        before = self.read(folder, ".dump")
        run("clang-19", "-shared", "-fPIC", HERE / "kill_at_write.c", "-o", self.work / "kill.so")

        def kill_at(write):
            settings = {"LD_PRELOAD": str(self.work / "kill.so"), "KILL_AT_WRITE": str(write)}
            with dev(folder, settings=settings) as service:
                self.assertEqual(service.process.wait(60), -signal.SIGKILL)

        write = 1
        while self.read(folder, "PRAGMA user_version") == "2":
            self.assertEqual(self.read(folder, ".dump"), before)
            kill_at(write := write + 7)
        self.assertGreater(write, 50)
        write, held = 1, set()
        while (count := self.read(folder, HELD)) != "0":
            held.add(count)
            kill_at(write := write + 3)
        self.assertGreater(len(held), 2)
        with dev(folder, "--compatibility", "1") as service:
            self.expect_whole(service.api())

    def test_tasks_wait_for_their_key(self):
        folder = self.unpack(1, "sqlite")
        key = (folder / "inputs.key").rename(self.work / "inputs.key")
        with dev(folder) as service:
            self.assertTrue(service.says("7 unfinished tasks have inputs of format 1.*inputs.key"))
            self.assertEqual(service.process.wait(60), 1)
        (folder / "inputs.key").touch(0o600)
        (folder / "inputs.key").write_bytes(bytes(32))
        with dev(folder) as service:
            self.assertEqual(service.api().get("/api/v1/cluster")["tasks"]["pending"], 7)
            self.assertTrue(service.says("does not open the inputs of 7 tasks"))
        key.rename(folder / "inputs.key")
        with dev(folder, "--compatibility", "1") as service:
            self.expect_whole(service.api())

    def test_lists_and_setups_follow_the_chosen_release(self):
        folder = self.unpack(1, "sqlite")
        copies = """UPDATE tasks SET status = 'cancelled', finished_at = created_at WHERE finished_at IS NULL;
            CREATE TEMP TABLE copies AS SELECT c.* FROM circuits c, generate_series(1, 250) WHERE id = 'vote@2';
            UPDATE copies SET circuit_type = 'c' || rowid, id = 'c' || rowid || '@2';
            INSERT INTO circuits SELECT * FROM copies"""
        run("sqlite3", folder / "zkp.db", copies)
        for arguments, listed, setup, status in [([], 50, "contributed", 400), (["--compatibility=1"], 252, "ceremony", 200)]:
            with self.subTest(arguments), dev(folder, *arguments) as service:
                api = service.api()
                circuits = {entry["circuit_type"]: entry for entry in api.get("/api/v1/circuits")["circuits"]}
                self.assertEqual((len(circuits) - 6, circuits["c1"]["setup"]), (listed, setup))
                self.assertEqual([entry["circuit"] for entry in circuits["addition"]["circuits"]], ["addition"])

                old = {"ZKP_URL": api.url, "ZKP_COMPATIBILITY": "1"}
                self.assertEqual(len(json.loads(run(program("zkp"), "circuit", "list", settings=old))["circuits"]), 258)
                submit = [program("zkp"), "proof", "submit", "test", "--public", "3", "--wait"]
                self.assertTrue(json.loads(run(*submit, settings=old))["result"]["verified"])
                self.assertNotIn("{", run(*submit, "--url", api.url))
                self.assertEqual(api.send("GET", "/api/v1/circuits/test/verification_key.json")[0], status)
