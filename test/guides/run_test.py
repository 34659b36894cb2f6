"""The test of the documentation finds what does not work."""
import pathlib
import subprocess
import tempfile
import unittest

run = pathlib.Path(__file__).resolve().parent / "run"


class RunTest(unittest.TestCase):
    def run_guide(self, text):
        with tempfile.NamedTemporaryFile("w", suffix=".md") as file:
            file.write(text)
            file.flush()
            return subprocess.run([run, file.name], capture_output=True, text=True)

    def assert_fails(self, text, why):
        result = self.run_guide(text)
        self.assertNotEqual(result.returncode, 0)
        self.assertIn(why, result.stderr)

    def test_runs_commands_comments_and_files_in_one_session(self):
        result = self.run_guide(
            "<!-- run: name=world -->\n```sh\necho hello $name\n```\n```python\n# add.py\nprint(40 + 2)\n```\n"
            "```sh\npython3 add.py\n```\n<!-- not run: no cluster -->\n```sh\nkubectl apply\n```\n")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertEqual(result.stdout.splitlines()[:3], ["hello world", "42", "not run: no cluster"])
        self.assertRegex(result.stdout.splitlines()[3], "^4 blocks in [0-9]+ s, 1 not run$")

    def test_fails_with_the_first_command_that_fails(self):
        self.assert_fails("```sh\nfalse\necho later\n```\n", "+ false")

    def test_fails_if_readers_would_install_what_is_not_published(self):
        self.assert_fails("```sh\nnpm install zkp-network\n```\n", "+ npm install zkp-network")

    def test_fails_at_wrong_snippets(self):
        self.assert_fails("```json\n{]\n```\n", "Expecting property name")
        self.assert_fails("```\nls\n```\n", "expected a block in a language")
        self.assert_fails("```python\n# unused.py\n```\n", "no command uses unused.py")
        self.assert_fails("<!-- not run: x -->\n```sh\nif\n```\n", "syntax error")
        result = self.run_guide('```js\nimport { groth17 } from "zkp-network";\n```\n')
        self.assertIn("has no exported member", result.stdout)
        self.assertNotEqual(result.returncode, 0)
