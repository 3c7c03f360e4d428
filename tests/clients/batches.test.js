// Batches as the official Standard Webhooks and CloudEvents libraries see them.
import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import { buffer } from "node:stream/consumers";
import { after, before, test } from "node:test";
import { HTTP } from "cloudevents";
import { Webhook } from "standardwebhooks";
import { startNode, until } from "./node.js";

let node;
const arrivals = new Map();
const receiver = http.createServer(async (request, response) => {
  const body = (await buffer(request)).toString();
  arrivals.set(request.url, { headers: request.headers, body });
  response.writeHead(204).end();
});

before(async () => {
  receiver.listen(0, "127.0.0.1");
  await once(receiver, "listening");
  node = await startNode();
});

after(async () => {
  receiver.close();
  await node?.stop();
});

/** Sends three events and returns the request that carries them. */
async function deliver(format) {
  const { secret } = await node.call("POST", "/v1/endpoints", {
    tenant: "acme",
    url: `http://127.0.0.1:${receiver.address().port}/${format}`,
    types: [format],
    format,
    batch: { max_events: 3, max_wait_ms: 60_000 },
  });
  for (const payload of [1, "é", { n: 3 }])
    await node.call("POST", "/v1/events", {
      tenant: "acme",
      type: format,
      payload,
    });
  return { secret, ...(await until(format, () => arrivals.get(`/${format}`))) };
}

test("a batch verifies as a Standard Webhook", async () => {
  const { secret, headers, body } = await deliver("raw");
  const items = new Webhook(secret).verify(body, headers);
  assert.deepEqual(
    items.map((item) => item.data),
    [1, "é", { n: 3 }],
  );
});

test("a batch of CloudEvents is read by the SDK", async () => {
  const events = HTTP.toEvent(await deliver("cloudevents"));
  assert.equal(events.length, 3);
  for (const event of events) {
    assert.ok(event.validate());
    assert.match(event.webhookid, /^dlv_/);
  }
});
