// pg-boss with batched fetch and completion, and NOTIFY when idle.
import { PgBoss } from "pg-boss";
import { countRows, deliver, postgres } from "../common.mjs";

const name = "deliver";
const boss = new PgBoss({
  ...postgres,
  max: 10,
  useListenNotify: true,
  supervise: false,
  schedule: false,
}).on("error", console.error);

/** @type {import("../common.mjs").Queue["setup"]} */
export async function setup(pool) {
  await pool.query("drop schema if exists pgboss cascade");
  await boss.start();
  await boss.createQueue(name, { notify: true, partition: true });
  return {
    enqueue: (events) => boss.insert(name, events.map((data) => ({ data }))),
    enqueueOne: (event) => boss.send(name, event),
    remaining: () =>
      countRows(pool, `pgboss.job where name='${name}' and state<'completed'`),
  };
}

export async function work() {
  await boss.start();
  const options = {
    batchSize: 250,
    localConcurrency: 4,
    burstWhenBatchFull: true,
    pollingIntervalSeconds: 0.5,
    notifyPollingIntervalSeconds: 2,
  };
  await boss.work(name, options, async (jobs) => {
    await Promise.all(jobs.map((job) => deliver(job.data)));
  });
}
