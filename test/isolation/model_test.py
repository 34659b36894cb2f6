"""Several projects send random operations at the same time, and the answers must be those of model.py.

In each round, a project sends up to three operations at once, mostly about the same things. Some order of them must explain all
answers. ZKP_SEED chooses the operations, and ZKP_OPERATIONS is their number.
"""

import collections
import copy
import itertools
import os
import random
from concurrent.futures import ThreadPoolExecutor

import model
from harness import wait_until
from shared import Shared
from tenant import files_of, witness_of

PROJECTS = 4
NAMES, KEYS, NUMBERS = ["a", "b", "c"], ["first", "second", "third", "fourth"], [2, 3, 4]
REMEMBERED = 8  # A project returns to so many of its last uploads, requests and proofs.
OTHER_CIRCUITS = 20  # No operation names these. They make each step slower that reads all of a project's files.
MAX_DIFFERENCES = 10


class Player:
    def __init__(self, tenant, seed, secrets):
        self.tenant, self.random, self.secrets = tenant, random.Random(seed), secrets
        self.states = [model.State()]  # all that explain the answers so far
        self.uploads, self.requests, self.proofs = (collections.deque(maxlen=REMEMBERED) for _ in range(3))
        self.proof_count, self.counts = 0, collections.Counter()
        # All projects share the files of the first key. The other programs are deleted with the player's last version.
        self.marks = {key: "" if key == KEYS[0] else f"{seed}/{key}" for key in KEYS}
        for number in range(OTHER_CIRCUITS):
            assert tenant.register(f"other-{number}", mark=str(number)).status == 201

    def choose_for_upload(self, upload, version, number):
        """An upload without its part mostly gets that first, so that its submission can meet its deletion."""
        known = self.states[0].uploads.get(upload)
        weights = [6, 1, 1] if known and not known.has_part else [1, 3, 3]
        return self.random.choices([model.Put(upload, number), model.SubmitUpload(upload, version), model.DeleteUpload(upload)], weights)[0]

    def choose(self, name, upload):
        pick = self.random.choice
        name = name if self.random.random() < 0.7 else pick(NAMES)
        version = pick([*self.states[0].versions_of(name), f"{name}@{self.states[0].last.get(name, 0) + 1}"])
        key = f"key-{self.random.getrandbits(64)}"
        others = [path for owner, path in list(self.secrets) if owner is not self]
        choices = [
            (12, model.Register(name, *pick(list(self.marks.items())))),
            (8, model.Delete(pick([name, version]))),
            (5, model.Use(version)),
            (8, model.Show(pick([name, version]))),
            (5, model.Submit(pick([name, version]), pick([key, ""]))),
            (2, model.SubmitBatch(name, key)),
            (10, model.Begin(name, pick(NUMBERS))),
            (35, upload and self.choose_for_upload(*upload)),
            (8, self.requests and pick(self.requests)),
            (2, self.proofs and model.Verify(pick(self.proofs))),
            (5, others and model.Spy(pick(["GET", "DELETE"]), pick(others))),
        ]
        weights, operations = zip(*(choice for choice in choices if choice[1]), strict=True)
        chosen = self.random.choices(operations, weights)[0]
        if isinstance(chosen, model.Submit | model.SubmitBatch) and chosen.key:
            self.requests.append(chosen)
        return chosen

    def choose_round(self):
        upload = self.uploads and self.random.choice([self.uploads[-1], self.uploads[-1], *list(self.uploads)[-3:]])
        name = upload[1].partition("@")[0] if upload and self.random.random() < 0.5 else self.random.choice(NAMES)
        if upload and self.random.random() < 0.15:
            return [self.choose_for_upload(*upload) for _ in range(2)]
        operations = [self.choose(name, upload) for _ in range(self.random.randint(1, 3))]
        # A project may run only two registrations at a time.
        return operations[:2] if all(isinstance(each, model.Register) for each in operations) else operations

    def explain(self, operations, answers):
        """Returns the states after each order of the operations that fits their answers."""
        explained = []
        for before, order in itertools.product(self.states, itertools.permutations(zip(operations, answers, strict=True))):
            state = copy.deepcopy(before)
            if all(operation.fits(state, answer.status, answer.body) for operation, answer in order) and state not in explained:
                explained.append(state)
        return explained

    def play(self, pool):
        """Plays a round, and returns the difference from the model if there is one."""
        operations = self.choose_round()
        answers = list(pool.map(lambda operation: operation.send(self.tenant), operations))
        self.counts.update((type(each).__name__, answer.status) for each, answer in zip(operations, answers, strict=True))
        story = "\n".join(f"  {each}: {answer.status} {answer.body}" for each, answer in zip(operations, answers, strict=True))
        before, self.states = self.states[0], self.explain(operations, answers)
        if not self.states:
            return f"No order explains:\n{story}\n  with {before.keys}, current {before.current}, proven {before.proven}"
        for operation, answer in zip(operations, answers, strict=True):
            if isinstance(operation, model.Begin) and answer.status == 201:
                self.uploads.append((answer.body["upload_id"], answer.body["circuit"], operation.number))
                self.secrets.append((self, f"uploads/{answer.body['upload_id']}"))
        for task in map(self.tenant.ended, self.states[0].running):
            if task["status"] != "completed":
                return f"A task ended as {task} after:\n{story}"
            self.proofs.append(task)
            self.secrets.append((self, f"proof/{task['task_id']}"))
            self.proof_count += 1
        self.end_round()
        return None

    def end_round(self):
        """Also forgets what no operation will name again."""
        uploads, keys = {each[0] for each in self.uploads}, {each.key for each in self.requests}
        for state in self.states:
            state.proven = {*state.proven, *state.running.values()} & set(state.keys)
            state.running, state.switched = {}, set()
            state.uploads = {key: each for key, each in state.uploads.items() if key in uploads or not each.has_task}
            state.requests = {key: each for key, each in state.requests.items() if key.partition("/")[0] in keys}


class Model(Shared):
    def play(self, seed, count, secrets, differences):
        """After a difference, a new project goes on."""
        players = []
        with ThreadPoolExecutor(3) as pool:
            while sum(player.counts.total() for player in players) < count and len(differences) < MAX_DIFFERENCES:
                if not players or not players[-1].states:
                    players.append(Player(self.tenant(), f"{seed}/{len(players)}", secrets))
                if difference := players[-1].play(pool):
                    differences.append(difference)
                    players[-1].states = []
        return players

    def test_programs_go_on_when_a_later_migration_adds_columns(self):
        """Sessions keep their plans, and a rolling upgrade does not end them."""
        self.up()
        secrets, differences = collections.deque(maxlen=50), []
        self.play("before", 300, secrets, differences)
        for table in self.sql("SELECT tablename FROM pg_tables WHERE schemaname = 'public'").split():
            self.sql(f"ALTER TABLE {table} ADD COLUMN next_version text NOT NULL DEFAULT ''")
        self.play("after", 300, secrets, differences)
        assert not differences, "\n".join(differences)

    def test_random_operations_agree_with_the_model(self):
        seed, count = os.environ.get("ZKP_SEED", "1"), int(os.environ.get("ZKP_OPERATIONS", "2000"))
        has_bucket = bool(os.environ.get("ZKP_MODEL_WITH_S3"))
        if has_bucket:
            self.cluster("storage")
        self.up()
        self.assertTrue(all(map(files_of, KEYS)) and all(map(witness_of, NUMBERS)))
        secrets, differences = collections.deque(maxlen=50), []
        with ThreadPoolExecutor(PROJECTS) as pool:
            games = pool.map(lambda index: self.play(f"{seed}/{index}", count // PROJECTS, secrets, differences), range(PROJECTS))
            players = [player for game in games for player in game]
        counts = sum((player.counts for player in players), collections.Counter())
        print(
            f"\n{counts.total()} operations with ZKP_SEED={seed}:",
            *(f"{kind} {status}: {n}," for (kind, status), n in sorted(counts.items())),
        )
        assert not differences, "\n".join(differences)
        for player in players:
            self.assertEqual(player.tenant.call("GET", "usage")["total"]["proofs"], player.proof_count)
            for name in [*NAMES, *(f"other-{number}" for number in range(OTHER_CIRCUITS))]:
                self.assertIn(player.tenant.ask("DELETE", f"circuits/{name}").status, (200, 404))
            self.assertEqual(player.tenant.call("GET", "usage")["stored_bytes"], 0)
        wait_until("all uploads are deleted", lambda: self.sql("SELECT count(*) FROM uploads") == "0")
        if has_bucket:
            wait_until("the bucket has only the database's files", lambda: self.cluster.attempt("zkp", "storage", "check").returncode == 0)
