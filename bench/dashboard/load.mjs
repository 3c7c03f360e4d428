// Keeps the node delivering as fast as it can.
import { setTimeout as sleep } from "node:timers/promises";

import { checkDuplicates } from "./duplicates.mjs";
import { waitFor } from "./node.mjs";

const tenant = "load";
const endpoints = 256;
const eventsPerBatch = 10;
const backlog = 10_000;

/**
 * Publishes events that go to every endpoint of a tenant whenever the backlog
 * is too small, for as long as `work` runs. Fails unless each arrives, and
 * every duplicate has a recorded cause.
 * @template T
 * @param {import("./node.mjs").Node} node
 * @param {import("./node.mjs").Receiver} receiver
 * @param {() => Promise<T>} work
 */
export async function underLoad(node, receiver, work) {
  await node.call("PUT", `/v1/tenants/${tenant}`, {});
  const existing = await node.psql(
    "-c",
    `select count(*) from postrider.endpoint where tenant = '${tenant}'`,
  );
  for (let n = Number(existing); n < endpoints; n++) {
    const url = `${receiver.origin}/${tenant}/${n}`;
    await node.call("POST", "/v1/endpoints", { tenant, url, types: ["*"] });
  }
  const drain = () =>
    waitFor("the backlog to drain", async () => {
      const left = "select from postrider.delivery where state <> 'held'";
      return (await node.psql("-c", `select exists (${left})`)) === "f";
    });
  await drain(); // What an interrupted run left.

  const batch = Array(eventsPerBatch).fill({
    tenant,
    type: "order.created",
    payload: { note: "x".repeat(1024) },
  });
  let expected = receiver.received();
  let working = true;
  async function publish() {
    while (working) {
      if (expected - receiver.received() >= backlog) await sleep(10);
      else {
        await node.call("POST", "/v1/events/batch", batch);
        expected += eventsPerBatch * endpoints;
      }
    }
  }
  const [result] = await Promise.all([
    work().finally(() => (working = false)),
    publish(),
  ]);
  await drain();
  if (receiver.received() !== expected)
    throw new Error(`received ${receiver.received()} of ${expected} webhooks`);
  await checkDuplicates(node, receiver.duplicates);
  return result;
}
