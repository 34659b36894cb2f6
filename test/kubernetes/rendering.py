"""Renders the chart and the overlays without a cluster, and finds things in the result."""

import json
import os
from pathlib import Path
from subprocess import CompletedProcess
from typing import Any

import yaml
from harness import TOP, attempt, run
from kube import CHART, name_of

Object = dict[str, Any]
MANIFESTS = TOP / "deployments/kubernetes"
DATABASE = {"database": {"existingSecret": "database"}}


def template(*values: Object, folder: Path, helm: str = "helm") -> CompletedProcess[str]:
    files = [folder / f"values-{number}.json" for number in range(len(values))]
    for file, content in zip(files, values, strict=True):
        file.write_text(json.dumps(content))
    return attempt(helm, "template", "zkp", CHART, "--namespace=zkp-production", *(f"--values={file}" for file in files))


def objects_for(*values: Object, **options: Any) -> list[Object]:
    done = template(*values, **options)
    assert (done.returncode, done.stderr) == (0, "")
    return [one for one in yaml.safe_load_all(done.stdout) if one]


def overlay(folder: Path, name: str, *components: str, **fields: str) -> list[Object]:
    """`fields` are further ones of the kustomization."""
    paths = {"resources": [f"overlays/{name}"], "components": [f"components/{component}" for component in components]}
    kustomization = {key: [os.path.relpath(MANIFESTS / path, folder) for path in paths[key]] for key in paths}
    (folder / "kustomization.yaml").write_text(json.dumps(fields | kustomization))
    return [one for one in yaml.safe_load_all(run("kubectl", "kustomize", folder)) if one["kind"] != "Namespace"]


def find(objects: list[Object], kind: str, name: str) -> Object:
    return next(one for one in objects if (one["kind"], name_of(one)) == (kind, name))
