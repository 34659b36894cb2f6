"""A copy of the checkout, in which a test can plant a fault and see whether a job finds it."""

import contextlib
import shutil
import subprocess

import pytest
from harness import ENVIRONMENT, TOP, run


class Copy:
    """The files of the checkout as they are now. Its builds take what is unchanged from the compiler's cache."""

    def __init__(self, folder):
        self.folder = folder
        for name in run("git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", cwd=TOP).split("\0"):
            if (TOP / name).is_file():
                (folder / name).parent.mkdir(parents=True, exist_ok=True)
                shutil.copy(TOP / name, folder / name)
        run("git", "init", "--quiet", folder)
        (folder / ".git/info/exclude").write_text("node_modules\n")
        (folder / "build").mkdir()
        for tools in ["scripts/lint/node_modules", "clients/js/node_modules", "test/interop/node_modules", "build/python"]:
            (folder / tools).symlink_to(TOP / tools)

    def attempt(self, *command, **settings):
        """Builds take as long as they take, so only pytest limits the time."""
        options = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True, "errors": "replace"}
        return subprocess.run(command, cwd=self.folder, env={**ENVIRONMENT, **settings}, check=False, **options)

    def passes(self, *command, **settings):
        result = self.attempt(*command, **settings)
        assert result.returncode == 0, result.stdout
        return result.stdout

    def fails(self, *command, **settings):
        result = self.attempt(*command, **settings)
        assert result.returncode != 0, f"the fault passes:\n{result.stdout}"
        return result.stdout

    @contextlib.contextmanager
    def planted(self, name, new, instead_of=None):
        """Meanwhile the file has `new` instead of a text, or at its end."""
        file = self.folder / name
        original = file.read_text() if file.exists() else None
        if instead_of is None:
            file.write_text(f"{original or ''}{new}\n")
        else:
            assert original.count(instead_of) == 1, f"{name} must have this once: {instead_of}"
            file.write_text(original.replace(instead_of, new))
        try:
            yield
        finally:
            if original is None:
                file.unlink()
            else:
                file.write_text(original)


@pytest.fixture(scope="session")
def copy(tmp_path_factory):
    """Its path has a space, and another depth than the checkout's."""
    folder = tmp_path_factory.mktemp("gates") / "a copy"
    yield Copy(folder)
    shutil.rmtree(folder)
