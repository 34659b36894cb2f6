// The login with an API key. The browser keeps a session instead of the key, in a cookie that no script can read.
import { h, update } from "./dom.js";
import { head } from "./parts.js";
import { logIn } from "./session.js";

// Mail and chat programs add quotation marks, line breaks and invisible characters to a key.
const keyIn = (text) => /zkp_[0-9a-f]{16}_[0-9a-f]{40}(?![0-9a-z])/.exec(text.replace(/[\s\p{Cf}]/gu, ""))?.[0];

const NO_KEY = "This is no API key, or only a part of one. A key begins with zkp_, and has 61 characters.";

export function loginView(notice, onSuccess) {
  const problem = h("p", { class: "problem", role: "alert" }, notice);
  let isSending = false;
  const submit = async (event) => {
    event.preventDefault();
    if (isSending) return;
    isSending = true;
    const input = event.target.elements.key;
    update(problem);
    try {
      const key = keyIn(input.value);
      if (!key) throw new Error(NO_KEY);
      await logIn(key);
      await onSuccess(); // The form stays until a page has loaded, and must not log in again.
    } catch (error) {
      update(problem, error.status === 401 ? "This network does not know the key, or it was revoked." : error.message);
      input.focus();
      isSending = false;
    }
  };
  return h("form", { class: "card login", id: "login", onsubmit: submit }, [
    head("Log in"),
    h("label", { for: "key" }, "API key"),
    h("input", {
      id: "key",
      name: "key",
      type: "password",
      autocomplete: "current-password",
      required: true,
      placeholder: "zkp_…",
      "aria-describedby": "key-help",
    }),
    h(
      "p",
      { id: "key-help", class: "quiet" },
      "The operators of this network create keys with ",
      h("code", {}, "zkp keys create"),
      ". You stay logged in for 12 hours.",
    ),
    problem,
    h("button", { class: "primary" }, "Log in"),
  ]);
}
