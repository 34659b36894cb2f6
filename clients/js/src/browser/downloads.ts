// Downloads files as streams, and stores keys in the Cache API for later visits if the browser allows it.
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";

import { blamed, notPinnedFile } from "../base/errors.js";
import { readPieces } from "../formats/unpack.js";
import type { CacheSource, Source } from "../provers/wasm/host.js";

const [KEYS, CACHES] = ["zkp-network keys", "zkp-network prepared keys"];
const REFERENCES_HEADER = "Zkp-References";

function failDownload(error: unknown): never {
  throw (error as Error)?.name === "AbortError" ? error : blamed(error, { reason: "download_failed" });
}

// A file's hash travels in the fragment of its URL, which neither servers nor the browser's caches see.
const PIN = "#sha256=";
export const withPin = (url: string, digits: string): string => url.split("#")[0] + PIN + digits;

const forget = (url: string) =>
  Promise.all([KEYS, CACHES].map((name) => inStore(name, (store) => store.delete(url, { ignoreVary: true }))));

/** The stream of pieces ends only after `storing` has settled. It fails at its end if `name` pins another file. */
function responseToSource(name: string, response: Response, storing?: Promise<unknown>): Source {
  const [url, pin] = name.split(PIN);
  async function* pieces(): AsyncGenerator<Uint8Array> {
    const hash = pin ? sha256.create() : undefined;
    try {
      for await (const piece of response.body ? readPieces(response.body) : []) {
        hash?.update(piece);
        yield piece;
      }
    } catch (error) {
      failDownload(error);
    }
    await storing;
    const got = hash && bytesToHex(hash.digest());
    if (!got || got === pin) return;
    await forget(url);
    throw notPinnedFile(url, got, pin);
  }
  return { name, sizeBytes: Number(response.headers.get("Content-Length")) || undefined, pieces: pieces() };
}

async function get(url: string, init?: RequestInit): Promise<Response> {
  // The browser's cache may have an earlier file of that name, so it must ask the server.
  const response = await fetch(url, { ...(url.includes(PIN) && { cache: "no-cache" }), ...init }).catch(failDownload);
  if (!response.ok) failDownload(new Error(`${url}: status ${response.status}`));
  return response;
}

export async function downloadBlob(url: string): Promise<Blob> {
  const response = await get(url);
  if (!url.includes(PIN)) return response.blob().catch(failDownload);
  const pieces: BlobPart[] = [];
  for await (const piece of responseToSource(url, response).pieces) pieces.push(piece as BlobPart);
  return new Blob(pieces);
}

export async function download(url: string, signal: AbortSignal): Promise<Source> {
  return responseToSource(url, await get(url, { signal }));
}

async function inStore<Result>(name: string, use: (store: Cache) => Promise<Result>): Promise<Result | undefined> {
  try {
    return await use(await caches.open(name));
  } catch {
    return undefined;
  }
}

/** Returns a text that changes with the file, or undefined if the server sends no such header. */
function responseVersion({ headers }: Response): string | undefined {
  const modified = headers.get("Last-Modified");
  return headers.get("ETag") ?? (modified ? `${modified} ${headers.get("Content-Length")}` : undefined);
}

/** Uses a stored file only after its server has said that it is the current one. */
export async function openStoredKey(url: string, signal: AbortSignal): Promise<Source> {
  const stored = await inStore(KEYS, (store) => store.match(url, { ignoreVary: true }));
  if (stored) {
    const current = await get(url, { method: "HEAD", cache: "no-store", signal }).catch(() => undefined);
    if (current && responseVersion(current) === responseVersion(stored)) return responseToSource(url, stored);
  }
  const response = await get(url, { cache: "no-store", signal });
  if (stored && responseVersion(response) !== responseVersion(stored)) await forget(url);
  const store = responseVersion(response) && (await inStore(KEYS, async (store) => store));
  const storing = store ? store.put(url, response.clone()).catch(() => {}) : undefined;
  return responseToSource(url, response, storing);
}

/** Returns the stored cache of a prepared key. The module checks that the cache belongs to the key. */
export async function openCache(keyUrl: string): Promise<CacheSource | undefined> {
  const stored = await inStore(CACHES, (store) => store.match(keyUrl));
  if (!stored) return undefined;
  const referencesDigest = stored.headers.get(REFERENCES_HEADER) || undefined;
  return { ...responseToSource(`the stored cache of ${keyUrl.split(PIN)[0]}`, stored), referencesDigest };
}

export async function storeCache(keyUrl: string, exportCache: () => Promise<Uint8Array>, referencesDigest = ""): Promise<void> {
  await inStore(CACHES, async (store) => {
    const cache = await exportCache();
    const headers = { "Content-Length": `${cache.length}`, [REFERENCES_HEADER]: referencesDigest };
    await store.put(keyUrl, new Response(cache as BodyInit, { headers }));
  });
}
