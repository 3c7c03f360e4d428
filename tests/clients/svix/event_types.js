import assert from "node:assert/strict";
import { refusal, walk } from "./fixture.js";

const schema = { required: ["n"], examples: [{ n: 1 }, { n: 2 }] };

export default {
  async "event types are archived and expunged"({ svix, node, put }) {
    const api = svix.eventType;
    const body = {
      name: "t.a",
      description: "First",
      deprecated: true,
      groupName: "group",
      featureFlags: ["x", "y"],
      schemas: { 9: { type: "object" }, 10: schema },
    };
    const made = await api.create(body);
    assert.deepEqual(made, { ...made, ...body });
    await refusal(409, api.create(body));
    const native = () => node.call("GET", "/v1/event-types/t.a");
    assert.deepEqual((await native()).schema, schema);
    await node.call("PUT", "/v1/event-types/t.a", { schema });
    await api[put]("t.a", await api.get("t.a"));
    const patched = await api.patch("t.a", { description: "First" });
    assert.deepEqual(patched, { ...made, updatedAt: patched.updatedAt });
    const broken = api.patch("t.a", { schemas: { 2: { type: 7 } } });
    assert.match((await refusal(422, broken)).detail, /schemas\/2\/type/);

    await api[put]("t.b", { description: "" });
    const names = async (options) =>
      (await walk((page) => api.list(page), options))
        .map(({ name }) => name)
        .filter((name) => name.startsWith("t."));
    assert.deepEqual(await names({ order: "descending" }), ["t.b", "t.a"]);
    await api.delete("t.a");
    assert.equal((await api.get("t.a")).archived, true);
    await assert.rejects(native(), /404/);
    assert.deepEqual(await names(), ["t.b"]);
    assert.deepEqual(await names({ includeArchived: true }), ["t.a", "t.b"]);
    const again = await api.create({ name: "t.a", description: "" });
    assert.deepEqual(
      [again.archived, again.schemas, again.groupName],
      [false, null, null],
    );
    for (const name of ["t.a", "t.b"]) await api.delete(name, { expunge: true });
    await refusal(404, api.get("t.a"));
    await refusal(404, api.delete("t.a"));
  },

  async "an event type keeps its /v1 settings"({ svix, node, put, start }) {
    const api = svix.eventType;
    const { send } = await start();
    const path = "/v1/event-types/strict";
    const settings = { schema, validate: "reject", sample: { n: 0 } };
    await node.call("PUT", path, settings);
    for (const withContent of [false, true]) {
      const { data } = await api.list({ withContent });
      const listed = data.find(({ name }) => name === "strict");
      assert.deepEqual(listed.schemas, withContent ? { 1: schema } : undefined);
      await api[put]("strict", listed);
    }
    await api.delete("strict");
    await send("strict");
    await api.patch("strict", { archived: false });
    const after = await node.call("GET", path);
    assert.deepEqual(after, { ...after, ...settings });
    await refusal(422, send("strict"));
    await api.delete("strict", { expunge: true });
    await api.create({ name: "strict", description: "" });
    await send("strict");
  },

  async "examples come from the schema"({ svix, put, start }) {
    const { app, id, arrival } = await start();
    const eventType = "example";
    await svix.eventType[put](eventType, { schemas: { 1: schema } });
    const send = (exampleIndex) =>
      svix.endpoint.sendExample(app, id, { eventType, exampleIndex });
    assert.deepEqual((await send()).payload, { n: 1 });
    await send(1);
    assert.equal((await arrival(2)).body, '{"n":2}');
    await refusal(422, send(2));
  },

  async "webhooks are imported from OpenAPI"({ svix, node, start, put }) {
    const api = svix.eventType;
    const ref = (name) => ({ $ref: `#/components/schemas/${name}` });
    const webhook = (schema) => ({
      post: {
        description: "A pet",
        requestBody: { content: { "application/json": { schema } } },
      },
    });
    const schemas = {
      Pet: { properties: { example: ref("Name"), parent: ref("Pet") } },
      Name: { type: "string", nullable: true, example: "Rex" },
    };
    const webhooks = { pet: webhook(ref("Pet")) };
    const spec = { webhooks, components: { schemas } };
    const { data } = await api.importOpenapi({ spec, dryRun: true });
    assert.deepEqual(data.modified, ["pet"]);
    assert.equal(data.toModify[0].description, "A pet");
    for (const bad of [7, webhook(ref("Absent")), webhook({ type: 7 })]) {
      const broken = { ...spec, webhooks: { ...webhooks, zebra: bad } };
      const error = await refusal(422, api.importOpenapi({ spec: broken }));
      assert.match(error.detail, /zebra/);
    }
    const yaml = await refusal(422, api.importOpenapi({ specRaw: "a: b" }));
    assert.match(yaml.detail, /YAML/);
    await refusal(404, api.get("pet"));

    await api[put]("unlisted", { description: "" });
    await api.importOpenapi({ specRaw: JSON.stringify(spec), replaceAll: true });
    assert.equal((await api.get("unlisted")).archived, true);
    await node.call("PUT", "/v1/event-types/pet", {
      schema: (await api.get("pet")).schemas[1],
      validate: "reject",
    });
    const { send } = await start();
    await send("pet", { payload: { parent: { example: null } } });
    await refusal(422, send("pet", { payload: { parent: { example: 1 } } }));
    await api.delete("pet", { expunge: true });
  },
};
