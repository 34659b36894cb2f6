"""What `scripts/ci images` asks of Docker."""

import re
import shutil

from harness import TOP
from machine import MachineTest

# A build writes the folders that its options name, and puts $RUN into them.
DOCKER = """
for word; do
  if [[ $word =~ dest=([^,]*) ]]; then mkdir -p "${BASH_REMATCH[1]}" && echo "$RUN" >"${BASH_REMATCH[1]}/run"; fi
done
case $* in
  *--file\\ -\\ *) cat >/dev/null ;;
  *--target\\ "$FAILS"\\ *) exit 1 ;;
  *--version) echo "(abc)" ;;
  *Size*) echo 1 ;;
  *Healthcheck*) echo health ;;
esac"""


def test_the_context_has_all_that_the_dockerfile_copies():
    """Each is named without a wildcard, because Docker without BuildKit does not search an ignored folder for matches."""
    exceptions = re.findall(r"^!(.*)", (TOP / ".dockerignore").read_text(), re.MULTILINE)
    lines = re.findall(r"^COPY ([^-].*) \S+$", (TOP / "deployments/docker/Dockerfile").read_text(), re.MULTILINE)
    sources = set(" ".join(lines).split())
    assert "src" in sources
    assert sources <= set(exceptions)


class ImagesTest(MachineTest):
    def setUp(self):
        super().setUp()
        for name in ("realpath", "rmdir"):
            (self.root / "bin" / name).symlink_to(shutil.which(name))
        self.write("deployments/docker/Dockerfile")
        self.program("docker", DOCKER)
        self.program("git", "[[ $1 == status ]] || echo abc")

    def writers_of_the_cache(self):
        return {folder.name: (folder / "run").read_text().strip() for folder in (self.root / "cache").iterdir()}

    def test_without_a_cache_buildx_is_not_needed(self):
        self.run_script("scripts/jobs/images/containers")
        self.assertEqual(len(self.calls("docker build --network")), 4)
        self.assertEqual(self.calls("docker buildx"), [])

    def test_layers_are_written_once_and_the_cache_of_the_compiler_each_time(self):
        self.run_script("scripts/jobs/images/containers --cache cache", RUN="1")
        self.assertEqual(["mode=max" in call for call in self.calls("docker buildx build")], [True] + 4 * [False])
        self.run_script("scripts/jobs/images/containers --save images.tar --cache cache", RUN="2")
        self.assertEqual(["--cache-from" in call for call in self.calls("docker buildx build")], [True] + 4 * [False])
        self.assertEqual(sum("--load" in call and "ccache=" in call for call in self.calls("docker buildx build")), 4)
        self.assertEqual(self.writers_of_the_cache(), {"layers": "1", "ccache": "2"})

    def test_what_was_compiled_is_kept_if_a_later_step_fails(self):
        self.run_script("scripts/jobs/images/containers --cache cache", 1, RUN="1", FAILS="zkp-worker")
        self.assertEqual(self.writers_of_the_cache(), {"layers": "1", "ccache": "1"})
