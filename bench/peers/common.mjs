// Shared by the queues. services.sh exports the ports; `postrider bench relay`
// sets the URLs of its own database and receiver instead.
import { readFileSync } from "node:fs";
import { Pool } from "undici";

/**
 * @typedef {{seq: number, ts: number, key: string, type: string, data: string}} Event
 * @typedef {object} Producer
 * @property {(events: Event[]) => Promise<unknown>} enqueue One transaction.
 * @property {(event: Event) => Promise<unknown>} enqueueOne
 * @property {() => Promise<number>} remaining Jobs not yet marked complete.
 * @typedef {object} Queue A module in queues/.
 * @property {(pool: import("pg").Pool) => Promise<Producer>} setup Empties it.
 * @property {() => Promise<void>} work Starts a worker in this process.
 */

const host = "127.0.0.1";
export const postgres = {
  connectionString:
    process.env.PEERS_PGURL ??
    `postgres://postgres@${host}:${process.env.PEERS_PGPORT}/postgres`,
};
export const redis = { host, port: Number(process.env.PEERS_REDISPORT) };
export const sinkUrl = `http://${host}:${process.env.PEERS_SINKPORT}`;
const hook = new URL(process.env.PEERS_HOOKURL ?? `${sinkUrl}/hook`);
const caFile = process.env.PEERS_CA_FILE;
const allowH2 = process.env.PEERS_HTTP2 === "1";
const http = new Pool(hook.origin, {
  connections: 64,
  pipelining: 1,
  allowH2,
  ...(caFile && { connect: { ca: readFileSync(caFile), preferH2: allowH2 } }),
});

/** @param {unknown} payload An Event, as the queue returns it. */
export async function deliver(payload) {
  const event = /** @type {Event} */ (payload);
  const { body, statusCode } = await http.request({
    path: hook.pathname,
    method: "POST",
    body: JSON.stringify(event),
    headers: {
      "content-type": "application/json",
      // nginx logs the second name, whose numbers start at 1.
      ...(caFile
        ? { "x-postrider-sequence": String(event.seq + 1) }
        : { "x-seq": String(event.seq) }),
      "x-ts": String(event.ts),
    },
  });
  await body.dump();
  if (statusCode !== 204) throw new Error(`status ${statusCode}`);
}

/** @type {(pool: import("pg").Pool, from: string) => Promise<number>} */
export const countRows = async (pool, from) =>
  Number((await pool.query(`select count(*) from ${from}`)).rows[0].count);

/** @type {(name: string) => Promise<Queue>} */
export const loadQueue = (name) => import(`./queues/${name}.mjs`);
