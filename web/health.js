// What is wrong with the network, as a list of problems: { code, severity, message, advice }. The documentation has a
// section for each code.
import { get, Problem } from "./api.js";
import { may } from "./session.js";

const unreachable = {
  severity: "error",
  message: "The gateway does not answer.",
  advice:
    "This page tries again every few seconds. Check your connection, and that the gateway runs. Accepted tasks continue.",
};

const silent = {
  severity: "error",
  message: "The gateway runs, but does not answer this page in time.",
  advice: "Usually it waits for its database. Its log says more. Accepted tasks are safe.",
};

// Says why the state of the network cannot be read.
export async function problemOf({ status, reason, message }) {
  if (status === 0) return get("/health").then(() => silent, () => unreachable);
  const isDatabase = reason === "database_failed";
  return {
    code: isDatabase && "the-database-is-down",
    severity: "error",
    message: isDatabase ? "The network cannot take or show tasks now." : "The network does not work now.",
    // By text: this only keeps a full stop from standing twice.
    advice: `Reason: ${message.replace(/\.$/, "")}. Accepted tasks are safe, and continue as soon as this is repaired.`,
  };
}

// Administrators also get the cluster, for the overview. Others only learn whether the network works.
export async function readHealth(session) {
  try {
    if (may(session, "admin")) {
      const cluster = await get("/api/v1/cluster");
      return { cluster, clusterAt: new Date(), problems: cluster.problems ?? [] };
    }
    await get("/ready");
    return { problems: [] };
  } catch (error) {
    if (!(error instanceof Problem)) throw error;
    return { isUnreadable: true, problems: [await problemOf(error)] };
  }
}
