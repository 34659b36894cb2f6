// The result of a task: the proof in the forms that others need, and its verification.
import { call } from "./api.js";
import { h } from "./dom.js";
import { proofSystem } from "./format.js";
import { card, copyable, keyLinks } from "./parts.js";

const part = (name, open, ...content) => h("details", { open, "data-key": name }, h("summary", {}, name), ...content);

function verification({ task, state, redraw }) {
  const verify = async () => {
    const { proof, public_signals } = task.result;
    try {
      const body = { circuit_type: task.circuit, proof, public_signals };
      const { verified, circuit, reason, key_warnings: warnings = [] } = await call("POST", "/api/v1/verify", { body });
      state.verdict = {
        tone: verified && warnings.length === 0 ? "good" : "bad",
        text: `${verified ? "Valid" : "Not valid"}: ${reason}, with the key of ${circuit}.${warnings.map((text) => ` Warning: ${text}.`).join("")}`,
      };
    } catch (problem) {
      state.verdict = { tone: "bad", text: problem.message };
    }
    redraw();
  };
  return h("div", { class: "row", id: "verification" }, [
    h("button", { type: "button", class: "primary", id: "verify", onclick: verify }, "Verify the proof"),
    h("p", { role: "status", id: "verdict", class: `verdict ${state.verdict?.tone ?? ""}` }, state.verdict?.text ?? ""),
  ]);
}

export function proofView({ task, calldata, hasContract, state, redraw }) {
  const { proof, public_signals: signals, answer, receipt } = task.result;
  if (!proof) {
    return card("Answer to a share", { id: "proof" }, [
      h(
        "p",
        {},
        "Only the client that sent the share can decrypt this answer. It makes the proof from the answers of three networks.",
      ),
      copyable("the answer", answer ?? ""),
    ]);
  }
  const key = task.verification_key;
  return card(["Proof ", h("small", {}, proofSystem(proof.protocol, proof.curve))], { id: "proof" }, [
    verification({ task, state, redraw }),
    part("proof.json", true, copyable("proof.json", JSON.stringify(proof, null, 1))),
    part("public.json", true, copyable("public.json", JSON.stringify(signals, null, 1))),
    part("Calldata for the Solidity verifier", false, copyable("the calldata", calldata)),
    receipt && part("Receipt of the worker", false, copyable("the receipt", receipt)),
    key && h("p", { class: "links" }, keyLinks(key, hasContract && key.replace("verification_key.json", "verifier.sol"))),
  ]);
}
