// What the driver protocol cannot express. Arguments: a node's URL, a token and a tenant.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { inspect } from "node:util";
import { InputError, Raw, verify } from "postrider";
import { Webhook } from "standardwebhooks";

// The client from CommonJS shares its classes with the imports above.
const { Client } = createRequire(import.meta.url)("postrider");
const [url, token, tenant] = process.argv.slice(2);
const client = new Client(url, token);
const event = { tenant, type: "a", payload: 1 };
assert(!inspect(client, { depth: null, showHidden: true }).includes(token));
assert.throws(() => new Client(url, undefined), InputError);
assert.throws(() => new Client(url, token, { timeout: 5 }), InputError);
await assert.rejects(client.publishBatch(event), InputError);

const cycle = [];
cycle.push(cycle);
const payloads = [
  undefined,
  [undefined],
  cycle,
  new Map([[1, 2]]),
  { a: new Set() },
  Buffer.from("{}"),
  Promise.resolve(1),
  () => 1,
  new Date(NaN),
  [new Raw("1")],
  new Raw([49]),
  new Raw('"\ud800"'),
];
for (const fields of [
  ...payloads.map((payload) => ({ payload })),
  { type: undefined },
  { ordering_key: 1 },
  { key: 2 ** 53 },
  { orderingKey: "\ud800" },
  { headers: new Headers({ a: "b" }) },
  { deliverAt: new Date(NaN) },
  { deliverAt: new Date(1e15) },
])
  await assert.rejects(
    client.publish({ ...event, ...fields }),
    InputError,
    inspect(fields),
  );

await client.publishBatch([
  { ...event, key: 0, payload: { a: undefined, b: new Date(0), c: -1n } },
  { ...event, payload: new Raw('[ "é" ]') },
]);

const secret = "whsec_a2V5";
const now = new Date();
const headers = new Headers({
  "webhook-id": "dlv_1",
  "webhook-timestamp": Math.floor(now / 1000),
  "webhook-signature": new Webhook(secret).sign("dlv_1", now, "1"),
});
const [{ payload }] = verify(secret, headers, Uint8Array.of(49).buffer);
assert.equal(payload.toString(), "1");
for (const wrong of [undefined, null, "a: b", ["a", "b"], [1], payload])
  assert.throws(() => verify(secret, wrong, payload), InputError);
