"""Workers prepare the keys that they use often."""

from harness import dev, wait_until
from harness.operated import TINY, Operated, circuit_files, compiled, vote

PREPARED = r"The key sha256:(\w+) is prepared, with its \.r1cs"


class PreparedKeys(Operated):
    def prove(self, task, times=1, api=None):
        api = api or self.api
        for _ in range(times):
            self.completes(api.submit(task), api)

    def test_a_worker_in_its_sandbox_makes_keeps_and_repairs_a_cache(self):
        self.up()
        self.each("stop", "worker-1", "worker-2")
        added = self.zkp(self.api, "circuit", "add", "vote", *circuit_files("first"), "--r1cs", compiled() / "vote.r1cs")
        self.assertEqual(added.returncode, 0, added.stderr)
        with self.worker("--prepare-after", "2") as worker:
            self.prove(vote(), 2)
            (cache,) = self.folder.glob(f"worker/artifacts/{worker.says(PREPARED)[1]}.*.prepared")
            self.prove(vote())
        whole = cache.read_bytes()

        with self.worker() as worker:
            self.prove(vote())
            self.assertIn("uses its cache from the disk", worker.log.read_text())

        cache.write_bytes(whole[:-1] + bytes([whole[-1] ^ 1]))
        with self.worker("--prepare-after", "0") as worker:
            self.prove(vote())
            self.assertNotIn("cache", worker.log.read_text())
        with self.worker() as worker:
            self.prove(vote())
            self.assertIn("is removed, and will be made again", worker.log.read_text())
            self.assertTrue(worker.says(PREPARED))
        self.assertEqual(cache.read_bytes(), whole)

    def test_zkp_dev_prepares_a_key_after_20_proofs(self):
        api = self.enterContext(dev(self.folder / "dev")).api()
        self.prove(TINY, 20, api)
        wait_until("the key is prepared", lambda: 'zkp_worker_prepared_keys{state="ready"} 1' in api.send("GET", "/metrics")[1])
