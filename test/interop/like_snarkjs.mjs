// What applications notice of snarkjs besides its proofs. The real one is the judge.
import { checkCurve } from "./like_snarkjs/curve.mjs";
import { checkFiles, checkLog } from "./like_snarkjs/files.mjs";
import { checkFunctions } from "./like_snarkjs/functions.mjs";
import { checkOtherCurve } from "./like_snarkjs/other_curve.mjs";
import { makePlaces } from "./like_snarkjs/places.mjs";
import { checkRegistration } from "./like_snarkjs/registration.mjs";
import { checkSystems } from "./like_snarkjs/systems.mjs";
import { checkVerdicts } from "./like_snarkjs/verdicts.mjs";
import { withDev } from "../harness/network.mjs";
import { file } from "./tools.mjs";

export async function checkLikeSnarkjs() {
  await withDev(file("like-data"), async (url) => {
    const environment = process.env;
    process.env = { ...environment, PATH: "", ZKP_PROGRAM: "" };
    try {
      const alone = await makePlaces(url, { hasSnarkjs: false });
      const withSnarkjs = await makePlaces(url, { hasSnarkjs: true });
      const { nowhere, ...provers } = alone;
      await alone.server.use((zkp) => checkRegistration(zkp, url));
      await checkFiles(provers);
      await checkLog(provers);
      await checkVerdicts(provers, nowhere);
      await checkSystems(provers, nowhere, await checkFunctions(alone.native));
      await checkOtherCurve(provers, withSnarkjs.native);
      await checkCurve(alone, withSnarkjs);
    } finally {
      process.env = environment;
    }
  });
}
