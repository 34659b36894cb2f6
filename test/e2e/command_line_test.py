"""The zkp program as people use it: tables, terminals, Ctrl-C, completion in real shells, and certificates."""

import functools
import json
import os
import re
import select
import shlex
import shutil
import socket
import struct
from datetime import UTC, datetime, timedelta

import pytest
from harness import TOP, attempt, dev, program, run
from terminal import Terminal

ZKP = program("zkp")
CTRL_C, CTRL_U = "\x03", "\x15"
COMPLETIONS = {"zkp powers": "oftau", "zkp worker dr": "ain", "zkp proof list --lim": "it", "zkp proof submit merkle_t": "ree"}
LEAVE_ALTERNATE_SCREEN = "\x1b[?1049l"


@pytest.fixture(scope="module")
def settings(tmp_path_factory):
    """The environment of a user who has zkp in the PATH, and a running network."""
    home = tmp_path_factory.mktemp("home")
    with dev(home / "data") as service:
        yield {"ZKP_URL": service.api().url, "HOME": str(home), "PATH": f"{ZKP.parent}:{os.environ['PATH']}"}


@pytest.fixture
def zkp(settings):
    return functools.partial(run, ZKP, settings=settings)


def needs(shell):
    return pytest.mark.skipif(not shutil.which(shell), reason=f"{shell} is not installed")


def test_circuits_are_listed_as_a_table_or_as_json(zkp):
    assert zkp("circuit", "list").startswith("CIRCUIT ")
    assert "test" in [circuit["circuit_type"] for circuit in json.loads(zkp("circuit", "list", "--json"))["circuits"]]


def test_the_help_lists_the_commands_of_the_second_program(zkp):
    def commands(text):
        return set(re.findall(r"(?m)^  ([a-z]+) ", text))

    assert "storage" in commands(zkp("--help")) >= commands(run(program("zkp-network"), "--help"))


def test_a_circuit_is_shown(zkp):
    assert "sum" in zkp("circuit", "show", "addition")


def test_a_task_takes_its_inputs_from_standard_input_and_is_listed(zkp):
    task = json.loads(zkp("proof", "submit", "addition", "--wait", "--json", "--inputs", "-", input='{"a":"2","b":"3","sum":"5"}'))
    assert task["status"] == "completed"
    assert task["task_id"] in zkp("proof", "list")


def test_numbers_beyond_64_bits_arrive_as_they_were_written(zkp):
    inputs = json.dumps({"private_inputs": [2**64 + 2, 1]})
    task = json.loads(zkp("proof", "submit", "addition", "--wait", "--json", "--inputs", "-", input=inputs))
    assert task["result"]["public_signals"][0] == str(2**64 + 3)


def test_calldata_comes_from_a_task_its_file_or_a_submission(zkp, tmp_path):
    text = zkp("proof", "submit", "test", "--public", "7", "--wait", "--json")
    task = json.loads(text)
    assert task["status"] == "completed"
    calldata, signals = zkp("proof", "calldata", task["task_id"]), f',["0x{7:064x}"]\n'
    assert calldata.endswith(signals)
    assert zkp("proof", "submit", "test", "--public", "7", "--calldata").endswith(signals)
    (tmp_path / "task.json").write_text(text)
    assert zkp("zkey", "export", "soliditycalldata", tmp_path / "task.json") == calldata


def test_a_mistyped_circuit_gets_a_suggestion(zkp):
    assert "Did you mean 'test'?" in zkp("proof", "submit", "tset", status=1)


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("prof", "Did you mean proof?"),
        ("help proof sumbit", "Did you mean submit?"),
        *((name, f"Did you mean groth16 {name}?") for name in ("setup", "fullprove")),
        ("groth16 prove --threads 0", "--threads: want a number from 1 to 1024, got '0'"),
        ("completion csh", "shell: want one of bash, zsh, fish, got 'csh'"),
        ("proof submit test --inputs a --inputs b", "--inputs can be given only once"),
        ("circuit add a --wasm a --zkey a --inputs a --inputs b", "--inputs can be given only once"),
        ("help --", "the command must be the first argument"),
    ],
)
def test_a_wrong_command_line_is_explained(zkp, line, message):
    assert message in zkp(*line.split(), status=2)


def without_quotient_points(zkey):
    """Fills section 9 with zeros, which are points at infinity."""
    end, section = 12, None
    while section != 9:
        section, size = struct.unpack_from("<IQ", zkey, end)
        end += 12 + size
    return zkey[: end - size] + bytes(size) + zkey[end:]


@pytest.mark.parametrize(
    ("name", "damage", "advice"),
    [
        ("product.wasm", lambda file: file[: len(file) // 2], "download or make it again"),
        ("product.zkey", lambda file: file[:900].ljust(len(file), b"\0"), "download or make it again"),
        ("product.zkey", without_quotient_points, "The key may be damaged"),
    ],
)
def test_a_damaged_download_is_suspected(zkp, tmp_path, name, damage, advice):
    shutil.copytree(TOP / "test/data", tmp_path, dirs_exist_ok=True)
    (tmp_path / name).write_bytes(damage((tmp_path / name).read_bytes()))
    (tmp_path / "input.json").write_text('{"x": 5, "y": 7}')
    assert advice in zkp("groth16", "fullprove", "input.json", "product.wasm", "product.zkey", status=1, cwd=tmp_path)


def test_an_unknown_setting_in_a_file_is_named(tmp_path):
    (tmp_path / "settings").write_text("slotz = postgresql://user:password@host\n")
    assert "--config: line 1: there is no setting slotz\n" in attempt(program("zkp-worker"), "--config", tmp_path / "settings").stderr


def helps(name, *words):
    """The command and all those below it, each with its help."""
    text = run(program(name), *words, "--help")
    yield (name, *words), text
    for section in re.findall(r"(?m)^(?!Arguments|Options|Examples)\S.*:\n((?:  .*\n)+)", text):
        for word in re.findall(r"(?m)^  (\w[\w-]*)  ", section):
            yield from helps(name, *words, word)


@pytest.mark.parametrize("name", ["zkp", "zkp-api-gateway", "zkp-coordinator", "zkp-worker"])
def test_each_help_has_plain_words_and_true_examples(name):
    pages = dict(helps(name))
    assert name != "zkp" or {("zkp", "zkey", "verify", "init"), ("zkp", "keys", "create")} < set(pages)
    assert run(program(name), "-V") == run(program(name), "--version")
    for command, text in pages.items():
        assert not re.search(r"\b(TEXT|U?INT|FLOAT|ENUM|BOOLEAN)\b|(Env|Needs|Excludes):|:\{|[A-Z]=\[| in \[\d|^The same", text), text
        assert name != "zkp" or run(ZKP, "help", *command[1:]) == text
        examples = text.partition("\nExamples:\n")[2].splitlines()
        assert examples, command
        for words in map(shlex.split, examples):
            meant = max((each for each in pages if each == tuple(words[: len(each)])), key=len)
            assert meant[: len(command)] == command and not re.search(r"(?m)^Usage: .* COMMAND$", pages[meant]), words
            options = re.findall(r"(?m)^  (?:-\w, )?(--[\w-]+)", pages[meant])
            assert {word for word in words if word.startswith("--")} <= set(options), words


def test_each_option_of_snarkjs_commands_takes_the_next_word_as_its_value(tmp_path):
    """zkp moves these commands' options before their files, so it must know which options have a value."""
    options = [
        (*command[1:], option)
        for group in ("groth16", "plonk", "fflonk", "powersoftau", "r1cs", "wtns", "zkey", "file")
        for command, text in helps("zkp", group)
        for option in re.findall(r"(?m)^  (?:-\w, )?(--[\w-]+) [A-Z]", text)
    ]
    assert ("groth16", "verify", "--for") in options
    for *command, option in options:
        apart, joined = (attempt(ZKP, *command, *"abcdefgh", *form, cwd=tmp_path) for form in ([option, "1"], [f"{option}=1"]))
        assert apart.stderr == joined.stderr, (command, option)  # Each names the first argument that is too many.


def test_a_number_with_a_leading_zero_is_decimal(zkp):
    assert "missing: cannot open" in zkp("groth16", "prove", "--threads", "09", "missing", "missing", status=1)


def test_the_help_begins_with_files_and_never_runs_a_command(zkp):
    assert zkp("help", "groth16", "prove", "--threads") == zkp("groth16", "prove", "--help")
    assert zkp("help").index("  groth16 ") < zkp("help").index("  dev ")


def test_ctrl_c_leaves_the_id_of_the_task(tmp_path):
    """The setup of this circuit's key takes far longer than the test. It ends with this test's own network."""
    leaves = [word for leaf in range(1000) for word in ("--public", str(leaf))]
    with dev(tmp_path / "data") as service:
        settings = {"ZKP_URL": service.api().url}
        with Terminal(ZKP, "proof", "submit", "merkle_tree", "--wait", *leaves, settings=settings) as terminal:
            task = terminal.read_until(r"task ([0-9a-f-]{36}) +\[")[1]
            terminal.type(CTRL_C)
            assert terminal.wait() == 1
            assert f"`zkp proof wait {task}`" in terminal.output
        run(ZKP, "proof", "cancel", task, settings=settings)


def test_top_prints_once_into_a_pipe(zkp):
    assert "tasks wait" in zkp("top")


def test_top_ends_with_q_and_restores_the_terminal(settings):
    with Terminal(ZKP, "top", settings=settings) as terminal:
        terminal.read_until("tasks wait")
        terminal.type("q")
        assert terminal.wait() == 0
        assert terminal.output.endswith(LEAVE_ALTERNATE_SCREEN)


def test_doctor_finds_no_error_in_a_network_that_works(zkp):
    assert "error" not in zkp("doctor")


def test_doctor_says_how_to_repair_a_connection(zkp, closed_port):
    advice = zkp("doctor", "--url", f"http://127.0.0.1:{closed_port}", status=1)
    assert "Connection refused" in advice
    assert "`zkp dev`" in advice


@pytest.mark.parametrize(
    ("shell", "preparation"),
    [
        pytest.param("bash --norc -i", "source <(zkp completion bash)", id="bash"),
        pytest.param("zsh -f -i", "autoload -U compinit; compinit -u -D; source <(zkp completion zsh)", id="zsh", marks=needs("zsh")),
    ],
)
def test_the_tab_key_completes_commands_options_and_circuits(settings, shell, preparation):
    with Terminal(*shell.split(), settings=settings) as terminal:
        terminal.type(f"{preparation}; echo pre''pared\n")  # Only the output has the whole word.
        terminal.read_until("prepared")
        for typed, rest in COMPLETIONS.items():
            terminal.type(f"{typed}\t")
            terminal.read_until(f"(?s){re.escape(typed.split()[-1])}.*{rest}")
            terminal.type(CTRL_U)


@needs("fish")
def test_fish_completes_commands_with_their_descriptions(settings):
    script = "zkp completion fish | source; complete -C 'zkp proof s'"
    assert "submit\tSubmit a task" in run("fish", "--no-config", "-c", script, settings=settings)


def test_keys_refuses_an_unencrypted_database_on_another_machine():
    """zkp takes 0.0.0.0 for another machine, but a connection to it would arrive at this socket."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        result = attempt(ZKP, "keys", "list", "--database", f"postgresql://zkp_user@0.0.0.0:{server.getsockname()[1]}/zkp_network")
        assert result.returncode != 0
        assert "Want sslmode=verify-full" in result.stderr
        assert select.select([server], [], [], 0)[0] == []


@pytest.fixture
def certificates(tmp_path):
    folder = tmp_path / "certificates"
    run(ZKP, "certs", "init", folder, "--coordinators", "1", "--workers", "1")
    run(ZKP, "certs", "issue", folder, "worker", "worker-*")
    return folder


def test_each_node_gets_the_keys_that_it_needs_and_no_others(certificates):
    folders = [path for path in certificates.iterdir() if path.is_dir()]
    assert {node.name: {file.name for file in node.rglob("*") if file.suffix != ".crt"} for node in folders} == {
        "coordinator-1": {"node.key"},
        "gateway-1": {"node.key", "fingerprint.key", "inputs-public.pem"},
        "operator": {"node.key"},
        "worker-1": {"node.key", "receipt.key", "inputs-private.pem"},
        "worker-any": {"node.key", "receipt.key", "inputs-private.pem"},
    }


def test_gateways_get_the_public_key_of_the_workers(certificates):
    public_key = run("openssl", "pkey", "-in", certificates / "worker-any/inputs-private.pem", "-pubout")
    assert (certificates / "gateway-1/inputs-public.pem").read_text() == public_key


def test_one_certificate_is_renewed_and_shown_with_its_new_date(certificates):
    def expiry():
        return f"{datetime.now(UTC) + timedelta(days=100):%Y-%m-%d}"

    earliest = expiry()
    run(ZKP, "certs", "renew", certificates, "gateway-1", "--days", "100")
    latest = expiry()  # It differs if midnight has passed.
    assert len(re.findall(f"expires  ({earliest}|{latest})", run(ZKP, "certs", "show", certificates))) == 1


def test_zkp_starts_without_the_libraries_of_the_network():
    assert re.findall("libgrpc|libpq|libsqlite", run("ldd", ZKP)) == []
