import { webcrypto } from "node:crypto";

import { useFfjavascript } from "../global_curve.js";
import { usePlatform } from "../platform.js";
import { findFfjavascript } from "./ffjavascript.js";
import { node } from "./platform.js";

globalThis.crypto ??= webcrypto as Crypto; // Node 18
usePlatform(node);
useFfjavascript(findFfjavascript);
export * from "../api.js";
