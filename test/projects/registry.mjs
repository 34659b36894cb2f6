// A registry of npm packages on this machine, so that a test decides which versions exist.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { join } from "node:path";
import { scratchFolder, writeFiles } from "../harness/files.mjs";
import { serveHttpFor } from "../harness/network.mjs";

function pack(files) {
  const folder = scratchFolder();
  writeFiles(join(folder, "package"), files);
  return execFileSync("tar", ["-cz", "package"], { cwd: folder });
}

export async function startRegistry(t) {
  const answers = new Map(); // Each path has a tarball, or the description of a package.
  const unknown = new Set(); // These paths were asked for in vain.
  const url = await serveHttpFor(t, (request, response) => {
    const path = decodeURIComponent(request.url.slice(1));
    const answer = answers.get(path);
    if (!answer) unknown.add(path);
    response.writeHead(answer ? 200 : 404, { "Content-Type": "application/json" });
    response.end(Buffer.isBuffer(answer) ? answer : JSON.stringify(answer ?? {}));
  });

  function publish(manifest, files) {
    const { name, version } = manifest;
    const tarball = pack({ "package.json": manifest, ...files });
    const path = `${name}/-/${name}-${version}.tgz`;
    const integrity = `sha512-${createHash("sha512").update(tarball).digest("base64")}`;
    const before = answers.get(name);
    answers.set(path, tarball).set(name, {
      name,
      "dist-tags": { latest: version },
      versions: { ...before?.versions, [version]: { ...manifest, dist: { tarball: `${url}/${path}`, integrity } } },
      time: { ...before?.time, [version]: "2020-01-01T00:00:00.000Z" }, // Package managers shun new versions.
    });
  }
  return { url, publish, unknown };
}
