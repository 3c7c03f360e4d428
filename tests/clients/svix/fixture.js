import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import { text } from "node:stream/consumers";
import { until } from "../node.js";

export const past = new Date(Date.now() - 3_600_000);
export const future = new Date(Date.now() + 3_600_000);
export const idsOf = (rows) => rows.map((row) => row.id);

/** Returns the body of the error response. */
export async function refusal(status, call) {
  const error = await call.then(
    () => assert.fail("was not refused"),
    (thrown) => thrown,
  );
  assert.equal(error.code, status, JSON.stringify(error.body) ?? error.stack);
  return error.body;
}

/** Reads a whole list, one row per page. */
export async function walk(list, options = {}) {
  const rows = [];
  let iterator = null;
  for (let pages = 0; pages < 200; pages++) {
    const page = await list({ ...options, limit: 1, iterator });
    assert.ok(page.data.length <= 1);
    rows.push(...page.data);
    if (page.done) return rows;
    iterator = page.iterator;
  }
  assert.fail("the list does not end");
}

/** A client, a receiver, and the names that differ between client versions. */
export async function createFixture(node, library, major) {
  const svix = new library.Svix(node.key, { serverUrl: node.api });
  const hooks = new Map();
  const receiver = http.createServer(async (request, response) => {
    const hook = hooks.get(request.url.slice(1));
    const status = hook.status;
    hook.arrivals.push({ headers: request.headers, body: await text(request) });
    if (status === 0) response.destroy();
    else response.writeHead(status).end("seen");
  });
  await once(receiver.listen(0, "127.0.0.1"), "listening");

  /** A new application with the endpoint "hook", which responds `status`. */
  async function start(settings = {}) {
    const app = `v${major}-${hooks.size}`;
    const url = `http://127.0.0.1:${receiver.address().port}/${app}`;
    const hook = { app, url, status: 200, arrivals: [] };
    hooks.set(app, hook);
    await svix.application.create({ name: app, uid: app });
    const body = { url, uid: "hook", ...settings };
    hook.id = (await svix.endpoint.create(app, body)).id;
    hook.native = `/v1/endpoints/${hook.id}`;
    hook.arrival = (n) => until(`arrival ${n}`, () => hook.arrivals[n - 1]);
    hook.send = (eventType = "a.b", more = {}) =>
      svix.message.create(app, { eventType, payload: { eventType }, ...more });
    /** Sends a message and waits for its attempt to be recorded. */
    hook.deliver = async (eventType, status = 200) => {
      hook.status = status;
      const { id } = await hook.send(eventType);
      const list = () => svix.messageAttempt.listByMsg(app, id);
      await until("an attempt", async () => (await list()).data.length);
      return id;
    };
    return hook;
  }

  const finished = ({ id }) =>
    until("the task", async () => {
      const task = await svix.backgroundTask.get(id);
      assert.notEqual(task.status, "failed");
      return task.status === "finished" && task;
    });

  return {
    node,
    library,
    major,
    svix,
    start,
    finished,
    close: () => receiver.close(),
    put: major === 1 ? "update" : "upsert",
    types: major === 1 ? "filterTypes" : "eventTypes",
  };
}
