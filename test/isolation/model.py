"""What a project may get as answers. An operation sends a request, and says whether an answer fits a state, which it then changes."""

from dataclasses import dataclass, field

from harness.operated import vote
from tenant import witness_of

REFUSED = (404, 409)  # A request that meets a deletion halfway gets 409.


@dataclass
class Upload:
    circuit: str
    number: int
    has_part: bool = False
    has_task: bool = False


@dataclass
class State:
    keys: dict = field(default_factory=dict)  # for each version, such as a@2
    last: dict = field(default_factory=dict)  # for each name, the highest number that it ever had
    current: dict = field(default_factory=dict)  # for each name, a version
    proven: set = field(default_factory=set)
    uploads: dict = field(default_factory=dict)  # by id
    requests: dict = field(default_factory=dict)  # for each idempotency key, the request and its task's id
    running: dict = field(default_factory=dict)  # for each task of this round, its version
    switched: set = field(default_factory=set)  # the names that got another current version in this round

    def resolve(self, name):
        return self.current.get(name, name if name in self.keys else None)

    def versions_of(self, name):
        return [version for version in self.keys if version.partition("@")[0] == name]

    def accept(self, request, key, status, task):
        """This is the rule for a task with inputs, alone or in a batch."""
        if key in self.requests:
            earlier, earlier_id = self.requests[key]
            return status in (409, 422) if earlier != request else status < 300 and task["task_id"] == earlier_id
        version = self.resolve(request["circuit_type"])
        if version is None:
            return status in REFUSED
        if status >= 300 or task["circuit"] != version or task["task_id"] in self.running:
            return False
        self.running[task["task_id"]] = version
        if key:
            self.requests[key] = (request, task["task_id"])
        return True


@dataclass
class Register:
    name: str
    key: str
    mark: str  # A player always gives the same one with a key.

    def send(self, tenant):
        return tenant.register(self.name, self.key, self.mark)

    def fits(self, state, status, body):
        for version in state.versions_of(self.name):
            if state.keys[version] == self.key:
                return status == 200 and body["circuit"] == version
        state.last[self.name] = state.last.get(self.name, 0) + 1
        version = f"{self.name}@{state.last[self.name]}"
        state.keys[version] = self.key
        state.current.setdefault(self.name, version)
        return status == 201 and body["circuit"] == version


@dataclass
class Delete:
    name: str

    def send(self, tenant):
        return tenant.ask("DELETE", f"circuits/{self.name}")

    def fits(self, state, status, body):
        name = self.name.partition("@")[0]
        everything = state.versions_of(name)
        chosen = [version for version in everything if self.name in (name, version)]
        if not chosen:
            return status == 404
        if state.current[name] in chosen and chosen != everything:
            return status == 409
        if status == 409:
            return any(version in chosen for version in state.running.values())
        for version in chosen:
            del state.keys[version]
        if chosen == everything:
            del state.current[name]
        state.uploads = {key: each for key, each in state.uploads.items() if each.has_task or each.circuit not in chosen}
        return status == 200 and sorted(body["deleted"]) == sorted(chosen)


@dataclass
class Use:
    version: str

    def send(self, tenant):
        name, _, number = self.version.partition("@")
        return tenant.ask("PUT", f"circuits/{name}/current", {"version": int(number)})

    def fits(self, state, status, _body):
        name = self.version.partition("@")[0]
        if self.version not in state.keys:
            return status in REFUSED
        if status == 409:  # Of two requests that change a name at the same time, the later one may lose.
            return self.version not in state.proven or name in state.switched
        if state.current[name] != self.version:
            state.switched.add(name)
        may_be_used = self.version in {state.current[name], *state.proven, *state.running.values()}
        state.current[name] = self.version
        return status == 200 and may_be_used


@dataclass
class Show:
    name: str

    def send(self, tenant):
        return tenant.ask("GET", f"circuits/{self.name}")

    def fits(self, state, status, body):
        version = state.resolve(self.name)
        return status == 404 if version is None else status == 200 and body["circuit"] == version and body["status"] != "rejected"


@dataclass
class Submit:
    name: str
    key: str

    def send(self, tenant):
        return tenant.submit(vote(name=self.name), self.key)

    def fits(self, state, status, body):
        return state.accept(vote(name=self.name), self.key, status, body)


@dataclass
class SubmitBatch:
    name: str
    key: str

    def tasks(self):
        return [vote(name=self.name), vote(name="unknown")]

    def send(self, tenant):
        return tenant.submit_batch(self.tasks(), self.key)

    def fits(self, state, status, body):
        return status == 200 and all(
            state.accept(task, f"{self.key}/{index}", result.get("problem", {"status": 202})["status"], result.get("task"))
            for index, (task, result) in enumerate(zip(self.tasks(), body["results"], strict=True))
        )


@dataclass
class Begin:
    name: str
    number: int

    def send(self, tenant):
        return tenant.begin(witness_of(self.number), self.name)

    def fits(self, state, status, body):
        version = state.resolve(self.name)
        if version is None:
            return status in REFUSED
        for key, upload in state.uploads.items():
            if (upload.circuit, upload.number, upload.has_task) == (version, self.number, False):
                return status == 200 and body["upload_id"] == key
        if status != 201 or body["upload_id"] in state.uploads or body["circuit"] != version:
            return False
        state.uploads[body["upload_id"]] = Upload(version, self.number)
        return True


@dataclass
class Put:
    upload: str
    number: int

    def send(self, tenant):
        return tenant.put(self.upload, 0, witness_of(self.number))

    def fits(self, state, status, _body):
        upload = state.uploads.get(self.upload)
        if upload is None:
            return status in REFUSED
        if upload.has_task:
            return status in (200, *REFUSED)
        upload.has_part = True
        return status == 200


@dataclass
class SubmitUpload:
    upload: str
    version: str

    def send(self, tenant):
        return tenant.submit({"circuit_type": self.version, "upload_id": self.upload})

    def fits(self, state, status, body):
        upload = state.uploads.get(self.upload)
        if upload is None or not upload.has_part:
            return status in REFUSED
        if not upload.has_task:
            upload.has_task, state.running[self.upload] = True, upload.circuit
        return status < 300 and (body["task_id"], body["circuit"]) == (self.upload, upload.circuit)


@dataclass
class DeleteUpload:
    upload: str

    def send(self, tenant):
        return tenant.ask("DELETE", f"uploads/{self.upload}")

    def fits(self, state, status, _body):
        upload = state.uploads.get(self.upload)
        if upload is None:
            return status == 404
        if upload.has_task:
            return status in REFUSED
        del state.uploads[self.upload]
        return status == 200


@dataclass
class Verify:
    task: dict = field(repr=False)

    def send(self, tenant):
        result = self.task["result"]
        wanted = {"circuit_type": self.task["circuit"], "proof": result["proof"], "public_signals": result["public_signals"]}
        return tenant.ask("POST", "verify", wanted)

    def fits(self, _state, status, body):
        return status == 200 and body["verified"]


@dataclass
class Spy:
    """Asks for something of another project."""

    method: str
    path: str

    def send(self, tenant):
        return tenant.ask(self.method, self.path)

    def fits(self, _state, status, _body):
        return status == 404
