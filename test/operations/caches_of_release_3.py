"""A real worker of release 3, which knows neither references nor timings, in a new cluster."""

from pathlib import Path

from harness import TOP
from references import WITH_REFERENCES, WithReferences

RELEASE_3 = TOP / "build/releases/3"


def version_of(cache: Path) -> int:
    return int.from_bytes(cache.read_bytes()[8:16], "little")


class CachesOfRelease3(WithReferences):
    def run_worker(self, tree: Path, wanted: str) -> str:
        """Proves with a worker of these programs until its log has the pattern, and once more. Returns the log."""
        with self.worker("--prepare-after", "1", tree=tree) as worker:
            self.prove_with(self.api, 3)
            self.assertTrue(worker.says(wanted))
            self.prove_with(self.api, 4)
            return str(worker.log.read_text())

    def test_an_old_and_a_new_worker_use_one_folder_in_turn(self) -> None:
        self.up_without_workers()
        self.add(self.api)
        self.run_worker(TOP, "is prepared")
        (plain,) = self.caches()
        self.assertEqual(version_of(plain), 3)

        self.add(self.api, *self.reference("public"))
        self.run_worker(RELEASE_3, "is prepared")
        self.assertEqual(sorted(map(version_of, self.caches())), [1, 3])
        self.assertNotIn("uses its cache from the disk", self.run_worker(TOP, WITH_REFERENCES))
        self.assertEqual(sorted(map(version_of, self.caches())), [2, 3])
        self.run_worker(RELEASE_3, "is prepared")
        self.assertNotIn("Preparing", self.run_worker(TOP, "uses its cache from the disk"))
        self.assertEqual(self.words_in_caches("public"), [[], ["public"]])
