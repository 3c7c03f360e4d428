// The shell scripts in docs/examples.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after, before, test } from "node:test";
import { startNode } from "./node.js";

const examples = new URL("../../docs/examples", import.meta.url);
let node;

before(async () => {
  node = await startNode();
});
after(() => node?.stop());

for (const [file, order] of [["send.sh", 17], ["publish.sh", 20]])
  test(`${file}, run twice, publishes one event`, async () => {
    const count = async () =>
      (await node.call("GET", "/v1/events?tenant=acme")).data.length;
    const earlier = await count();
    for (let i = 0; i < 2; ++i)
      execFileSync("sh", [file], {
        cwd: examples,
        env: {
          ...process.env,
          POSTRIDER_URL: node.api,
          POSTRIDER_KEY: node.key,
          DATABASE_URL: node.database,
        },
      });
    assert.equal(await count(), earlier + 1);
    const { data } = await node.call("GET", "/v1/events?tenant=acme");
    assert.deepEqual(
      await node.call("GET", `/v1/events/${data[0].id}/payload`),
      { order, total: "10.50" },
    );
  });
