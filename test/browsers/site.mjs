// A website on this machine, as a server of static files would be.
import { createReadStream, readFileSync, statSync } from "node:fs";
import { extname, join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import { serveHttp } from "../harness/network.mjs";

/** With these headers, a page is cross-origin isolated. */
export const ISOLATION = { "Cross-Origin-Opener-Policy": "same-origin", "Cross-Origin-Embedder-Policy": "require-corp" };

const TYPES = {
  ".css": "text/css",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".json": "application/json",
  ".wasm": "application/wasm",
};

const packedFiles = new Map();
/** Returns the file's bytes with gzip. Only the first call packs them. */
export const gzipped = (file) => packedFiles.getOrInsertComputed(file, () => gzipSync(readFileSync(file)));

export class Site {
  /** By path: functions that answer in the place of a file. */
  handlers = new Map();
  /** Such a function for the paths that are in no folder. */
  otherwise;
  /** What was asked for, except from handlers: { path, status, bytes }. */
  requests = [];
  /** If this is set, files come with gzip, over one link of so many Mbit/s. */
  linkMbit;
  #linkFreeAtMs = 0;

  /** `folders` maps paths that end in a slash to folders. `headers` go with all answers. */
  static async start(folders = {}, headers = {}) {
    const site = Object.assign(new Site(), { folders, headers });
    const { url, stop } = await serveHttp((request, response) => site.#answer(request, response));
    return Object.assign(site, { origin: url, close: stop });
  }

  /** Serves a text or bytes, and returns their URL. */
  put(path, content) {
    this.handlers.set(path, (request, response) => response.end(content));
    return this.origin + path;
  }

  #fileOf(path) {
    const [prefix] = Object.keys(this.folders)
      .filter((start) => path.startsWith(start))
      .sort((a, b) => b.length - a.length);
    return prefix && join(this.folders[prefix], path.slice(prefix.length));
  }

  async #sendOverLink(bytes, response) {
    const PIECE_BYTES = 16384;
    for (let at = 0; at < bytes.length; at += PIECE_BYTES) {
      const piece = bytes.subarray(at, at + PIECE_BYTES);
      // A timer that is a little late does not leave the link idle.
      this.#linkFreeAtMs = Math.max(this.#linkFreeAtMs, performance.now() - (at === 0 ? 0 : 20)) + piece.length / (125 * this.linkMbit);
      await setTimeout(Math.max(this.#linkFreeAtMs - performance.now(), 0));
      response.write(piece);
    }
    response.end();
  }

  #answer(request, response) {
    const path = decodeURI(new URL(request.url, this.origin).pathname).replace(/\/$/, "/index.html");
    const type = TYPES[extname(path)] ?? "application/octet-stream";
    const headers = { "Content-Type": type, "Cache-Control": "no-cache", ...this.headers };
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
    const file = this.#fileOf(path);
    const handler = this.handlers.get(path) ?? (!file && this.otherwise);
    if (handler) return handler(request, response);

    const stat = file && statSync(file, { throwIfNoEntry: false });
    const tag = stat?.isFile() && `"${stat.size}-${stat.mtimeMs}"`;
    const status = !tag ? 404 : request.headers["if-none-match"] === tag ? 304 : 200;
    const hasBody = status === 200 && request.method !== "HEAD";
    const packed = hasBody && this.linkMbit && gzipped(file);
    this.requests.push({ path, status, bytes: hasBody ? (packed?.length ?? stat.size) : 0 });
    if (packed) return this.#sendOverLink(packed, response.writeHead(200, { ETag: tag, "Content-Encoding": "gzip" }));
    response.writeHead(status, { ...(tag && { ETag: tag }), ...(status === 200 && { "Content-Length": stat.size }) });
    if (hasBody) createReadStream(file, { highWaterMark: 1 << 20 }).pipe(response);
    else response.end();
  }
}
