// The result of a task: the proof in the forms that others need, and its verification.
import { call } from "./api.js";
import { h } from "./dom.js";
import { isForgeable, proofSystem } from "./format.js";
import { card, copyable, downloadButton, facts, keyDownloads } from "./parts.js";

const part = (name, open, ...content) => h("details", { open, "data-key": name }, h("summary", {}, name), ...content);

function verification({ task, key, state, redraw }) {
  const standing = `${key.status} ${key.setup}`;
  const verify = async () => {
    const { proof, public_signals } = task.result;
    try {
      const body = { circuit_type: task.circuit, proof, public_signals };
      const { verified, circuit, reason, key_warnings: warnings } = await call("POST", "/api/v1/verify", { body });
      const text = `${verified ? "Valid" : "Not valid"}: ${reason}, with the key of ${circuit}.`;
      state.verdict = { standing, tone: verified ? "good" : "bad", text, warnings };
    } catch (problem) {
      state.verdict = { standing, tone: "bad", text: problem.message };
    }
    redraw();
  };
  // A verdict does not outlive the standing of its key.
  const { tone = "", text, warnings = [] } = state.verdict?.standing === standing ? state.verdict : {};
  return h("div", { class: "row", id: "verification" }, [
    h("button", { type: "button", class: "primary", id: "verify", onclick: verify }, "Verify the proof"),
    h("p", { role: "status", id: "verdict", class: `verdict ${tone}` }, [
      text,
      warnings.map((warning) => h("span", { class: "busy" }, ` Warning: ${warning}.`)),
    ]),
  ]);
}

const downloads = (...buttons) => h("div", { class: "row", id: "downloads", role: "group", "aria-label": "Downloads" }, buttons);

// `key` has the `status` of the task's version and the label `setup` of its key, as far as they are known.
export function proofView({ task, calldata, key, state, redraw }) {
  const { proof, public_signals: signals, named_signals: named, answer, receipt } = task.result;
  const receiptDownload = receipt && downloadButton("receipt.jws", () => `${receipt}\n`);
  if (!proof) {
    return card("Answer to a share", { id: "proof" }, [
      h(
        "p",
        {},
        "Only the client that sent the share can decrypt this answer. It makes the proof from the answers of three networks.",
      ),
      copyable("the answer", answer ?? ""),
      receipt && downloads(receiptDownload),
    ]);
  }
  const [proofJson, publicJson] = [proof, signals].map((json) => JSON.stringify(json, null, 1));
  // The gateway serves no files of a revoked key, and no contract for a forgeable one.
  const keyPath = key.status !== "revoked" && task.verification_key;
  const hasContract = Boolean(key.setup) && !isForgeable(key.setup);
  return card(["Proof ", h("small", {}, proofSystem(proof.protocol, proof.curve))], { id: "proof" }, [
    verification({ task, key, state, redraw }),
    downloads(
      downloadButton("proof.json", () => `${proofJson}\n`),
      downloadButton("public.json", () => `${publicJson}\n`),
      keyPath && keyDownloads(keyPath, hasContract && keyPath.replace("verification_key.json", "verifier.sol")),
      downloadButton("calldata.txt", () => calldata),
      receiptDownload,
    ),
    named && part("Public signals", true, facts(Object.entries(named).map(([name, value]) => [name, copyable(name, value, "short")]))),
    part("proof.json", true, copyable("proof.json", proofJson)),
    part("public.json", true, copyable("public.json", publicJson)),
    part("Calldata for the Solidity verifier", false, copyable("the calldata", calldata)),
    receipt && part("Receipt of the worker", false, copyable("the receipt", receipt)),
  ]);
}
