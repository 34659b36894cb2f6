// The curves of snarkjs. Without snarkjs there is only BN254, whose groups need ffjavascript.
import { BN254, curveNamed } from "../../base/curves.js";
import type { Untyped } from "../../base/types.js";
import { integerOf } from "../../formats/integer.js";
import { findSnarkjs, loadSnarkjs } from "../original.js";
import { offerCurve, realCurve, standIn } from "./global_curve.js";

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
  getCurveFromName: getCurve("getCurveFromName", (name) => curveNamed(name) === BN254),
  getCurveFromR: getCurve("getCurveFromR", (r) => integerOf(r) === BN254.r),
  getCurveFromQ: getCurve("getCurveFromQ", (q) => integerOf(q) === BN254.q),
};
