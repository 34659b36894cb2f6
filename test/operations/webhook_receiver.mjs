// Receives webhooks on a free port of the loopback interface, and verifies them with the library of the specification.
//   PUT /secret    sets the secret
//   POST /hook     takes a delivery. Every 50th task is refused at its first arrival
//   GET /report    returns the ids of the accepted tasks, and the numbers of repeated and of invalid deliveries
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { text } from "node:stream/consumers";

const { Webhook } = createRequire(new URL("../interop/", import.meta.url))("standardwebhooks");
const [arrived, accepted] = [new Set(), new Set()];
let [secret, repeated, invalid] = ["", 0, 0];

/**
 * @param {string} body
 * @param {import("node:http").IncomingHttpHeaders} headers
 * @returns {number} the status of the answer
 */
function take(body, headers) {
  let event;
  try {
    event = new Webhook(secret).verify(body, headers);
  } catch {
    invalid += 1;
    return 400;
  }
  const id = event.data.task_id;
  if (id !== headers["webhook-id"] || event.type !== `task.${event.data.status}`) invalid += 1;
  if (!arrived.has(id) && arrived.add(id).size % 50 === 0) return 500;
  if (accepted.has(id)) repeated += 1;
  accepted.add(id);
  return 200;
}

const server = createServer(async (request, response) => {
  const body = await text(request).catch(() => undefined);
  if (body === undefined) return; // The gateway was killed.
  if (request.url === "/secret") secret = body;
  if (request.url === "/hook") response.statusCode = take(body, request.headers);
  response.end(JSON.stringify(request.url === "/report" ? { accepted: [...accepted], repeated, invalid } : {}));
});
server.listen(0, "127.0.0.1", () => console.log(`http://127.0.0.1:${server.address().port}`));
