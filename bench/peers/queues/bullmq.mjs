// BullMQ on Redis. Completed jobs are removed.
import { Queue, Worker } from "bullmq";
import { deliver, redis } from "../common.mjs";

/** @type {import("../common.mjs").Queue["setup"]} */
export async function setup() {
  const queue = new Queue("deliver", {
    connection: redis,
    defaultJobOptions: { removeOnComplete: true, removeOnFail: true },
  });
  await queue.obliterate({ force: true });
  return {
    enqueue: (events) =>
      queue.addBulk(events.map((data) => ({ name: "d", data }))),
    enqueueOne: (event) => queue.add("d", event),
    remaining: () => queue.getJobCountByTypes("wait", "active", "delayed"),
  };
}

export async function work() {
  const options = { connection: redis, concurrency: 64 };
  await new Worker("deliver", (job) => deliver(job.data), options)
    .on("error", console.error)
    .waitUntilReady();
}
