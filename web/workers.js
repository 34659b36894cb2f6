// What the overview, the list of workers and the page of one worker have in common.
import { h } from "./dom.js";
import { badge, empty } from "./parts.js";
import { link } from "./route.js";

/**
 * Only a leader knows the members from `condition` on.
 * @typedef {{ id: string, state: string, slots: number, used: number, version: string, kernels: string,
 *   memory_bytes: number, proof_systems: string[], reason?: string, condition?: string, relative_speed?: number,
 *   disk_delay_ms?: number, keys_in_memory?: number, last_heard_at?: string, recent_faults?: number,
 *   attempts?: { completed: number, failed: number, declined: number, stalled: number } }} Worker
 * @typedef {{ code: string, severity: string, message: string, advice: string, workers?: string[] }} NetworkProblem
 * @typedef {{ problems: NetworkProblem[], cluster?: { workers: Worker[] } }} Health
 */

export const ONLY_FOR_ADMINISTRATORS = "Only an API key with the role admin shows the state of workers.";

/**
 * The condition of a dead worker is out of date, unless it says why the worker keeps dying.
 * @type {(worker: Worker) => boolean}
 */
export const isUnwell = ({ state, condition = "healthy" }) => condition === "unreliable" || (condition !== "healthy" && state !== "dead");

/** @type {(workers: Worker[]) => Worker[]} */
export const unwellFirst = (workers) => [...workers].sort((a, b) => Number(isUnwell(b)) - Number(isUnwell(a)));

/** @type {(worker: Worker) => HTMLElement} */
export const workerBadges = (worker) =>
  h("span", { class: "badges" }, badge(worker.state), isUnwell(worker) && [" ", badge(worker.condition)]);

/** @type {(id: string) => HTMLElement} */
export const workerLink = (id) => h("a", { href: link("workers", id) }, id);

/** @type {(worker: Worker) => string} */
export const speedOf = ({ relative_speed: speed }) => (speed ? `${Math.max(Math.round(100 * speed), 1)}\u00a0%` : "–");

export const noWorker = () => empty("No worker is connected. Start one with ", h("code", {}, "zkp-worker"), ".");

/** @type {(problems: NetworkProblem[], ids: string[]) => NetworkProblem[]} */
export function problemsNaming(problems, ids) {
  const wanted = new Set(ids);
  return problems.filter(({ workers = [] }) => workers.some((id) => wanted.has(id)));
}
