// graphile-worker with a local queue and batched deletion of completed jobs.
import { Logger, makeWorkerUtils, run } from "graphile-worker";
import { countRows, deliver, postgres } from "../common.mjs";

/** @type {import("../common.mjs").Queue["setup"]} */
export async function setup(pool) {
  await pool.query("drop schema if exists graphile_worker cascade");
  const utils = await makeWorkerUtils({ pgPool: pool });
  await utils.migrate();
  const identifier = "deliver";
  return {
    enqueue: (events) =>
      utils.addJobs(events.map((payload) => ({ identifier, payload }))),
    enqueueOne: (event) => utils.addJob(identifier, event),
    remaining: () => countRows(pool, "graphile_worker._private_jobs"),
  };
}

export async function work() {
  const worker = {
    ...postgres,
    concurrentJobs: 64,
    maxPoolSize: 10,
    pollInterval: 2000,
    localQueue: { size: 500 },
    completeJobBatchDelay: 0,
    failJobBatchDelay: 0,
    logger: new Logger(() => (level, message) => {
      if (level === "error") console.error(message);
    }),
  };
  const taskList = { deliver };
  await run({ preset: { worker }, taskList, noHandleSignals: true });
}
