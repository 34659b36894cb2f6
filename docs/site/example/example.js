// Makes and verifies a proof of factors.circom for form.html.

/** @type {<Type extends Element>(selector: string, type: new () => Type) => Type} */
function find(selector, type) {
  const found = document.querySelector(selector);
  if (found instanceof type) return found;
  throw new Error(`the page has no ${selector}`);
}
const form = find("#example", HTMLFormElement);
const button = find("#example button", HTMLButtonElement);
const progress = find("#example progress", HTMLProgressElement);
const details = find("#example details", HTMLDetailsElement);

/** @type {(tone: "good" | "bad" | "", verdict: string, times?: string) => void} */
function show(tone, verdict, times = "") {
  Object.assign(find("#verdict", HTMLElement), { className: tone, textContent: verdict });
  find("#times", HTMLElement).textContent = times;
}

/** @param {string[]} factors */
async function prove(factors) {
  const begin = performance.now();
  /** @type {typeof import("../../../clients/js/src/api.js")} */
  const { configure, groth16 } = await import(new URL("browser.js", import.meta.url).href);
  configure({ workerUrl: new URL("zkp-worker.js", import.meta.url).href }); // the gateway's policy forbids workers from blobs
  const options = { onProgress: (/** @type {number} */ fraction) => void (progress.value = fraction) };
  const result = await groth16.fullProve({ factors }, "factors.wasm", "factors.zkey", undefined, undefined, options);
  const proved = performance.now();
  const key = await (await fetch("factors.json")).json();
  const isValid = await groth16.verify(key, result.publicSignals, result.proof);

  const times = `Proved in ${Math.round(proved - begin)} ms and verified in ${Math.round(performance.now() - proved)} ms, on this device. The proof does not reveal the factors.`;
  if (isValid) show("good", `Valid: you know two factors of ${result.publicSignals[0]}.`, times);
  else show("bad", "The proof is not valid.");
  find("#example pre", HTMLElement).textContent = JSON.stringify(result, null, 2);
  details.hidden = false;
}

form.addEventListener("submit", async (event) => {
  event.preventDefault();
  [button.disabled, details.hidden, progress.hidden, progress.value] = [true, true, false, 0];
  show("", "Proving…");
  try {
    await prove(new FormData(form).getAll("factor").map(String));
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    show("bad", "There is no proof.", reason.includes("Assert Failed") ? "The circuit wants factors of at least 2." : reason);
    progress.hidden = true;
  } finally {
    button.disabled = false;
  }
});
