import assert from "node:assert/strict";
import { idsOf, refusal, walk } from "./fixture.js";

export default {
  async "an endpoint survives get and put"({ svix, node, start, put, types }) {
    const hook = await start({ [types]: ["x.y", "a.*"], metadata: { a: "b" } });
    await node.call("POST", `${hook.native}/pause`, {});
    const before = await node.call("PATCH", hook.native, {
      rate: 2.5,
      ordering: "none",
      headers: { "X-Api-Key": "hidden" },
    });
    const got = await svix.endpoint.get(hook.app, "hook");
    assert.deepEqual(got[types], ["a.*", "x.y"]);
    await svix.endpoint[put](hook.app, "hook", got);
    const after = await node.call("GET", hook.native);
    assert.deepEqual(after, { ...before, version: after.version });
    const edited = { ...got, description: "new" };
    const saved = await svix.endpoint[put](hook.app, hook.id, edited);
    assert.deepEqual(saved, { ...edited, updatedAt: saved.updatedAt });
    assert.deepEqual(saved.metadata, { a: "b" });

    const path = `/api/v1/app/${hook.app}/endpoint/hook/`;
    const raw = { ...(await node.call("GET", path)), filterTypes: ["z"] };
    assert.deepEqual((await node.call("PUT", path, raw)).eventTypes, ["z"]);
    await assert.rejects(node.call("PUT", path, raw), /contradicts/);
  },

  async "an edit of the former rate field is never lost"({ node, start }) {
    const { app } = await start({ throttleRate: 5 });
    await node.call("PATCH", `/api/v1/app/${app}`, { throttleRate: 5 });
    for (const below of ["", "/endpoint/hook"]) {
      const path = `/api/v1/app/${app}${below}`;
      const fetched = await node.call("GET", path);
      const put = (edit) => node.call("PUT", path, { ...fetched, ...edit });
      await assert.rejects(put({ rateLimit: 9 }), /contradicts throttleRate/);
      const both = {rateLimit : 5, throttleRate : 8, updatedAt : undefined};
      for (const edit of [{throttleRate : 7}, both]) {
        assert.equal((await put(edit)).rateLimit, edit.throttleRate);
        assert.equal((await put(edit)).rateLimit, edit.throttleRate);
      }
      const former = await put({ rateLimit: 9, throttleRate: undefined });
      assert.equal(former.throttleRate, 9);
    }
  },

  async "endpoints are patched and upserted"({ svix, start, put, types }) {
    const settings = { uid: null, [types]: ["x.y"], throttleRate: 5 };
    const { app, id, url } = await start(settings);
    const patch = (body) => svix.endpoint.patch(app, id, body);
    const off = await patch({ disabled: true });
    assert.deepEqual([off.disabled, off[types]], [true, ["x.y"]]);
    const named = await patch({ uid: "x", [types]: null, throttleRate: null });
    assert.deepEqual(
      [named.uid, named[types], named.throttleRate, named.disabled],
      ["x", null, null, true],
    );
    assert.equal((await svix.endpoint[put](app, "x", { url })).disabled, false);
    const second = await svix.endpoint[put](app, "second", { url });
    assert.equal(second.uid, "second");
    await refusal(409, patch({ uid: "second" }));
    await refusal(422, patch({ url: "ftp://x/" }));
    const { detail } = await refusal(422, patch({ channels: ["a b"] }));
    assert.match(detail, /channels must be names/);
    assert.deepEqual((await patch({ channels: ["a"] })).channels, ["a"]);
    assert.equal((await patch({ channels: null })).channels, null);
    assert.equal((await patch({ uid: null })).uid, null);
    const list = async (order) =>
      idsOf(await walk((page) => svix.endpoint.list(app, page), { order }));
    assert.deepEqual(await list("ascending"), [id, second.id]);
    assert.deepEqual(await list("descending"), [second.id, id]);
  },

  async "a reused uid inherits nothing"({ svix, start, put }) {
    const { app, id, url, deliver } = await start({ headers: { A: "b" } });
    await deliver();
    const secret = await svix.endpoint.getSecret(app, "hook");
    await svix.endpoint.delete(app, "hook");
    await refusal(404, svix.endpoint[put](app, id, { url }));
    await svix.endpoint[put](app, "hook", { url });
    assert.notDeepEqual(await svix.endpoint.getSecret(app, "hook"), secret);
    assert.deepEqual((await svix.endpoint.getHeaders(app, "hook")).headers, {});
    const { data } = await svix.messageAttempt.listByEndpoint(app, "hook");
    assert.deepEqual(data, []);
  },

  async "headers change and secret ones stay hidden"({ svix, start, major }) {
    const { app, id, send, arrival } = await start({ headers: { Old: "1" } });
    const call = (names) => (body) =>
      svix.endpoint[names[major - 1]](app, id, body);
    // In 1.x these aliases call updateHeaders and patchHeaders.
    const set = call(["headersUpdate", "setHeaders"]);
    const patch = call(["headersPatch", "patchHeaders"]);
    const get = () => svix.endpoint.getHeaders(app, id);
    await set({ headers: { Authorization: "Bearer hidden", A: "1" } });
    await Promise.all([
      patch({ headers: { B: "2" } }),
      patch({ headers: { C: "3" }, deleteHeaders: ["a"] }),
    ]);
    const got = await get();
    assert.deepEqual(got, {
      headers: { Authorization: "********", B: "2", C: "3" },
      sensitive: ["Authorization"],
    });
    await set(got);
    await send();
    assert.equal((await arrival(1)).headers.authorization, "Bearer hidden");
    await set({ headers: {} });
    assert.deepEqual(await get(), { headers: {}, sensitive: [] });
    await refusal(422, set(got));
    await refusal(422, patch({ headers: { "webhook-id": "x" } }));
  },

  async "old and new secrets both sign"({ svix, library, start, major }) {
    const bare = Buffer.alloc(32, 7).toString("base64");
    const { app, id, send, arrival } = await start({ secret: bare });
    const rotated = await svix.endpoint.rotateSecret(app, id, {});
    const fresh = await svix.endpoint.getSecret(app, id);
    assert.notEqual(fresh.key, `whsec_${bare}`);
    assert.deepEqual(rotated, major === 1 ? undefined : fresh);
    await send();
    const { body, headers } = await arrival(1);
    for (const key of [bare, fresh.key])
      new library.Webhook(key).verify(body, headers);
    if (major === 1) await svix.endpoint.patch(app, id, { secret: bare });
    else await svix.endpoint.rotateSecret(app, id, { key: bare });
    assert.equal((await svix.endpoint.getSecret(app, id)).key, `whsec_${bare}`);
  },
};
