"""The units, the Compose file and the manifests give the programs settings that they know. test/kubernetes runs the manifests."""

import functools
import re
from pathlib import Path

import pytest
import yaml
from harness import TOP, attempt, program, run

FOLDER = TOP / "deployments"
ROLES = ["coordinator", "worker", "api-gateway"]
# The scale of systemd-analyze ends at 100. Our units have 11.
MAX_EXPOSURE = 15


@functools.cache
def options_of(name: str) -> dict[str, str]:
    """The explanation of each variable, from the program's --help."""
    text = re.sub(r"\s+\n? {3,}", " ", run(program(name), "--help"))
    return {variable: line for line, variable in re.findall(r"(?m)^(.*)Environment variable: (ZKP_\w+)$", text)}


def with_defaults(role: str, settings: dict[str, str]) -> dict[str, str]:
    """Fails for a setting that the program would ignore, and for a missing one."""
    options = options_of(f"zkp-{role}")
    assert {name for name in settings if name.startswith("ZKP_")} <= options.keys()
    assert {name for name, line in options.items() if "(required)" in line} <= settings.keys()
    return {name: found[1] for name, line in options.items() if (found := re.search(r"Default: (.*)\. $", line))} | settings


def assignments_in(name: str) -> dict[str, str]:
    return dict(re.findall(r"(?m)^(\w+)=(.*)$", (FOLDER / "systemd" / name).read_text()))


def test_the_programs_read_each_variable_that_a_file_names() -> None:
    named = set(run("grep", "-rIohE", r"\bZKP_\w+", FOLDER).split())
    of_builds_and_clients = {"ZKP_BUILD_NETWORK", "ZKP_REVISION", "ZKP_TAG", "ZKP_TESTS", "ZKP_API_KEY", "ZKP_URL"}
    assert named - of_builds_and_clients <= {name for role in ROLES for name in options_of(f"zkp-{role}")}


@pytest.mark.parametrize("role", ROLES)
def test_a_pod_has_only_settings_of_its_program(role: str) -> None:
    *_, workload = yaml.safe_load_all((FOLDER / f"kubernetes/base/{role}.yaml").read_text())
    pod = workload["spec"]["template"]["spec"]
    settings = with_defaults(role, {one["name"]: one.get("value") for one in pod["containers"][0]["env"]})
    assert pod["terminationGracePeriodSeconds"] > int(settings.get("ZKP_DRAIN_GRACE_S", 0))


@pytest.mark.parametrize("role", ROLES)
def test_compose_and_the_image_have_the_ports_of_the_program(role: str) -> None:
    stage = (FOLDER / "docker/Dockerfile").read_text().split(f" AS zkp-{role}\n")[1].split("\nFROM ")[0]
    services = yaml.safe_load((FOLDER / "docker/docker-compose-cluster.yml").read_text())["services"]
    for service in (services[name] for name in services if name.startswith(role)):
        flags = (word[2:].upper().replace("-", "_") for word in service.get("command", []) if word.startswith("--"))
        settings = with_defaults(role, service["environment"] | {f"ZKP_{flag}": "" for flag in flags})
        ports = {name: address.rpartition(":")[2] for name, address in settings.items() if name.endswith("LISTEN")}
        http = ports.get("ZKP_HTTP_LISTEN") or ports["ZKP_LISTEN"]
        assert f"EXPOSE {' '.join(sorted(ports.values()))}\n" in stage and f'CMD ["health", "{http}"]' in stage
        assert all(published.endswith(f":{http}") for published in service.get("ports", []))


@pytest.mark.parametrize("role", ROLES)
def test_a_unit_fits_its_program(role: str) -> None:
    unit = assignments_in(f"zkp-{role}.service")
    assert (unit["ExecStart"], unit["EnvironmentFile"]) == (f"/usr/bin/zkp-{role}", f"/etc/zkp/{role}.env")
    assert (unit["Restart"], unit["LimitCORE"]) == ("always", "0")
    settings = with_defaults(role, assignments_in(f"{role}.env"))
    assert int(unit["TimeoutStopSec"]) > int(settings.get("ZKP_DRAIN_GRACE_S", 0))
    if role == "api-gateway":
        assert assignments_in("zkp-api-gateway.socket")["ListenStream"] == settings["ZKP_LISTEN"]
    else:
        assert settings["ZKP_DATA_DIR"] == f"/var/lib/{unit['StateDirectory']}"


def test_systemd_understands_the_units_and_finds_them_confined(tmp_path: Path) -> None:
    for unit in (FOLDER / "systemd").glob("zkp-*"):
        (tmp_path / unit.name).write_text(unit.read_text().replace("/usr/bin/zkp-", "/usr/bin/env zkp-"))
    verdict = attempt("systemd-analyze", "verify", "--man=no", *tmp_path.iterdir())
    assert verdict.stdout + verdict.stderr == "", "it succeeds in spite of some mistakes"
    for role in ROLES:
        run("systemd-analyze", "security", "--offline=yes", f"--threshold={MAX_EXPOSURE}", tmp_path / f"zkp-{role}.service")
