import { webcrypto } from "node:crypto";

import { useLenders } from "../global_curve.js";
import { usePlatform } from "../platform.js";
import { lenders } from "./ffjavascript.js";
import { node } from "./platform.js";

globalThis.crypto ??= webcrypto as Crypto; // Node 18
usePlatform(node);
useLenders(lenders);
export * from "../api.js";
