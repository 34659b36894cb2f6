// Stands between a client and a gateway, notes the requests, and breaks some of them.
import { request as forward } from "node:http";
import { serveHttp } from "../harness/network.mjs";

// `fault` gets "METHOD PATH" of each request, with ID for ids, and returns how it is treated:
//   "cut"      the connection breaks after the first bytes of the body
//   "lose"     the gateway gets it, but the connection breaks instead of the answer
//   "hold"     it is never answered
export async function startProxy(url) {
  const proxy = { requests: [], fault: () => {} };
  const server = await serveHttp((request, response) => {
    const line = `${request.method} ${request.url.replace("/api/v1/", "").replace(/[0-9a-f-]{32,36}/, "ID")}`;
    proxy.requests.push(line);
    proxy.lastUpload = /.*\/uploads\/[^/]+/.exec(request.url)?.[0] ?? proxy.lastUpload;
    const fault = proxy.fault(line);
    if (fault === "hold") return;
    const sent = forward(url + request.url, { method: request.method, headers: request.headers }, (answer) => {
      if (fault === "lose") response.destroy();
      else answer.pipe(response.writeHead(answer.statusCode, answer.headers));
    });
    sent.on("error", () => response.destroy());
    response.on("close", () => sent.destroy());
    if (fault === "cut") request.once("data", (bytes) => sent.write(bytes, () => response.destroy()));
    else request.pipe(sent);
  });
  return Object.assign(proxy, server, {
    // Forgets the requests. Each of these faults then happens once.
    plan(faults = {}) {
      proxy.requests = [];
      proxy.fault = (line) => {
        const fault = faults[line];
        delete faults[line];
        return fault;
      };
    },
    // The numbers of the parts that were sent.
    parts: () => proxy.requests.flatMap((line) => /^PUT .*parts\/(\d+)/.exec(line)?.slice(1) ?? []).map(Number),
  });
}
