// CloudEvents in both directions, with the official SDK at each end.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import http from "node:http";
import { after, before, test } from "node:test";
import { CloudEvent, HTTP } from "cloudevents";
import { startNode, until } from "./node.js";

const FORMATS = ["cloudevents", "cloudevents-binary", "raw"];
let node;
const arrivals = [];
const receiver = http.createServer(async (request, response) => {
  const chunks = [];
  for await (const chunk of request) chunks.push(chunk);
  const { url, headers } = request;
  arrivals.push({ format: url.slice(1), headers, body: Buffer.concat(chunks) });
  response.writeHead(204).end();
});

before(async () => {
  receiver.listen(0, "127.0.0.1");
  await once(receiver, "listening");
  node = await startNode();
  for (const format of FORMATS)
    await node.call("POST", "/v1/endpoints", {
      tenant: "acme",
      url: `http://127.0.0.1:${receiver.address().port}/${format}`,
      types: ["com.example.*"],
      format,
    });
});

after(async () => {
  receiver.close();
  await node?.stop();
});

function attributes(more = {}) {
  return {
    specversion: "1.0",
    id: randomUUID(),
    source: "https://shop.example/orders",
    type: "com.example.order-paid",
    tenant: "acme",
    ...more,
  };
}

async function post({ headers, body }, key = node.key) {
  const response = await fetch(`${node.api}/v1/events`, {
    method: "POST",
    headers: { ...headers, authorization: `Bearer ${key}` },
    body,
  });
  return { status: response.status, ...(await response.json()) };
}

function asJson(value, type = "application/cloudevents+json") {
  return { headers: { "content-type": type }, body: JSON.stringify(value) };
}

/** Publishes a new event and returns its request in each format. */
async function deliver(message) {
  const accepted = await post(message);
  assert.equal(accepted.status, 201, JSON.stringify(accepted));
  const find = (format) =>
    arrivals.find(
      (one) =>
        one.format === format &&
        one.headers["x-postrider-event-id"] === accepted.id,
    );
  await until("all formats", () => FORMATS.every(find));
  return FORMATS.map(find);
}

function parse({ headers, body }) {
  const event = HTTP.toEvent({ headers, body: body.toString() });
  assert.ok(new CloudEvent(event, true).validate());
  return event;
}

for (const mode of ["structured", "binary"]) {
  test(`a ${mode} event survives a round trip in every format`, async () => {
    const sent = new CloudEvent(
      attributes({
        id: `order/17:${mode}`,
        subject: "orders/17",
        time: "2026-01-02T03:04:05.678Z",
        dataschema: "https://shop.example/order.json",
        region: "eu",
        data: { total: "10.50", name: "Zoë" },
      }),
    );
    for (const arrival of await deliver(HTTP[mode](sent))) {
      const got = parse(arrival);
      for (const name of ["id", "source", "type", "subject", "time", "data"])
        assert.deepEqual(got[name], sent[name], `${arrival.format}: ${name}`);
      assert.equal(got.dataschema, sent.dataschema);
      assert.equal(got.region, "eu");
      assert.equal(arrival.headers["x-postrider-event-key"], sent.id);
      assert.equal(
        arrival.headers["x-postrider-event-type"],
        "com.example.order_paid",
      );
    }
  });

  test(`${mode}: bytes that look like UTF-16 are kept`, async () => {
    const data = Buffer.from([0xff, 0xfe, 0x41, 0, 0x42, 0]);
    const sent = attributes({ datacontenttype: "image/png", data });
    const [structured, binary] = await deliver(
      HTTP[mode](new CloudEvent(sent)),
    );
    assert.equal(parse(structured).data_base64, data.toString("base64"));
    assert.deepEqual(binary.body, data);
    assert.equal(binary.headers["content-type"], "image/png");
  });
}

test("a native event becomes a valid CloudEvent", async () => {
  const native = { tenant: "acme", type: "com.example.paid", payload: [1] };
  const requests = await deliver(
    asJson({ ...native, id: "own", ordering_key: "k" }, "application/json"),
  );
  for (const got of requests.slice(0, 2).map(parse))
    assert.deepEqual(
      [got.id, got.source, got.type, got.subject, got.data],
      ["own", "/tenants/acme", "com.example.paid", "k", [1]],
    );
});

test("text, precise times and non-ASCII attributes are kept", async () => {
  const kept = {
    subject: 'Zoë "50%"',
    time: "2026-01-02T03:04:05.123456789+02:00",
    datacontenttype: "application/xml",
    data: '<a b="é"/>',
  };
  const [first, binary] = await deliver(asJson(attributes(kept)));
  assert.equal(binary.headers["ce-subject"], "Zo%C3%AB%20%2250%25%22");
  const again = Object.entries(binary.headers).filter(([name]) =>
    /^(ce-|content-type)/.test(name),
  );
  const [second] = await deliver({
    headers: { ...Object.fromEntries(again), "ce-id": "2", "ce-tenant": "acme" },
    body: binary.body,
  });
  for (const { body } of [first, second])
    for (const [name, value] of Object.entries(kept))
      assert.equal(JSON.parse(body)[name], value);
});

test("an event without data has none on arrival", async () => {
  const [structured, binary] = await deliver(asJson(attributes()));
  assert.equal(parse(structured).data, undefined);
  assert.equal(binary.body.length, 0);
});

test("id is unique together with source", async () => {
  const event = attributes({ data: 1 });
  const first = await post(asJson(event));
  const later = { ...event, time: "2026-01-01T00:00:00Z" };
  const repeat = await post(asJson(later, "application/json"));
  assert.deepEqual([repeat.status, repeat.id], [200, first.id]);
  assert.equal((await post(asJson({ ...event, source: "/b" }))).status, 201);
  const changed = await post(asJson({ ...event, data: 2 }));
  assert.equal(changed.code, "event_id_conflict");
});

test("the events of a batch are judged one by one", async () => {
  const good = new CloudEvent(attributes({ data: {} }));
  const type = "application/cloudevents-batch+json";
  const batch = await post(asJson([good, attributes({ id: null }), good], type));
  assert.deepEqual(
    batch.results.map((one) => one.status),
    [201, 422, 200],
  );
  assert.equal(batch.results[1].problem.errors[0].pointer, "/id");
  assert.equal((await post(asJson([], type))).accepted, 0);
});

test("the tenant comes from the extension or the API key", async () => {
  const { key } = await node.call("POST", "/v1/api-keys", {
    name: "producer",
    scopes: ["ingest"],
    tenant: "acme",
  });
  const bare = asJson(attributes({ tenant: undefined }));
  assert.equal((await post(bare)).errors[0].pointer, "/tenant");
  assert.equal((await post(bare, key)).status, 201);
  const foreign = asJson(attributes({ tenant: "other" }));
  assert.equal((await post(foreign, key)).code, "tenant_mismatch");
});

test("a native event stays native beside ce-* headers", async () => {
  const { headers } = HTTP.binary(new CloudEvent(attributes()));
  const body = '{"tenant":"acme","type":"com.example.native","payload":7}';
  const [, , raw] = await deliver({ headers, body });
  assert.equal(raw.body.toString(), "7");
  assert.equal(raw.headers["ce-id"], undefined);
});

test("an invalid event is rejected with its cause", async () => {
  for (const [name, value] of Object.entries({
    specversion: "0.3",
    source: "",
    type: "a..b",
    time: "noon",
    subject: "a\r\nb",
    region: "x".repeat(1025),
    "my-name": "x",
    nested: {},
    datacontenttype: "json",
    data_base64: "!",
  })) {
    const refused = await post(asJson(attributes({ [name]: value })));
    assert.deepEqual(
      [refused.status, refused.errors.map((one) => one.pointer)],
      [422, [`/${name}`]],
    );
  }
  const message = HTTP.binary(new CloudEvent(attributes({ data: {} })));
  delete message.headers["ce-source"];
  const { errors } = await post(message);
  assert.equal(errors[0].detail, "the header ce-source is missing");
});
