"""A worker with little memory and a small disk serves many circuits, and ends if its sandbox loses a folder."""

import json
import re
import shutil
from pathlib import Path

from harness import Api, memory_mib, wait_until
from harness.api import FORM, form
from harness.operated import TINY, Operated, circuit_files, vote
from isolation.memory_cap import memory_cap
from references import inputs

MEMORY_MIB, DISK_MIB = 256, 24
CIRCUITS, PROJECTS = 200, 4
DATA_SECTION = 11


def leb128(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + leb128(number >> 7)


def read_leb128(data: bytes, at: int) -> tuple[int, int]:
    """The number, and the position after it."""
    end = next(i for i in range(at, len(data)) if data[i] < 128) + 1
    return sum((byte & 127) << 7 * i for i, byte in enumerate(data[at:end])), end


def enlarged(wasm: bytes, segments: int) -> bytes:
    """Adds data segments of 4 KiB, which a loaded program keeps. They write zeros before the real ones write."""
    start = 8
    while True:
        size, body = read_leb128(wasm, start + 1)
        if wasm[start] == DATA_SECTION:
            break
        start = body + size
    count, first = read_leb128(wasm, body)
    zeros = b"\x00\x41\x00\x0b" + leb128(4096) + bytes(4096)
    section = leb128(count + segments) + zeros * segments + wasm[first : body + size]
    return wasm[: start + 1] + leb128(len(section)) + section + wasm[body + size :]


class SmallWorker(Operated):
    def add_circuit(self, api: Api, number: int) -> int:
        """Each circuit has its own key, program and reference. Returns the size of the files."""
        _, wasm, _, zkey = circuit_files(f"key-{number}")
        reference = json.dumps(inputs(number + 1)).encode()
        body = form(wasm=enlarged(wasm.read_bytes(), 256 + number), zkey=zkey.read_bytes(), reference=reference)
        api.call("PUT", f"/api/v1/circuits/c{number}", body, FORM)
        return len(body)

    def test_it_serves_200_circuits_within_its_memory_and_its_disk(self) -> None:
        self.up_without_workers()
        folder = self.folder / "worker"
        folder.mkdir()
        # The setting for the disk keeps its default of 20 GiB. The files of a tmpfs count towards the cap too.
        small_disk = self.after_mounting(f"mount -t tmpfs -o size={DISK_MIB}m none '{folder}'")
        worker = self.worker("--memory-mib", str(MEMORY_MIB), "--slots", "2", "--threads", "1", "--prepare-after", "1", before=small_disk)
        self.enterContext(memory_cap(worker.process.pid, MEMORY_MIB))
        projects = [self.project(f"project-{number}") for number in range(PROJECTS)]
        total_bytes = sum(self.add_circuit(projects[number % PROJECTS], number) for number in range(CIRCUITS))
        self.assertGreater(total_bytes, MEMORY_MIB << 20)

        disk = Path(f"/proc/{worker.process.pid}/root{folder}")
        min_free_bytes = DISK_MIB << 20
        # The first circuits come again after they have been evicted.
        for number in [*range(CIRCUITS), *range(20)]:
            api = projects[number % PROJECTS]
            for task in [api.submit(vote(name=f"c{number}")) for _ in range(2)]:
                self.assertTrue(self.completes(task, api)["result"]["verified"])
                min_free_bytes = min(min_free_bytes, shutil.disk_usage(disk).free)

        self.assertIsNone(worker.process.poll())
        log, peak = worker.log.read_text(), int(memory_mib(worker.process.pid, "VmHWM"))
        prepared = len(re.findall(r"The key \S+ is prepared", log))
        print(f"{total_bytes >> 20} MiB of files: peak memory {peak} MiB, at least {min_free_bytes >> 10} KiB free, {prepared} caches")
        self.assertLessEqual(peak, MEMORY_MIB)
        self.assertGreater(min_free_bytes, 0)
        self.assertNotRegex(log, "The attempt failed|The result is kept in memory only")
        self.assertGreater(prepared, 0)

    def test_it_ends_when_its_folder_of_certificates_is_replaced(self) -> None:
        self.up_without_workers()
        worker = self.worker()
        self.completes(self.api.submit(TINY))
        if "has no Landlock" in worker.log.read_text():
            self.skipTest("this kernel has no Landlock")
        folder = self.cluster.folder / "certificates/worker-1"
        shutil.copytree(folder.rename(folder.with_name("former")), folder)
        wait_until("the worker ends", lambda: worker.process.poll() is not None)
        self.assertIn(f"{folder} was replaced", worker.log.read_text())
        self.worker()
        self.completes(self.api.submit(TINY))
