// The guide's settings for nginx, in the real nginx.
import { strict as assert } from "node:assert";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { top } from "../harness/files.mjs";
import { eventually, freePort } from "../harness/network.mjs";
import { zkpProgram } from "../harness/programs.mjs";
import { Ceremony } from "./fixture.mjs";
import { begin, hasContributed, openPage, startBrowser } from "./page.mjs";

test("a browser, zkp and curl contribute through nginx with TLS, with more than its usual 1 MiB", async (t) => {
  const ceremony = new Ceremony(t);
  const [outer, inner] = [await freePort(), await freePort()];
  const url = `https://127.0.0.1:${outer}/`;
  await ceremony.init("--power", "12");
  ceremony.url = `http://127.0.0.1:${inner}/`;
  await ceremony.serve("--public-url", url);

  await ceremony.makeCertificate("rsa:2048");
  const [, settings] = readFileSync(join(top, "docs/guides/ceremony.md"), "utf8").match(/```nginx\n(.*?)```/s);
  const folders = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((name) => `${name}_temp_path ${name};`).join(" ");
  const server = settings.replace("443", `127.0.0.1:${outer}`).replace("8090", inner);
  writeFileSync(
    ceremony.path("nginx.conf"),
    `daemon off; master_process off; pid nginx.pid; events {} http { access_log off; ${folders} ${server} }`,
  );
  const nginx = ceremony.run(["/usr/sbin/nginx", "-p", ceremony.scratch, "-c", ceremony.path("nginx.conf"), "-e", "stderr"]);
  t.after(() => nginx.child.kill());
  const hasEnded = () => nginx.child.exitCode !== null;
  await eventually(() => existsSync(ceremony.path("nginx.pid")) || hasEnded());
  if (hasEnded()) assert.fail(JSON.stringify(await nginx));

  const succeeds = (...command) => ceremony.succeeds(command, { SSL_CERT_FILE: "fullchain.pem", CURL_CA_BUNDLE: "fullchain.pem" });
  const links = await ceremony.invite(3);
  assert.ok(links[0].startsWith(url));
  const page = await openPage(await startBrowser(t, "chromium", { acceptInsecureCerts: true }), links[0]);
  await begin(page, "Alice");
  await hasContributed(page);
  await succeeds(zkpProgram, "ceremony", "contribute", links[1], "--receipt", "bob.json");
  const curl = (...args) => succeeds("curl", "-fsS", "-H", `X-Invitation: ${links[2].split("#")[1]}`, ...args);
  const { file } = JSON.parse(await curl("-d", "{}", `${url}api/turn`)).turn;
  await curl("-O", url + file);
  await ceremony.ok("powersoftau", "contribute", file, "new.ptau", "-e=text");
  assert.equal(JSON.parse(await curl("-T", "new.ptau", `${url}api/response`)).state, "done");
  await ceremony.finish();
  await succeeds(zkpProgram, "ceremony", "verify", url, "--strict", "--receipt", "bob.json");
});
