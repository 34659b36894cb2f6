"""scripts/lint/messages finds the usual ways to decide by the text of a message."""

import pytest
from harness import TOP, attempt


def lint(tmp_path, code):
    (tmp_path / "source").write_text(code + "\n")
    return attempt(TOP / "scripts/lint/messages", tmp_path / "source")


@pytest.mark.parametrize(
    "code",
    [
        'e.message.starts_with("zkey")',
        'e.message.substr(0, 5) == "zkey:"',
        "e.message == kLost",
        '"lost" == result.error().message',
        'const auto& text = e.message; text.starts_with("zkey");',
        '*out = e.message.starts_with("zkey");',
        'e.text_for_clients().starts_with("the database")',
        'text_at(problem, "detail").starts_with("no")',
        'e.message.trim().startsWith("zkp")',
        'e.message.slice(0, 4) === "zkp:"',
        'String(e).includes("full")',
        'err.toString().includes("full")',
        '`${error}`.includes("full")',
        "/full/.test(error.message)",
        'report.messages.some((line) => line.includes("OK"))',
    ],
)
def test_a_search_is_refused_unless_a_comment_says_why(tmp_path, code):
    refused = lint(tmp_path, "/** A comment. */\n" + code)
    assert refused.returncode == 1
    assert "source:2: " in refused.stdout
    assert lint(tmp_path, "// By text: it is from libcurl.\n" + code).returncode == 0
    assert lint(tmp_path, "// By text: it is from libcurl.\nfirst();\n\n" + code).returncode == 1


@pytest.mark.parametrize(
    "code",
    ['e.message == ""', "throw new Error(`${path}: ${error.message}`);", 'path.includes("x")', '// e.message == "x"'],
)
def test_other_uses_of_a_message_pass(tmp_path, code):
    assert lint(tmp_path, code).returncode == 0
