// Svix's own client against a node, as docs/api.md says: what works with one
// works with the other once the URL is changed.
import assert from "node:assert/strict";
import { webcrypto } from "node:crypto";
import { once } from "node:events";
import http from "node:http";
import { after, before, test } from "node:test";
import { Svix, Webhook } from "svix";
import { startNode, until } from "./node.js";

globalThis.crypto ??= webcrypto; // Node 18 has it behind a flag

let node, svix;
let status = 204;
const arrivals = [];
const receiver = http.createServer(async (request, response) => {
  const chunks = [];
  for await (const chunk of request) chunks.push(chunk);
  arrivals.push({
    path: request.url,
    headers: request.headers,
    body: Buffer.concat(chunks).toString(),
    status,
  });
  response.writeHead(status).end("seen");
});

before(async () => {
  receiver.listen(0, "127.0.0.1");
  await once(receiver, "listening");
  node = await startNode();
  svix = new Svix(node.key, { serverUrl: node.api });
});

after(async () => {
  receiver.close();
  await node?.stop();
});

const urlOf = (name) => `http://127.0.0.1:${receiver.address().port}/${name}`;
const at = (name) => arrivals.filter((one) => one.path === `/${name}`);
const arrival = (name, count = 1) =>
  until(`arrival ${count} at ${name}`, () => at(name)[count - 1]);

/** An application with one endpoint, both named so. */
async function start(name, more = {}) {
  const app = await svix.application.create({ name, uid: name });
  const endpoint = await svix.endpoint.create(name, {
    url: urlOf(name),
    uid: `${name}-hook`,
    ...more,
  });
  return { app, endpoint };
}

async function refusal(status, call) {
  const fault = await call.then(
    () => assert.fail("was not refused"),
    (thrown) => thrown,
  );
  assert.equal(fault.code, status, JSON.stringify(fault.body));
  return fault.body;
}

test("applications are made, found, changed and listed", async () => {
  await svix.health.get();
  const made = await svix.application.create({ name: "One", uid: "apps-1" });
  assert.equal(made.uid, "apps-1");
  assert.ok(made.createdAt instanceof Date && !Number.isNaN(+made.createdAt));
  assert.deepEqual(await svix.application.get("apps-1"), made);
  await refusal(409, svix.application.create({ name: "Two", uid: "apps-1" }));
  const again = await svix.application.getOrCreate({
    name: "Two",
    uid: "apps-1",
  });
  assert.equal(again.name, "One");
  const nameless = await svix.application.create({ name: "No uid" });
  assert.match(nameless.id, /^app_/);
  assert.equal(nameless.uid, null);
  const changed = await svix.application.update("apps-1", {
    name: "Uno",
    throttleRate: 50,
  });
  assert.deepEqual([changed.name, changed.throttleRate], ["Uno", 50]);
  const names = [];
  let iterator = null;
  for (let done = false; !done; ) {
    const page = await svix.application.list({ limit: 1, iterator });
    assert.equal(page.data.length, 1);
    names.push(...page.data.map((one) => one.name));
    ({ done, iterator } = page);
  }
  assert.ok(names.includes("Uno") && names.includes("No uid"));
  assert.equal(new Set(names).size, names.length);
  const { detail } = await refusal(404, svix.application.get("nobody"));
  assert.match(detail, /not found/);
});

test("a message arrives, and the library's verifier accepts it", async () => {
  const { app, endpoint } = await start("verified");
  const { key } = await svix.endpoint.getSecret(app.id, endpoint.id);
  const payload = { invoice: 17, total: "10.50", text: "äöü 📮" };
  const sent = await svix.message.create(app.id, {
    eventType: "invoice.paid",
    eventId: "invoice-17",
    payload,
  });
  assert.deepEqual(sent.payload, payload);
  const { body, headers } = await arrival("verified");
  assert.deepEqual(new Webhook(key).verify(body, headers), payload);
  const found = await svix.message.get(app.id, "invoice-17");
  assert.deepEqual([found.id, found.payload], [sent.id, payload]);
  assert.deepEqual(found, await svix.message.get(app.id, sent.id));
  const { data } = await svix.message.list(app.id);
  assert.deepEqual(data, [found]);
});

test("attempts are listed by message and by endpoint", async () => {
  const { app, endpoint } = await start("attempts");
  const sent = [];
  for (const number of [1, 2, 3])
    sent.push(
      await svix.message.create(app.id, {
        eventType: "a.b",
        payload: { number },
      }),
    );
  const all = await until("three attempts", async () => {
    const { data } = await svix.messageAttempt.listByEndpoint(
      app.id,
      endpoint.uid,
    );
    return data.length === 3 && data;
  });
  assert.deepEqual(
    all.map((one) => one.msgId).sort(),
    sent.map((one) => one.id).sort(),
  );
  const own = await svix.messageAttempt.listByMsg(app.id, sent[1].id);
  assert.equal(own.done, true);
  assert.equal(own.data.length, 1);
  const [attempt] = own.data;
  assert.equal(attempt.endpointId, endpoint.id);
  assert.deepEqual(
    [attempt.status, attempt.statusText, attempt.responseStatusCode],
    [0, "success", 204],
  );
  const failed = await svix.messageAttempt.listByMsg(app.id, sent[1].id, {
    status: 2,
  });
  assert.deepEqual(failed.data, []);
});

test("a rotated secret signs beside the former one", async () => {
  const { app, endpoint } = await start("rotated");
  const before = await svix.endpoint.getSecret(app.id, endpoint.id);
  await svix.endpoint.rotateSecret(app.id, endpoint.id, {});
  const fresh = await svix.endpoint.getSecret(app.id, endpoint.id);
  assert.notEqual(fresh.key, before.key);
  await svix.message.create(app.id, { eventType: "a.b", payload: { n: 1 } });
  const { body, headers } = await arrival("rotated");
  for (const { key } of [before, fresh]) new Webhook(key).verify(body, headers);
  const chosen = `whsec_${Buffer.alloc(32, 7).toString("base64")}`;
  await svix.endpoint.rotateSecret(app.id, endpoint.id, { key: chosen });
  assert.equal((await svix.endpoint.getSecret(app.id, endpoint.id)).key, chosen);
});

test("what was refused is sent again, by one and by all", async () => {
  const { app, endpoint } = await start("again");
  status = 400;
  const since = new Date(Date.now() - 60_000);
  const sent = [];
  for (const number of [1, 2, 3])
    sent.push(
      await svix.message.create(app.id, {
        eventType: "a.b",
        payload: { number },
      }),
    );
  await until("three failures", async () => {
    const { data } = await svix.messageAttempt.listByEndpoint(
      app.id,
      endpoint.id,
      { status: 2 },
    );
    return data.length === 3;
  });
  status = 204;
  await svix.messageAttempt.resend(app.id, sent[0].id, endpoint.id);
  const first = await arrival("again", 4);
  assert.deepEqual(JSON.parse(first.body), { number: 1 });
  assert.equal(first.headers["webhook-id"], at("again")[0].headers["webhook-id"]);
  const task = await svix.endpoint.recover(app.id, endpoint.id, { since });
  assert.equal(task.task, "endpoint.recover");
  await arrival("again", 6);
  const good = at("again").filter((one) => one.status === 204);
  assert.deepEqual(
    good.map((one) => JSON.parse(one.body).number).sort(),
    [1, 2, 3],
  );
  const found = await svix.backgroundTask.get(task.id);
  assert.deepEqual([found.status, found.data.done], ["finished", 2]);
  await svix.messageAttempt.resend(app.id, sent[0].id, endpoint.id);
  const twice = await arrival("again", 7);
  assert.equal(twice.headers["webhook-id"], first.headers["webhook-id"]);
  const stats = await until("statistics", async () => {
    const told = await svix.endpoint.getStats(app.id, endpoint.id, { since });
    return told.success >= 4 && told;
  });
  assert.deepEqual([stats.fail, stats.pending], [3, 0]);
});

test("endpoints are changed, switched off, and deleted", async () => {
  const { app, endpoint } = await start("changed", {
    filterTypes: ["order.paid"],
    description: "first",
  });
  assert.deepEqual(endpoint.filterTypes, ["order.paid"]);
  const patched = await svix.endpoint.patch(app.id, endpoint.uid, {
    disabled: true,
  });
  assert.deepEqual(
    [patched.disabled, patched.description, patched.filterTypes],
    [true, "first", ["order.paid"]],
  );
  const updated = await svix.endpoint.update(app.id, endpoint.id, {
    url: urlOf("changed"),
  });
  assert.deepEqual(
    [updated.disabled, updated.description, updated.filterTypes],
    [false, "", null],
  );
  await svix.endpoint.create(app.id, { url: urlOf("off"), disabled: true });
  const { data } = await svix.endpoint.list(app.id);
  assert.deepEqual(
    data.map((one) => one.disabled),
    [true, false],
  );
  await svix.message.create(app.id, { eventType: "x.y", payload: {} });
  await arrival("changed");
  assert.equal(at("off").length, 0);
  await svix.endpoint.delete(app.id, endpoint.id);
  await refusal(404, svix.endpoint.get(app.id, endpoint.id));
  await svix.application.delete(app.id);
  await refusal(404, svix.application.get(app.id));
});

test("a repeated message is one, and what is not kept is refused", async () => {
  const { app } = await start("once");
  const message = { eventType: "a.b", eventId: "same", payload: { n: 1 } };
  const first = await svix.message.create(app.id, message);
  assert.deepEqual(await svix.message.create(app.id, message), first);
  await refusal(
    409,
    svix.message.create(app.id, { ...message, payload: { n: 2 } }),
  );
  const keyed = { eventType: "a.b", payload: { n: 3 } };
  const [one, two] = [
    await svix.message.create(app.id, keyed, { idempotencyKey: "k1" }),
    await svix.message.create(app.id, keyed, { idempotencyKey: "k1" }),
  ];
  assert.deepEqual(one, two);
  assert.equal(one.eventId, null);
  const { errors } = await refusal(
    422,
    svix.message.create(app.id, { ...keyed, channels: ["a"] }),
  );
  assert.equal(errors[0].pointer, "/channels");
  await refusal(422, svix.endpoint.create(app.id, { url: "ftp://x/" }));
  await refusal(404, svix.message.create("nobody", keyed));
});
