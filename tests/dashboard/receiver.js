// A webhook receiver on loopback that misbehaves on request.
import { once } from "node:events";
import http from "node:http";
import { text } from "node:stream/consumers";

/**
 * Responds with 204, or as `respond(path, reply)` last said for that path. A
 * reply is a status, `{status, headers, body}`, "hang", "reset", or a function
 * from the request to one of these. `requests` has `{path, headers, body}` of
 * each request so far.
 */
export async function startReceiver() {
  const replies = new Map();
  const requests = [];
  const server = http.createServer(async (incoming, response) => {
    const body = await text(incoming).catch(() => null);
    if (body === null) return;
    const request = { path: incoming.url, headers: incoming.headers, body };
    requests.push(request);
    let reply = replies.get(request.path) ?? 204;
    if (typeof reply === "function") reply = await reply(request);
    if (typeof reply === "number") reply = { status: reply };
    if (reply === "reset") incoming.socket.resetAndDestroy();
    else if (reply !== "hang")
      response.writeHead(reply.status, reply.headers).end(reply.body);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const origin = `http://127.0.0.1:${server.address().port}`;
  return {
    origin,
    requests,
    url: (path) => origin + path,
    respond: (path, reply) => void replies.set(path, reply),
    stop() {
      server.close();
      server.closeAllConnections();
    },
  };
}
