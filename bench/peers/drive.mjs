// drive.mjs QUEUE deliver|https|latency EVENTS PAYLOAD_BYTES WORKERS
// Measures one run and prints it as JSON. See bench/README.md for the method.
import { fork } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import { loadQueue, postgres } from "./common.mjs";
import { machineCpu, processCpu } from "./cpu.mjs";
import { resetSink, startNginx } from "./receivers.mjs";

const [name, scenario, ...sizes] = process.argv.slice(2);
const [events, payloadBytes, workerCount] = sizes.map(Number);
const batchSize = 100;
const steadyRate = 200;
const drainTimeoutMs = 180_000;

/** @param {number} seq */
function makeEvent(seq) {
  const ts = Math.round((performance.timeOrigin + performance.now()) * 1000);
  const key = `k${seq % 1000}`;
  const event = { seq, ts, key, type: "order.updated", data: "" };
  const padding = Math.max(0, payloadBytes - JSON.stringify(event).length);
  return { ...event, data: "x".repeat(padding) };
}

const pool = new pg.Pool({ ...postgres, max: 4 });
const producer = await (await loadQueue(name)).setup(pool);
const hook = await (scenario === "https" ? startNginx() : resetSink(events));
const env = { ...process.env, ...hook.env };
const script = new URL("worker.mjs", import.meta.url);
const workers = Array.from({ length: workerCount }, () =>
  fork(script, [name], { env }).on("exit", (code) => {
    throw new Error(`a ${name} worker exited with ${code}`);
  }),
);
const replies = () => Promise.all(workers.map((one) => once(one, "message")));
await replies();

async function startWorkers() {
  for (const worker of workers) worker.send("start");
  await replies();
}

function sample() {
  const { PEERS_REDIS_PID, PEERS_PG_PID } = process.env;
  const sender = processCpu(workers.map(({ pid }) => Number(pid)));
  const database = processCpu([Number(PEERS_REDIS_PID || PEERS_PG_PID)]);
  const receiver = processCpu([hook.pid]);
  const { user, system } = process.cpuUsage();
  const ours = sender + database + receiver + (user + system) / 1e6;
  const seconds = performance.now() / 1000;
  return { sender, database, receiver, others: machineCpu() - ours, seconds };
}

async function startWithBacklog() {
  for (let first = 0; first < events; first += batchSize) {
    const length = Math.min(batchSize, events - first);
    const batch = Array.from({ length }, (_, i) => makeEvent(first + i));
    await producer.enqueue(batch);
  }
  await pool.query("vacuum analyze");
  await pool.query("checkpoint");
  await sleep(300);
  const start = sample();
  await startWorkers();
  return start;
}

async function publishSteadily() {
  await startWorkers();
  await sleep(1000);
  const start = sample();
  const pending = [];
  for (let seq = 0; seq < events; ++seq) {
    const due = (start.seconds + seq / steadyRate) * 1000;
    while (performance.now() < due) await sleep(1);
    pending.push(producer.enqueueOne(makeEvent(seq)));
  }
  await Promise.all(pending);
  return start;
}

async function waitUntilDrained() {
  const timeout = AbortSignal.timeout(drainTimeoutMs);
  while (!timeout.aborted && (await hook.stats()).unique < events)
    await sleep(40);
  while (!timeout.aborted && (await producer.remaining()) > 0) await sleep(5);
  return !timeout.aborted;
}

const steady = scenario === "latency";
const before = await (steady ? publishSteadily() : startWithBacklog());
const drained = await waitUntilDrained();
const after = sample();
const { unique, dup, p50, p99, max, http2 } = await hook.stats(true);
const seconds = after.seconds - before.seconds;
/** @param {"sender" | "database" | "receiver"} part */
const microsEach = (part) =>
  Number((((after[part] - before[part]) * 1e6) / events).toFixed(1));
console.log(
  JSON.stringify({
    perSecond: Math.round(unique / seconds),
    cpu: {
      sender: microsEach("sender"),
      database: microsEach("database"),
      receiver: microsEach("receiver"),
    },
    ...(steady && { ms: { p50: p50 / 1e3, p99: p99 / 1e3, max: max / 1e3 } }),
    http2Requests: http2,
    otherCores: Number(((after.others - before.others) / seconds).toFixed(2)),
    right: drained && dup === 0,
  }),
);
process.exit(0); // The workers exit when their channel closes.
