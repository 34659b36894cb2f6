// What is wrong with the network, as a list of problems: { code, severity, message, advice }. The documentation has a
// section for each code.
import { get } from "./api.js";
import { may } from "./session.js";

const unreachable = {
  severity: "error",
  message: "The gateway does not answer.",
  advice:
    "This page tries again every few seconds. Check your connection, and that the gateway runs. Accepted tasks continue.",
};

const unavailable = (reason, details) => ({
  code: reason === "database_failed" && "the-database-is-down",
  severity: "error",
  message: "The network cannot take or show tasks now.",
  advice: `Reason: ${details}. Accepted tasks are safe, and continue as soon as this is repaired.`,
});

// Why nothing can be shown at present. Throws other errors on.
export function problemOf(error) {
  if (error.status === 0) return unreachable;
  // By text: this only keeps a full stop from standing twice.
  if (error.status === 503) return unavailable(error.reason, error.message.replace(/\.$/, ""));
  throw error;
}

// Administrators also get the cluster, for the overview. Others only learn whether the network works.
export async function readHealth(session) {
  try {
    if (may(session, "admin")) {
      const cluster = await get("/api/v1/cluster");
      return { cluster, problems: cluster.problems ?? [] };
    }
    await get("/ready");
    return { problems: [] };
  } catch (error) {
    return { problems: [problemOf(error)] };
  }
}
