// The curves of snarkjs. Without snarkjs there is only BN254, whose groups need ffjavascript.
import { FIELD_ORDER, SCALAR_ORDER, namesBn254 } from "./field.js";
import { offerCurve, realCurve, standIn } from "./global_curve.js";
import { integerOf } from "./integer.js";
import { findSnarkjs, loadSnarkjs } from "./snarkjs.js";
import type { Untyped } from "./types.js";

type GetCurve = (which: unknown, options?: unknown) => Promise<Untyped>;

function getCurve(functionName: string, isBn254: (which: unknown) => boolean): GetCurve {
  return async (which, options) => {
    if (!isBn254(which) || (await findSnarkjs())) {
      return (await loadSnarkjs(`the curve ${which}`)).curves[functionName](which, options);
    }
    await offerCurve({ isAskedFor: true });
    return realCurve() ?? standIn;
  };
}

export const curves = {
  getCurveFromName: getCurve("getCurveFromName", namesBn254),
  getCurveFromR: getCurve("getCurveFromR", (r) => integerOf(r) === SCALAR_ORDER),
  getCurveFromQ: getCurve("getCurveFromQ", (q) => integerOf(q) === FIELD_ORDER),
};
