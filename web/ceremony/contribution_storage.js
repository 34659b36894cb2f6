// What the page remembers in this browser. It also works where storage is forbidden, but then forgets at a reload.

/** @type {Map<string, string>} */
const written = new Map();

/** @param {string} key */
export function recall(key) {
  try {
    return localStorage.getItem(key) ?? written.get(key) ?? "";
  } catch {
    return written.get(key) ?? "";
  }
}

/** @type {(key: string, value: string) => void} */
export function remember(key, value) {
  written.set(key, value);
  try {
    localStorage.setItem(key, value);
  } catch {
    // The coordinator knows the name and the entries too.
  }
}
