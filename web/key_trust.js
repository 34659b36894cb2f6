// Says how far the proofs of a key can be trusted, in the same words wherever the key appears.
import { h } from "./dom.js";
import { badge } from "./parts.js";

/** @type {Record<string, string>} */
const setups = {
  verified: "Safe if one contributor to its ceremony deleted their secret. The ceremony was verified.",
  contributed: "Safe if one contributor to its ceremony deleted their secret. This network did not verify the ceremony.",
  development: "Whoever made this key can forge proofs. Do not use it in production.",
  insecure: "Everybody can forge proofs with this key.",
};

/** @type {(setup?: string) => HTMLElement | undefined} */
export const setupView = (setup) => (setup ? h("span", {}, badge(setup), " ", setups[setup]) : undefined);

/** @type {(version: { circuit: string, status?: string, setup?: string }) => HTMLElement | false} */
export function keyAlarm({ circuit, status, setup }) {
  const isRevoked = status === "revoked";
  return (
    (isRevoked || setup === "insecure") &&
    h("section", { class: "callout bad", id: "key-alarm" }, [
      h("h2", {}, `The key of ${circuit} is ${isRevoked ? "revoked" : "insecure"}`),
      h("p", {}, isRevoked ? "The network neither proves nor verifies with it." : setups.insecure, " Do not rely on its proofs."),
    ])
  );
}
