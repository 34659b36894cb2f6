// A server that answers as the API does. `behave` gets each request and returns {status, headers, body}, or "hang up".
import { serveHttp } from "../../../test/harness/network.mjs";

export async function startServer(behave) {
  const requests = [];
  const server = await serveHttp(async (request, response) => {
    let body = "";
    try {
      for await (const piece of request.setEncoding("latin1")) body += piece;
    } catch {
      return; // the client has cancelled its request
    }
    const seen = { method: request.method, url: request.url, headers: request.headers, body };
    requests.push(seen);
    const answer = await behave(seen, requests.length);
    if (answer === "hang up") {
      request.socket.destroy();
      return;
    }
    response.writeHead(answer.status ?? 200, { "Content-Type": "application/json", ...answer.headers });
    response.end(JSON.stringify(answer.body));
  });
  return { ...server, requests };
}

export const problem = (status, code, detail, errors) => ({
  status,
  body: { type: `urn:zkp:problem:${code}`, title: code, status, detail, request_id: "r1", errors },
});
export const task = (status, more) => ({ task_id: "t1", status, circuit: "vote@1", progress: 0, ...more });
export const completed = task("completed", {
  result: { proof: { pi_a: ["1"] }, public_signals: ["7"], verified: true },
});
