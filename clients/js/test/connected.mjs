// A client with a server of its own, which ends with the test.
import { afterEach } from "node:test";

import { Client } from "../dist/node.js";
import { startServer } from "./server.mjs";

/** The server of the latest start(). */
export let server;
afterEach(() => server?.stop());

export async function start(behave, key) {
  server = await startServer(behave);
  return new Client({ url: server.url, key });
}
