// The coordinator with people who leave, stall or send wrong files, and with proxies and bad networks. The names of tests refer to
// the public issues of other coordinators in which people have reported such a fault.
import { strict as assert } from "node:assert";
import { once } from "node:events";
import { appendFileSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { connect } from "node:net";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";

import { testdata, top } from "../harness/files.mjs";
import { eventually } from "../harness/network.mjs";
import { Ceremony, randomToken, startProxy, Visitor } from "./fixture.mjs";

const program = (link) => new Visitor(link, { "X-Session": randomToken() });

/** Returns the key of the turn with one more contribution. */
async function contributed(ceremony, visitor, { file }, command = ["contribute"], ...more) {
  writeFileSync(ceremony.path(file), await visitor.download(file));
  await ceremony.ok("zkey", ...command, file, "new.zkey", ...more);
  return readFileSync(ceremony.path("new.zkey"));
}

test("nobody waits for a silent contributor, who may come back (p0tion 297 and 363, kzg-ceremony 24)", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote"], "--silence-s", "1");
  const [link] = await ceremony.invite();
  const silent = program(link);
  const late = await contributed(ceremony, silent, await silent.turn());
  await ceremony.contribute("Bob");
  assert.equal((await silent.send(late)).status, 409);
  assert.match((await silent.ask()).problem, /heard nothing from you/);
  await ceremony.contribute("Alice", link);
});

test("a slow contributor keeps the turn until somebody waits, who sees the place (risc0 1778, kzg-ceremony 21)", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote"], "--turn-s", "1");
  const [slow, stalling, next] = (await ceremony.invite(3)).map(program);
  const key = await contributed(ceremony, slow, await slow.turn());
  await eventually(async () => (await slow.ask()).turn.left_s === 0);
  assert.equal((await slow.send(key)).state, "done");
  await stalling.turn();
  await next.turn();
  const { state, ahead, problem } = await stalling.ask();
  assert.deepEqual([state === "waiting" ? ahead : 1, /took too long/.test(problem)], [1, true]);
});

test("each circuit has its own turn, and a second window takes over (kzg-ceremony-sequencer 175)", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote", "tally"]);
  const links = await ceremony.invite(3);
  const answers = [];
  const visitors = links.map(program);
  for (const visitor of visitors) answers.push(await visitor.ask());
  assert.deepEqual(
    answers.map(({ turn, ahead }) => turn?.circuit ?? ahead),
    ["vote", "tally", 2],
  );
  assert.equal((await program(links[0]).ask()).turn.circuit, "vote");
  assert.match((await visitors[0].ask({ after: answers[0].revision })).detail, /another window/);
  await visitors[1].request("DELETE", "api/turn");
  assert.equal((await visitors[2].ask({ after: answers[2].revision })).turn.circuit, "tally");
});

test("a restart keeps the order of the queue and a torn record (trusted-setup-frontend 96, risc0 1702)", async (t) => {
  const ceremony = await Ceremony.of(t);
  const visitors = (await ceremony.invite(4)).map(program);
  for (const visitor of visitors) await visitor.ask();
  const key = await contributed(ceremony, visitors[0], await visitors[0].turn());
  await ceremony.kill("SIGTERM");
  appendFileSync(ceremony.published("record.jsonl"), '{"number":3,"time":"20');
  await ceremony.serve();
  for (const visitor of [...visitors].reverse()) await eventually(() => visitor.ask().catch(() => {}));
  assert.deepEqual(await Promise.all(visitors.slice(1).map(async (visitor) => (await visitor.ask()).ahead)), [1, 2, 3]);
  assert.equal((await visitors[0].send(key)).state, "done");
  assert.equal(ceremony.entries().length, 3);
});

test("a contributor at a shell uploads after a restart, under the same name", async (t) => {
  const ceremony = await Ceremony.of(t);
  const visitor = new Visitor((await ceremony.invite())[0]);
  const key = await contributed(ceremony, visitor, (await visitor.ask({ name: "Bob B." })).turn);
  await ceremony.kill("SIGTERM");
  await ceremony.serve();
  assert.equal((await visitor.send(key)).state, "done");
  assert.equal(ceremony.entries().at(-1).name, "Bob B.");
});

test("a wrong file is refused with its cause, and harms nothing (multisetups 15)", async (t) => {
  const ceremony = await Ceremony.of(t);
  await ceremony.contribute("Alice");
  const visitor = new Visitor((await ceremony.invite())[0]);
  const refuses = async (pattern, bytes, query) => {
    await visitor.turn();
    const { status, detail } = await visitor.send(bytes, query);
    assert.deepEqual([status, pattern.test(detail) || detail], [400, true]);
  };
  const turn = await visitor.turn();
  const good = await contributed(ceremony, visitor, turn);
  const changed = (at, from) => Buffer.concat([good.subarray(0, at), good.subarray(from, from + 64), good.subarray(at + 64)]);
  const [A, C, H] = [1132, 2448, 2652];
  await refuses(/is empty/, Buffer.alloc(0));
  await refuses(/the file that you have downloaded/, await visitor.download(turn.file));
  await refuses(/this is JSON/, readFileSync(testdata("proof.json")));
  await refuses(/zkey import bellman/, readFileSync(testdata("product.mpcparams")));
  await refuses(/contributed meanwhile/, await contributed(ceremony, visitor, { file: "vote_0000.zkey" }));
  await refuses(/has 1000000000000 bytes/, good, "?size=1000000000000");
  await refuses(/larger than it has said/, Buffer.concat([good, good]), `?size=${good.length}`);
  await refuses(/unknown kind/, Buffer.alloc(good.length, 7));
  await refuses(/another circuit, or was changed/, changed(A, C));
  await refuses(/was not divided/, changed(C, H));
  await refuses(/was not divided/, changed(H + 192, H));
  await refuses(/is a beacon/, await contributed(ceremony, visitor, turn, ["beacon"], "01", "10"));
  await contributed(ceremony, visitor, { file: "vote_0000.zkey" }, ["contribute"], "--name", "Alice");
  await ceremony.ok("zkey", "contribute", "new.zkey", "fork.zkey");
  await refuses(/other earlier contributions/, readFileSync(ceremony.path("fork.zkey")));
  await visitor.turn();
  assert.equal((await visitor.send(good)).state, "done");
  assert.equal((await visitor.send(good)).status, 409);
  assert.deepEqual((await ceremony.verify()).faults, []);
});

test("a wrong click keeps the turn, and a late upload learns that it is late", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote", "tally"]);
  const [slow, ...others] = (await ceremony.invite(3)).map((link) => new Visitor(link));
  const key = await contributed(ceremony, slow, await slow.turn());
  for (const other of others) await other.ask();
  assert.equal((await slow.send("{}")).status, 400);
  assert.equal((await slow.send(key)).entries.at(-1).circuit, "vote");

  const hurried = await Ceremony.of(t, ["vote", "tally"], "--turn-s", "1");
  const late = new Visitor((await hurried.invite())[0]);
  const lateKey = await contributed(hurried, late, await late.turn());
  await hurried.contribute("Quick");
  assert.match((await late.send(lateKey)).detail, /your turn has ended: your turn took too long/);
});

test("zkp goes on where another program has stopped, with its name and its entries", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote", "tally"]);
  const [link] = await ceremony.invite();
  const visitor = new Visitor(link);
  const { hash } = (await visitor.send(await contributed(ceremony, visitor, await visitor.turn({ name: "Kim" })))).entries.at(-1);
  const { status, out, err } = await ceremony.zkp("ceremony", "contribute", link, "--name", "Kim Smith", "--receipt", "kim.json");
  assert.equal(status, 0, err);
  assert.match(err, /used before, for contribution 1 to vote by "Kim".*has the name "Kim" already/s);
  assert.doesNotMatch(out, /to vote/);
  await ceremony.finish();
  const verify = (...more) => ceremony.verify(ceremony.folder, ...Ceremony.OWN_FILES, "--receipt", "kim.json", ...more);
  assert.deepEqual((await verify()).errors, ["not_contributed"]);
  assert.deepEqual((await verify(hash, "--zkey", "vote_0000.zkey")).errors, []);
});

test("an upload goes on where its connection broke (worm-privacy/trusted-setup 141)", async (t) => {
  const ceremony = await Ceremony.of(t);
  const visitor = program((await ceremony.invite())[0]);
  const key = await contributed(ceremony, visitor, await visitor.turn());
  const headers = Object.entries({ ...visitor.headers, Host: "localhost", "Content-Length": key.length });
  const socket = connect(new URL(ceremony.url).port, "127.0.0.1").on("error", () => {});
  socket.write(`PUT /api/response HTTP/1.1\r\n${headers.map((pair) => `${pair.join(": ")}\r\n`).join("")}\r\n`);
  socket.end(key.subarray(0, 1000));
  await eventually(async () => (await visitor.turn()).received_bytes === 1000);
  assert.equal((await visitor.send(key.subarray(999), `?offset=999&size=${key.length}`)).status, 409);
  assert.equal((await visitor.send(key.subarray(1000), `?offset=1000&size=${key.length}`)).state, "done");
});

test("zkp gets its receipt through a proxy with a path, a login and a limit, which loses answers (p0tion 249)", async (t) => {
  const ceremony = new Ceremony(t);
  await ceremony.init("--power", "9");
  await ceremony.serve("--login-header", "X-User");
  const seen = new Set();
  const isFirst = (what) => !seen.has(what) && seen.add(what);
  const url = await startProxy(t, ceremony, async ({ url: path, headers, body }, response, forward) => {
    if (headers.authorization !== "Basic YWxpY2U6cHc=") return response.writeHead(401).end();
    headers["x-user"] = "alice";
    if (body.length > 100_000) return seen.add("too large") && response.writeHead(413).end();
    if (path.includes("turn") && isFirst("turn")) return response.writeHead(502).end("<html>");
    if (path.includes("turn") && isFirst("restart")) return response.writeHead(404).end("404 page not found");
    if (path.includes("challenge") && !headers.range.includes("=0-") && isFirst("download")) {
      const answer = await forward();
      const bytes = await buffer(answer);
      return response.writeHead(206, answer.headers).write(bytes.subarray(0, 100), () => response.destroy()) || true;
    }
    if (!path.includes("response")) return false;
    await buffer(await forward());
    return response.destroy();
  });
  await ceremony.fails(/status 401.*--header/, "ceremony", "contribute", url);
  const login = ["--header", "Authorization: Basic YWxpY2U6cHc="];
  const receipt = await ceremony.contribute("Mallory", url, ...login);
  assert.deepEqual([...seen].sort(), ["download", "restart", "too large", "turn"]);
  assert.equal(JSON.parse(readFileSync(receipt)).entries.at(-1).name, "alice");
  await ceremony.fails(/was used before/, "ceremony", "contribute", url, ...login);
  await ceremony.fails(/not logged in/, "ceremony", "contribute", ceremony.url);
});

test("an open ceremony limits names, the queue, each address and the rate (ironfish 3486)", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote"], "--open", "--max-waiting", "3", "--max-per-address", "2");
  const from = (address) => new Visitor(ceremony.url, { "X-Forwarded-For": `127.0.0.1, ${address}` });
  const local = new Visitor(ceremony.url);
  for (const name of ["x".repeat(65), "🦊".repeat(33), "a\nb", "\ufeffa", "a\u2066b", 5])
    assert.equal((await local.ask({ name })).status, 400);
  assert.equal((await local.request("POST", "api/turn", " ".repeat(5000))).status, 413);
  const statuses = [];
  for (const address of ["2001:db8::1", "2001:db8::2", "2001:db8::3", "192.0.2.1", "192.0.2.2"])
    statuses.push((await from(address).ask()).status);
  assert.deepEqual(statuses, [200, 200, 429, 200, 429]);
  const flood = from("192.0.2.3");
  const isRefused = async () => (await flood.request("GET", "none")).status === 429;
  await eventually(async () => (await Promise.all(Array.from({ length: 300 }, isRefused))).includes(true));
  assert.equal(
    (await local.request("GET", "vote.r1cs", undefined, { Range: "bytes=1-3" })).bytes.toString(),
    readFileSync(testdata("product.r1cs")).subarray(1, 4).toString(),
  );
});

test("in an open ceremony, zkp goes on as the same contributor after it was killed", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote", "tally"], "--open");
  const [first, second] = [new Visitor(ceremony.url), new Visitor(ceremony.url)];
  await first.turn();
  await second.turn();
  await first.request("DELETE", "api/turn");
  const killed = ceremony.zkp("ceremony", "contribute", ceremony.url);
  await eventually(() => ceremony.entries().length === 3);
  killed.child.kill("SIGKILL");
  await killed;
  await second.request("DELETE", "api/turn");
  await ceremony.ok("ceremony", "contribute", ceremony.url);
  const [, , vote, tally, ...more] = ceremony.entries();
  assert.deepEqual([tally.contributor, more], [vote.contributor, []]);
  await ceremony.fails(/you have contributed to each circuit/, "ceremony", "contribute", ceremony.url);
  assert.equal(readdirSync(ceremony.scratch).filter((name) => /^receipt.*\.json$/.test(name)).length, 1);
});

test("an upload that is begun again frees the disk, although its request has stalled", async (t) => {
  const ceremony = await Ceremony.of(t);
  const visitor = new Visitor((await ceremony.invite())[0]);
  const size = (await visitor.download((await visitor.turn()).file)).length + 392;
  for (let attempt = 1; attempt <= 3; attempt += 1) {
    const socket = connect(new URL(ceremony.url).port, "127.0.0.1");
    t.after(() => socket.destroy());
    const headers = `Host: 127.0.0.1\r\nX-Invitation: ${visitor.headers["X-Invitation"]}\r\nContent-Length: ${size}\r\n`;
    socket.write(`PUT /api/response HTTP/1.1\r\n${headers}Expect: 100-continue\r\n\r\n`);
    await once(socket, "data");
  }
  const { out } = await ceremony.run(["ls", "-l", `/proc/${ceremony.pid}/fd`]);
  assert.equal(out.match(/\(deleted\)/g)?.length, 1, out);
});

test("status names who has a turn, and revoking that invitation ends the turn", async (t) => {
  for (const options of [[], ["--open"], ["--login-header", "X-User"]]) {
    const ceremony = await Ceremony.of(t, ["vote"], ...options);
    const [gone, next] = await ceremony.invite(2);
    await new Visitor(gone).turn();
    const holder = await eventually(
      async () => (await ceremony.ok("ceremony", "status", ceremony.folder)).match(/turn with vote +(\w+)/)?.[1],
    );
    const file = `${ceremony.folder}/private/invitations`;
    writeFileSync(file, readFileSync(file, "utf8").replace(new RegExp(`^${holder}.*\n`), ""));
    assert.equal((await new Visitor(gone).ask()).status, 403);
    await ceremony.contribute("Bob", next);
    assert.match(ceremony.log, /its invitation was revoked/);
  }
});

test("the guide's loop for snarkjs ends at a failure, and gives up the turn", async (t) => {
  const ceremony = await Ceremony.of(t);
  const links = await ceremony.invite(2);
  writeFileSync(ceremony.path("links.txt"), links.join("\n"));
  const loop = readFileSync(`${top}/docs/guides/ceremony.md`, "utf8").match(/```sh\n(link=[^`]+)```/)[1];
  await ceremony.run(["sh", "-c", `snarkjs() { echo run >>runs; [ "$(wc -l <runs)" = 1 ] || kill $$; false; }\n${loop}`]);
  assert.equal(readFileSync(ceremony.path("runs"), "utf8"), "run\n");
  assert.equal((await new Visitor(links[0]).ask()).state, "turn");
});

test("a link whose # has become %23 is repaired, and its token is not logged", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote"], "--log-level", "debug");
  const [link] = await ceremony.invite();
  const { headers } = await fetch(`${link.replace("#", "%23")}.`, { redirect: "manual" });
  for (const mark of ["/%23", "%2523"]) assert.equal((await fetch(link.replace("#", mark))).status, 404);
  await once(request(ceremony.url, { path: `/contribute${new URL(link).hash}`, agent: false }).end(), "response");
  assert.equal(new URL(headers.get("location"), link).href, link);
  await ceremony.contribute("Alice", link.replace("#", "%23"));
  await eventually(() => ceremony.log.includes("was accepted"));
  assert.ok(!ceremony.log.includes(link.split("#")[1]));
});
