// What the dashboard remembers of each entry in the tab's history, so that Back returns to it as it was left. It is only in
// memory, because a form can have private inputs.

/**
 * A page can put anything into `kept`.
 * @typedef {{ kept: object, scrollY?: number }} Visit
 */

/** @type {Map<string, Visit>} */
const visits = new Map();
/** @type {Visit | undefined} */
let current;

// The browser would scroll before the page has its data.
history.scrollRestoration = "manual";

/**
 * Leaves the previous entry, and returns the one that the address shows. A new one has no `scrollY`.
 * @type {() => Visit}
 */
export function beginVisit() {
  if (current) current.scrollY = scrollY;
  if (!history.state) history.replaceState(crypto.getRandomValues(new Uint32Array(2)).join("-"), "");
  current = visits.get(history.state) ?? { kept: {} };
  visits.set(history.state, current);
  return current;
}

export function forgetVisits() {
  visits.clear();
  current = undefined;
}
