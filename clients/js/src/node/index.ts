import { webcrypto } from "node:crypto";

import { usePlatform } from "../platform.js";
import { node } from "./platform.js";

globalThis.crypto ??= webcrypto as Crypto; // Node 18
usePlatform(node);
export * from "../api.js";
