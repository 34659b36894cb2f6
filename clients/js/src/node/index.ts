import { usePlatform } from "../base/platform.js";
import { useLenders } from "../snarkjs/curve/global_curve.js";
import { lenders } from "./ffjavascript.js";
import { node } from "./platform.js";

usePlatform(node);
useLenders(lenders);
export * from "../api.js";
