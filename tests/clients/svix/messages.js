import assert from "node:assert/strict";
import { idsOf, past, refusal, walk } from "./fixture.js";

const withContent = true;

export default {
  async "a message is stored once and arrives"({ svix, start }) {
    const { app, send, arrival } = await start();
    const payload = { total: "10.50", text: "äöü 📮" };
    const body = { eventId: "k1", payload, payloadRetentionPeriod: 90 };
    const sent = await send("a.b", body);
    assert.deepEqual(JSON.parse((await arrival(1)).body), payload);
    const found = await svix.message.get(app, "k1", { withContent });
    assert.deepEqual(found, { ...sent, payload });
    assert.deepEqual(await send("a.b", body), sent);
    await refusal(409, send("a.b", { eventId: "k1" }));
    const { data } = await svix.message.list(app, { withContent });
    assert.deepEqual(data, [found]);
    const plain = { eventType: "a.b", payload };
    const keyed = () => svix.message.create(app, plain, { idempotencyKey: "k" });
    assert.deepEqual(await keyed(), await keyed());
    await refusal(404, svix.message.create("nobody", plain));
  },

  async "a raw payload keeps its bytes and type"({ svix, library, start }) {
    const { app, arrival } = await start();
    const raw = '<a b="é"/>\n';
    await svix.message.create(app, library.messageInRaw("a", raw, "text/xml"));
    const { body, headers } = await arrival(1);
    assert.deepEqual([body, headers["content-type"]], [raw, "text/xml"]);
  },

  async "a message can create its application"({ svix, library, node }) {
    const body = { eventType: "a", payload: {}, application: { name: "New" } };
    const scopes = ["ingest"];
    const { key } = await node.call("POST", "/v1/api-keys", { scopes });
    const producer = new library.Svix(key, { serverUrl: node.api });
    await refusal(403, producer.message.create("inline", body));
    await svix.message.create("inline", body);
    await producer.message.create("inline", body);
    assert.equal((await svix.application.get("inline")).name, "New");
    assert.equal((await svix.message.list("inline")).data.length, 2);
    await svix.application.delete("inline");
  },

  async "unsupported message options are named"({ svix, start }) {
    const { app, send } = await start();
    for (const [name, value] of Object.entries({
      tags: ["a"],
      transformationsParams: { a: 1 },
    })) {
      const { detail } = await refusal(422, send("a.b", { [name]: value }));
      assert.match(detail, new RegExp(`${name}.* not supported`));
    }
    const error = await refusal(400, svix.message.list(app, { tag: "a" }));
    assert.match(error.detail, /not supported.* tag/);
  },

  async "messages are filtered and prechecked"({ svix, start, types }) {
    const { app, send } = await start({ [types]: ["a"] });
    const [a, b, c] = idsOf([await send("a"), await send("b"), await send("c")]);
    const list = async (options) =>
      new Set(idsOf(await walk((page) => svix.message.list(app, page), options)));
    assert.deepEqual(await list({ eventTypes: ["a", "c"] }), new Set([a, c]));
    assert.deepEqual(await list({ after: past }), new Set([a, b, c]));
    assert.deepEqual(await list({ before: past }), new Set());
    const active = async (eventType) =>
      (await svix.message.precheck(app, { eventType })).active;
    assert.deepEqual([await active("a"), await active("b")], [true, false]);
    await svix.endpoint.patch(app, "hook", { disabled: true });
    assert.equal(await active("a"), false);
  },

  async "payloads are expunged"({ svix, start, finished, major }) {
    const [{ app, send }, other] = [await start(), await start()];
    const foreign = await other.send();
    // More than one step of the background task.
    for (let n = 0; n < 25; n++) await send("a.b", { eventId: `m${n}` });
    const expunged = async (from) => {
      const { data } = await svix.message.list(from, { withContent });
      return data.filter(({ payload }) => payload.expired).length;
    };
    await svix.message.expungeContent(app, "m0");
    assert.equal(await expunged(app), 1);
    if (major === 2) {
      const ids = ["m1", foreign.id];
      const { results } = await svix.message.bulkExpungeContent(app, { ids });
      assert.deepEqual(results, { m1: "expunged", [foreign.id]: "not-found" });
    }
    const task = await finished(await svix.message.expungeAllContents(app));
    assert.equal(task.data.messagesPurged, major === 2 ? 23 : 24);
    assert.deepEqual([await expunged(app), await expunged(other.app)], [25, 0]);
  },
};
