"""A cluster with SeaweedFS for each test."""

import hashlib
import json
import random
from pathlib import Path
from typing import Any

from faulty_proxy import FaultyProxy
from harness import WORKERS, wait_until
from harness.operated import Operated, circuit_files

MIB = 1 << 20


def digest_of(file: Path) -> str:
    with file.open("rb") as content:
        return "sha256:" + hashlib.file_digest(content, "sha256").hexdigest()


class Stored(Operated):
    def proxy(self, certificate: tuple[Path, Path] | None = None) -> FaultyProxy:
        return self.enterContext(FaultyProxy(self.cluster.address("s3"), certificate))

    def up_with_storage(self, **settings: str) -> None:
        """Workers reach it through one proxy, and all others through another."""
        self.of_services, self.of_workers = self.proxy(), self.proxy()
        self.cluster("storage")
        self.up(ZKP_CLUSTER_S3_URL=self.of_services.url, **settings)
        self.restart(*WORKERS, ZKP_CLUSTER_S3_URL=self.of_workers.url)

    def wait_for_coordinators_to_have_the_bucket(self) -> None:
        wait_until("all have the bucket", lambda: self.sql("SELECT count(*) FROM coordinator_buckets WHERE place <> ''") == "3")

    def files(self, key: str, program_bytes: int = 0) -> list[Any]:
        """The arguments of `zkp circuit add`. A custom section makes the program larger, and unlike all others."""
        arguments = list(circuit_files(key))
        if program_bytes:
            size = bytes((program_bytes >> shift & 127) | (128 if shift < 28 else 0) for shift in range(0, 35, 7))
            padding = b"\0" + size + b"\0" + random.Random(key).randbytes(program_bytes - 1)
            (self.folder / f"{key}.wasm").write_bytes(arguments[1].read_bytes() + padding)
            arguments[1] = self.folder / f"{key}.wasm"
        return arguments

    def add(self, name: str, program_bytes: int = 0) -> list[Path]:
        """Registers a circuit with a key of its own, and returns the program and the key."""
        arguments = self.files(name, program_bytes)

        def is_added() -> bool:
            """A busy machine can miss a short ZKP_S3_TIMEOUT_S."""
            added = self.zkp(self.api, "circuit", "add", name, *arguments)
            self.assertTrue(added.returncode == 0 or "object storage" in added.stderr, added.stderr)
            return bool(added.returncode == 0)

        wait_until(f"{name} is registered", is_added)
        return arguments[1::2]

    def objects(self) -> dict[str, Path]:
        """All of the bucket, as rclone reads it, by digest."""
        copy = self.folder / "bucket"
        copy.mkdir(exist_ok=True)
        self.cluster("rclone", "sync", "--ignore-times", "--exclude=/.zkp/**", "s3:zkp", copy)
        found = {digest_of(file): file for file in copy.iterdir()}
        self.assertEqual(len(found), len(list(copy.iterdir())), "an object is there twice")
        return found

    def unfinished_uploads(self) -> list[Any]:
        listed = json.loads(self.cluster("rclone", "backend", "list-multipart-uploads", "s3:zkp"))
        return list(listed["zkp"] or [])

    def has_deleted_all(self) -> bool:
        return bool(self.sql("SELECT count(*) FROM artifact_objects WHERE upload_id IS NULL AND block_digests IS NOT NULL") == "0")

    def expect_nothing_left_behind(self) -> None:
        """The bucket has the database's files, and nothing else."""
        wait_until("objects are deleted", self.has_deleted_all)
        wait_until("uploads are aborted", lambda: not self.unfinished_uploads())
        files = int(self.sql("SELECT count(*) FROM artifacts"))
        wait_until(
            "the bucket has no further object", lambda: len(self.cluster("rclone", "lsf", "--files-only", "s3:zkp").split()) <= files
        )
        self.assertEqual(set(self.objects()), set(self.sql("SELECT digest FROM artifacts").split()))
        self.cluster("zkp", "storage", "check")

    def doctor_says(self, *texts: str) -> None:
        def says_so() -> bool:
            report = self.zkp(self.api, "doctor")
            return report.returncode != 0 and all(text in " ".join(report.stdout.split()) for text in texts)

        wait_until(f"zkp doctor says {texts}", says_so)

    def waits_because(self, task: str, cause: str) -> None:
        wait_until(f"the task waits because {cause}", lambda: cause in self.waits_for(task, "storage_unable")["waiting"]["message"])

    def completes_without_blame(self, task: str) -> None:
        self.assertLessEqual({each["outcome"] for each in self.completes(task)["history"]}, {"completed", "declined"})
        self.assertEqual({each["state"] for each in self.api.get("/api/v1/cluster")["workers"]}, {"active"})
