"""When a pod counts as broken, and when an update keeps the majority. The objects have the fields of Kubernetes 1.34."""

import itertools
import unittest

from kubernetes import with_tag
from pods import Watch, Workload, describe


def container(waiting=None, restarts=0, ready=False):
    state = {"waiting": {"reason": waiting}} if waiting else {"running": {}}
    return {"name": "main", "ready": ready, "restartCount": restarts, "state": state}


def pod(name="a", main=None, init=None, owner="set", revision="new", **status):
    main = main or container(ready=True)
    metadata = {"name": name, "uid": name, "labels": {"controller-revision-hash": revision}, "ownerReferences": [{"uid": owner}]}
    containers = {"containerStatuses": [main], "initContainerStatuses": [{**init, "name": "keys"}] if init else []}
    conditions = [{"type": "Ready", "status": str(main["ready"])}]
    return {"kind": "Pod", "metadata": metadata, "status": {"phase": "Running", "conditions": conditions, **containers, **status}}


def stateful_set(*pods, replicas=3, observed=2):
    manifest = {
        "kind": "StatefulSet",
        "metadata": {"name": "coordinator", "uid": "set", "generation": 2},
        "spec": {"replicas": replicas, "ordinals": {"start": 1}},
        "status": {"observedGeneration": observed, "updateRevision": "new"},
    }
    return Workload.among(manifest, list(pods))


def failed_mounts(count):
    event = {"type": "Warning", "reason": "FailedMount", "message": 'secret "keys" not found', "count": count}
    return [{"metadata": {"uid": "event"}, "involvedObject": {"uid": "a"}, **event}]


def is_broken(*pods, before=(), events=(), **options):
    return bool(Watch(list(before), []).broken_pod(stateful_set(*pods, **options), list(events), 0))


class BrokenPodTest(unittest.TestCase):
    def test_repeated_crashes_of_any_container(self):
        for restarts, wanted in ((2, False), (3, True)):
            crashing = container("CrashLoopBackOff", restarts)
            self.assertEqual(is_broken(pod(main=crashing)), wanted)
            self.assertEqual(is_broken(pod(main=container("PodInitializing"), init=crashing)), wanted)
        self.assertIn("pod a: container keys: CrashLoopBackOff", describe(pod(main=container("PodInitializing"), init=crashing), []))

    def test_a_container_that_has_recovered_is_not_broken(self):
        self.assertFalse(is_broken(pod(main=container(), init=container(restarts=5, ready=True))))

    def test_restarts_before_the_rollout_do_not_count(self):
        before = [pod(main=container(restarts=40))]
        self.assertFalse(is_broken(pod(main=container(restarts=42)), before=before))
        self.assertTrue(is_broken(pod(main=container(restarts=43)), before=before))

    def test_only_pods_of_the_present_template_count(self):
        crashing = container("CrashLoopBackOff", 9)
        self.assertFalse(is_broken(pod(main=crashing, revision="old"), pod(main=crashing, owner="other")))
        self.assertFalse(is_broken(pod(main=crashing), observed=1))

    def test_a_deployment_finds_its_new_pods_by_their_replica_set(self):
        def metadata(uid, revision, owner=None):
            annotations = {"deployment.kubernetes.io/revision": revision}
            fields = {"uid": uid, "generation": 1, "annotations": annotations, "ownerReferences": [{"uid": owner}]}
            return {"kind": "ReplicaSet", "metadata": fields}

        sets = [metadata("old", "1", "worker"), metadata("new", "2", "worker"), metadata("pool", "2", "worker-large")]
        old, new, other, orphan, bare = (pod(name, owner=name) for name in ("old", "new", "pool", "orphan", "bare"))
        orphan["metadata"] |= {"ownerReferences": [], "labels": {"pod-template-hash": "1"}}
        bare["metadata"]["ownerReferences"] = []
        manifest = {**metadata("worker", "2"), "kind": "Deployment", "status": {"observedGeneration": 1}}
        workload = Workload.among(manifest, [*sets, old, new, other, orphan, bare])
        self.assertEqual((workload.updated, workload.outdated()), ([new], [old, orphan]))

    def test_pulls_and_secrets_get_further_attempts(self):
        for moments, wanted in (
            ({0: "InvalidImageName"}, [True]),
            ({0: "ErrImagePull", 29: "ImagePullBackOff", 30: "ErrImagePull"}, [False, False, True]),
            ({0: "CreateContainerConfigError", 30: "CreateContainerConfigError"}, [False, True]),
            ({0: "ErrImagePull", 10: "ContainerCreating", 900: "CreateContainerConfigError"}, [False, False, False]),
            ({0: "ContainerCreating", 900: "ContainerCreating"}, [False, False]),
        ):
            watch = Watch([], [])
            found = [bool(watch.broken_pod(stateful_set(pod(main=container(why))), [], now_s)) for now_s, why in moments.items()]
            self.assertEqual(found, wanted, moments)

    def test_a_volume_that_stays_missing(self):
        waiting = pod(main=container("ContainerCreating"))
        self.assertEqual([is_broken(waiting, events=failed_mounts(count)) for count in (7, 8)], [False, True])
        self.assertFalse(is_broken(pod(main=container(), podIP="10.0.0.1"), events=failed_mounts(8)))
        self.assertIn('FailedMount: secret "keys" not found', describe(waiting, failed_mounts(8)))

    def test_pods_that_are_evicted_again_and_again(self):
        evicted = [pod(name, container(), phase="Failed", reason="Evicted") for name in "abc"]
        self.assertTrue(is_broken(*evicted))
        self.assertFalse(is_broken(*evicted, before=evicted[:1]))
        self.assertEqual(describe(evicted[0], []), "pod a has failed: Evicted")


class MajorityTest(unittest.TestCase):
    def test_each_set_of_ready_pods_against_a_simulated_update(self):
        for count in (3, 4, 5):
            for at_first in itertools.product((False, True), repeat=count):
                ready, loses_majority = list(at_first), False
                for index in reversed(range(count)):
                    loses_majority |= ready[index] and 2 * (sum(ready) - 1) <= count
                    ready[index] = True
                pods = [pod(f"coordinator-{index + 1}", container(ready=one)) for index, one in enumerate(at_first)]
                threats = stateful_set(*pods, replicas=count).threats_to_majority(is_all_replaced=True)
                self.assertEqual(bool(threats), loses_majority, at_first)

    def test_pods_that_are_missing_or_ending_are_not_ready(self):
        ending = pod("coordinator-2")
        ending["metadata"]["deletionTimestamp"] = "2027-01-01T00:00:00Z"
        threats = stateful_set(ending, pod("coordinator-3")).threats_to_majority(is_all_replaced=True)
        self.assertEqual(threats, ["coordinator-1", "coordinator-2"])

    def test_a_pod_that_stays_is_no_threat(self):
        for revision, wanted in (("new", []), ("old", ["coordinator-1"])):
            workload = stateful_set(pod("coordinator-2"), pod("coordinator-3", revision=revision))
            self.assertEqual(workload.threats_to_majority(is_all_replaced=False), wanted)

    def test_a_single_coordinator_can_be_upgraded(self):
        self.assertEqual(stateful_set(pod("coordinator-1"), replicas=1).threats_to_majority(is_all_replaced=True), [])


class ImageTest(unittest.TestCase):
    def test_the_tag_replaces_a_tag_or_a_digest(self):
        for name, suffix in itertools.product(("zkp", "host:5000/team/zkp"), ("", ":1", "@sha256:ab", ":1@sha256:ab")):
            self.assertEqual(with_tag(name + suffix, "2"), f"{name}:2")
