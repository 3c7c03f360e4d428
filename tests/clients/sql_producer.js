// Publishes with node-postgres for tests/sql/publish_nodejs_test.py.
import { json } from "node:stream/consumers";
import pg from "pg";

const { texts, binary, ...server } = await json(process.stdin);
const client = new pg.Client(server);
await client.connect();
await client.query("set role postrider_producer");

const events = { texts: [], binary: [], objects: [], empty: [] };
async function publish(name, call, ...values) {
  const result = await client.query(`select * from postrider.${call}`, values);
  events[name].push(...result.rows.map((row) => row.event));
}

const names = [texts.map(() => "t"), texts.map(() => "a")];
for (const payloads of [texts, texts.map((text) => Buffer.from(text))]) {
  for (const payload of payloads)
    await publish("texts", "publish($1, $2, $3)", "t", "a", payload);
  await publish("texts", "publish_many($1, $2, $3)", ...names, payloads);
}
await publish("texts", "publish_many($1, $2, $3::text[])", ...names, texts);

const bytes = Buffer.from(binary, "hex");
await publish(
  "binary",
  "publish('t', 'a', $1::bytea, content_type => 'image/png')",
  bytes,
);
await publish(
  "binary",
  "publish_many('{t}', '{a}', $1, content_types => '{image/png}')",
  [bytes],
);

const values = [42, "a", JSON.parse(texts[0]), null, 17, { a: "b" }];
await publish(
  "objects",
  "publish($1, $2, $3, $4, ordering_key => $5, headers => $6)",
  ...values,
);
await publish(
  "objects",
  "publish_many($1, $2, $3, $4, ordering_keys => $5, headers => $6)",
  ...values.map((value) => [value]),
);
await publish("empty", "publish_many($1, $2, $3)", [], [], []);

await client.end();
console.log(JSON.stringify(events));
