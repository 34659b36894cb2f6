"""Moving files, checking the bucket, and backups."""

import json
import shutil
import threading
from concurrent.futures import ThreadPoolExecutor

from faulty_proxy import Exchange, in_turn, lies, silent, works
from harness import COORDINATORS, WORKERS, Service, program, repeatedly, run, wait_until
from harness.operated import TINY, vote
from stored import MIB, Stored, digest_of

SERVICES = [*WORKERS, *COORDINATORS, "api-gateway"]


class Operator(Stored):
    def prove_each(self, names: list[str]) -> None:
        """No attempt may fail."""
        for task in [self.accepted(vote(name=name)) for name in names]:
            outcomes = {each["outcome"] for each in self.completes(task)["history"]}
            self.assertLessEqual(outcomes, {"completed", "released", "superseded"})

    def chunks(self) -> int:
        return int(self.sql("SELECT count(*) FROM artifact_chunks"))

    def empty_the_workers(self, **settings: str) -> None:
        for worker in WORKERS:
            self.cluster("stop", worker)
            shutil.rmtree(self.cluster.folder / worker / "artifacts")
            self.restart(worker, **settings)

    def test_files_move_under_load_and_back(self) -> None:
        self.up()
        names = ["first", "second", "third"]
        originals = {digest_of(file) for name in names for file in self.add(name, 17 * MIB)}
        self.completes(self.accepted(TINY))

        proxy = self.proxy()
        self.cluster("storage")
        self.cluster("start", "s3")
        self.restart(*SERVICES)
        self.wait_for_coordinators_to_have_the_bucket()
        # These workers keep no file, so each task reads from where the files are at that moment.
        self.empty_the_workers(ZKP_KEY_DISK_MIB="1")
        with repeatedly(lambda _: self.prove_each(names)):
            reached = threading.Event()

            def holds(exchange: Exchange) -> None:
                reached.set()
                silent(exchange)

            proxy.fault = in_turn((lambda each: "partNumber=3" in each.path, works), (lambda each: "partNumber=2" in each.path, holds))
            settings = {
                "ZKP_DATABASE": self.cluster.database,
                "ZKP_S3_URL": proxy.url,
                "ZKP_S3_CREDENTIALS": str(self.cluster.folder / "s3-credentials"),
            }
            with Service(self.folder / "move.log", program("zkp"), "storage", "move", settings=settings) as move:
                wait_until("the second large file is half moved", lambda: reached.is_set() or move.process.poll() is not None)
                self.assertIsNone(move.process.poll(), move.log.read_text())
            self.assertTrue(self.objects() and self.chunks() and self.unfinished_uploads())

            proxy.fault = lies
            before = self.chunks()
            self.assertIn("wrong bytes", self.cluster.attempt("zkp", "storage", "move", ZKP_CLUSTER_S3_URL=proxy.url).stderr)
            self.assertEqual(self.chunks(), before)

            with ThreadPoolExecutor(2) as pool:
                list(pool.map(lambda _: self.cluster("zkp", "storage", "move"), range(2)))
        self.assertEqual(self.chunks(), 0)
        self.assertLess(originals, set(self.objects()))
        self.expect_nothing_left_behind()

        self.empty_the_workers(ZKP_CLUSTER_S3_URL="")
        self.cluster("zkp", "storage", "move", "--to", "database")
        self.assertEqual(self.objects(), {})
        self.cluster("stop", "s3")
        self.restart(*SERVICES, ZKP_CLUSTER_S3_URL="")
        for task in [TINY, *(vote(name=name) for name in names)]:
            self.completes(self.accepted(task))

    def test_a_damaged_file_stays_in_the_database_until_it_is_repaired(self) -> None:
        self.cluster("storage")
        self.up(ZKP_CLUSTER_S3_URL="")
        wasm, key = self.add("vote")
        self.sql(f"""UPDATE artifact_chunks c SET bytes = set_byte(bytes, 0, 0) FROM artifacts a
                     WHERE a.upload_id = c.upload_id AND digest = '{digest_of(key)}'""")
        del self.cluster.settings["ZKP_CLUSTER_S3_URL"]
        self.restart(*COORDINATORS)
        self.wait_for_coordinators_to_have_the_bucket()
        moved = self.cluster.attempt("zkp", "storage", "move", "--json")
        self.assertEqual((moved.returncode, [each["name"] for each in json.loads(moved.stdout)["left"]]), (1, [digest_of(key)]))
        self.assertEqual(set(self.objects()), {digest_of(wasm)})
        self.cluster("zkp", "storage", "repair", key)
        self.cluster("zkp", "storage", "move")
        self.expect_nothing_left_behind()

    def test_check_finds_damaged_and_unknown_objects_on_all_pages(self) -> None:
        self.up_with_storage()
        _, key = self.add("vote")
        damaged = self.objects()[digest_of(key)]
        others = self.folder / "others"
        (others / "elsewhere").mkdir(parents=True)
        (others / damaged.name).write_bytes(key.read_bytes()[::-1])
        for name in ["my <notes> & more", f"elsewhere/zkp-{0:032x}", *(f"zkp-{number:032x}" for number in range(1001))]:
            (others / name).touch()
        self.cluster("rclone", "copy", "--no-check-dest", others, "s3:zkp")

        found = json.loads(self.cluster.attempt("zkp", "storage", "check", "--json").stdout)
        self.assertEqual(([each["key"] for each in found["damaged"]], len(found["unknown"])), ([damaged.name], 1002))
        found = json.loads(self.cluster.attempt("zkp", "storage", "check", "--json", "--quick", "--remove-unknown").stdout)
        self.assertEqual((found["damaged"], found["unknown"], found["removed"]), ([], ["my <notes> & more"], 1001))
        self.assertIn("zkp-", self.cluster("rclone", "lsf", "s3:zkp/elsewhere"))

    def test_a_backup_is_restored(self) -> None:
        """The steps of docs/guides/troubleshooting.md#backups."""
        self.up_with_storage()
        self.add("vote", 9 * MIB)
        self.expect_nothing_left_behind()  # of the upload
        self.each("stop", *WORKERS)
        task = self.accepted(vote())
        backup = self.folder / "backup"
        self.cluster("rclone", "copy", "s3:zkp", backup)
        run("pg_dump", "--format=custom", f"--file={self.folder}/zkp.dump", self.cluster.database)
        self.cluster("rclone", "copy", "s3:zkp", backup)
        self.add("later")

        self.each("stop", "api-gateway", *COORDINATORS)
        for file in backup.glob("zkp-*"):
            self.cluster("rclone", "deletefile", f"s3:zkp/{file.name}")
        self.cluster("admin", "postgres", "DROP DATABASE zkp_network", "CREATE DATABASE zkp_network OWNER zkp_user")
        run("pg_restore", "--exit-on-error", "--no-owner", f"--dbname={self.cluster.database}", self.folder / "zkp.dump")
        self.assertIn("missing", self.cluster.attempt("zkp", "storage", "check").stdout)
        self.cluster("rclone", "copy", backup, "s3:zkp")
        self.assertIn("2 unknown ones were removed", self.cluster("zkp", "storage", "check", "--remove-unknown"))
        self.cluster("up")
        self.completes(task)
        self.expect_nothing_left_behind()
