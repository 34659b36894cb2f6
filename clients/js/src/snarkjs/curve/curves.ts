// The curves of snarkjs. The groups of BN254 need snarkjs or ffjavascript, and those of BLS12-381 need snarkjs.
import { BLS12_381, CURVES, curveNamed, type CurveParameters } from "../../base/curves.js";
import { unknownCurve } from "../../base/errors.js";
import type { Untyped } from "../../base/types.js";
import { integerOf } from "../../formats/integer.js";
import { findSnarkjs } from "../original.js";
import { offerCurve, realCurve, standIn } from "./global_curve.js";
import { secondCurve } from "./second_curve.js";

type GetCurve = (which: unknown, options?: unknown) => Promise<Untyped>;

function getCurve(functionName: string, find: (which: unknown) => CurveParameters | undefined): GetCurve {
  return async (which, options) => {
    const curve = find(which);
    if (curve === BLS12_381) return secondCurve(options);
    const snarkjs = await findSnarkjs();
    if (snarkjs) return snarkjs.curves[functionName](which, options);
    if (!curve) throw unknownCurve(`"${which}"`);
    await offerCurve({ isAskedFor: true });
    return realCurve() ?? standIn;
  };
}

export const curves = {
  getCurveFromName: getCurve("getCurveFromName", curveNamed),
  getCurveFromR: getCurve("getCurveFromR", (which) => CURVES.find(({ r }) => r === integerOf(which))),
  getCurveFromQ: getCurve("getCurveFromQ", (which) => CURVES.find(({ q }) => q === integerOf(which))),
};
