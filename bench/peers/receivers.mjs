// The receivers that drive.mjs measures against.
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { sinkUrl } from "./common.mjs";

/**
 * @typedef {object} Receiver
 * @property {number} pid
 * @property {Record<string, string>} env Directs a worker to it.
 * @property {(full?: boolean) => Promise<Record<string, number>>} stats
 */

/** @type {(events: number) => Promise<Receiver>} */
export async function resetSink(events) {
  /** @param {string} path */
  const get = async (path) => (await fetch(sinkUrl + path)).json();
  await get(`/reset?n=${events}`);
  return {
    pid: Number(process.env.PEERS_SINK_PID),
    env: {},
    stats: (full) => get(full ? "/stats?full" : "/stats"),
  };
}

/**
 * The nginx of `postrider bench deliver --https`. It ends with this process.
 * @returns {Promise<Receiver>}
 */
export async function startNginx() {
  const server = spawn(String(process.env.PEERS_POSTRIDER), ["bench", "nginx"], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  const lines = createInterface(server.stdout)[Symbol.asyncIterator]();
  async function nextLine() {
    const { value, done } = await lines.next();
    if (done) throw new Error("nginx is not running");
    return value;
  }
  return {
    pid: Number(await nextLine()),
    env: { PEERS_HOOKURL: await nextLine(), PEERS_CA_FILE: await nextLine() },
    async stats() {
      server.stdin.write("\n");
      const [unique, dup, http2] = (await nextLine()).split(" ").map(Number);
      return { unique, dup, http2 };
    },
  };
}
