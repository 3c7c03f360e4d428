import assert from "node:assert/strict";
import { idsOf, refusal, walk } from "./fixture.js";

export default {
  async "applications are created, changed and deleted"({ svix, put }) {
    const apps = svix.application;
    await svix.health.get();
    const body = { name: "One", uid: "app_one", metadata: { 'a"': "é\\📮" } };
    const made = await apps.create(body);
    assert.deepEqual([made.uid, made.metadata], [body.uid, body.metadata]);
    await refusal(409, apps.create(body));
    assert.deepEqual(await apps.getOrCreate({ ...body, name: "Two" }), made);
    const patched = await apps.patch(made.id, { throttleRate: 50 });
    assert.deepEqual(
      [patched.name, patched.metadata, patched.throttleRate],
      ["One", body.metadata, 50],
    );
    assert.ok(patched.updatedAt > made.updatedAt);
    const unlimited = await apps.patch(made.id, { throttleRate: null });
    assert.equal(unlimited.throttleRate, null);
    assert.deepEqual((await apps[put](made.id, { name: "Uno" })).metadata, {});
    for (const bad of [{ uid: "a b" }, { metadata: { a: 1 } }]) {
      const { detail } = await refusal(422, apps.patch(made.id, bad));
      assert.ok(detail.includes(Object.keys(bad)[0]), detail);
    }
    await apps.delete(made.id);
    await refusal(404, apps.get(made.id));
    await refusal(404, apps.patch(made.id, { name: "Gone" }));
    assert.equal((await apps.create({ name: "No uid" })).uid, null);
  },

  async "an application survives get and put"({ svix, node, put }) {
    const path = "/v1/tenants/tuned";
    for (const rate of [0.5, 500_000]) {
      const before = await node.call("PUT", path, { rate, max_in_flight: 3 });
      await svix.application.patch("tuned", { metadata: { a: "b" } });
      await node.call("PUT", path, before);
      await svix.application[put]("tuned", await svix.application.get("tuned"));
      const after = await node.call("GET", path);
      assert.deepEqual(after, { ...before, version: after.version });
      assert.equal((await svix.application.get("tuned")).metadata.a, "b");
    }
  },

  async "applications are sorted and filtered"({ svix, start }) {
    const [on, off] = [await start(), await start({ disabled: true })];
    const list = async (options) =>
      idsOf(await walk((page) => svix.application.list(page), options));
    const all = await list({ order: "ascending" });
    assert.deepEqual(all, [...new Set(all)].sort());
    assert.deepEqual(await list({ order: "descending" }), all.reverse());
    for (const [option, expected] of Object.entries({
      excludeAppsWithNoEndpoints: [on.app, off.app],
      excludeAppsWithDisabledEndpoints: ["acme", on.app],
      excludeAppsWithSvixPlayEndpoints: ["acme", on.app, off.app],
    })) {
      const ids = await list({ [option]: true });
      const kept = ["acme", on.app, off.app].filter((id) => ids.includes(id));
      assert.deepEqual(kept, expected, option);
    }
  },
};
