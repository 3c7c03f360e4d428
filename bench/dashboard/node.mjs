// A node with its embedded PostgreSQL, and the receiver of its webhooks.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";

import { processCpu } from "../peers/cpu.mjs";

/**
 * @typedef {Awaited<ReturnType<typeof startNode>>} Node
 * @typedef {Awaited<ReturnType<typeof startReceiver>>} Receiver
 */

/**
 * @param {string} what Named in the error after a timeout.
 * @param {() => unknown} condition
 */
export async function waitFor(what, condition, seconds = 120) {
  const deadline = performance.now() + seconds * 1000;
  while (!(await condition())) {
    if (performance.now() > deadline)
      throw new Error(`timed out after ${seconds} s waiting for ${what}`);
    await sleep(100);
  }
}

/** @param {number} port 0 picks a free one. */
export async function startReceiver(port) {
  let received = 0;
  /** @type {Map<string | undefined, Set<string>>} One set would be too large. */
  const idsByPath = new Map();
  /** @type {Map<string, number>} */
  const duplicates = new Map();
  const server = createServer((request, response) => {
    request.resume().on("end", () => {
      const id = String(request.headers["webhook-id"]);
      const ids = idsByPath.get(request.url) ?? new Set();
      if (ids.has(id)) duplicates.set(id, (duplicates.get(id) ?? 0) + 1);
      else {
        idsByPath.set(request.url, ids.add(id));
        received += 1;
      }
      response.writeHead(204).end();
    });
  });
  server.keepAliveTimeout = 0;
  await once(server.listen(port, "127.0.0.1", 4096), "listening");
  const address = /** @type {import("node:net").AddressInfo} */ (
    server.address()
  );
  return {
    port: address.port,
    origin: `http://127.0.0.1:${address.port}`,
    /** Deliveries, each counted once. */
    received: () => received,
    /** Requests beyond the first, by `webhook-id`. */
    duplicates,
    stop() {
      server.close();
      server.closeAllConnections();
    },
  };
}

/**
 * @param {string} binary
 * @param {string} dir An absolute path.
 */
export async function startNode(binary, dir) {
  const settings = [
    "api.listen=127.0.0.1:0",
    "admin.listen=127.0.0.1:0",
    "guard.allow=127.0.0.1/32",
  ].flatMap((setting) => ["--set", setting]);
  const child = spawn(binary, ["serve", "--embedded", dir, ...settings], {
    // No inherited POSTRIDER_* variable may change what is measured.
    env: { PATH: process.env.PATH },
  });
  await once(child, "spawn");
  const closed = once(child, "close");
  const stop = () => (child.kill(), closed);
  process.once("exit", () => child.kill());

  let log = "";
  for (const input of [child.stdout, child.stderr])
    createInterface({ input }).on("line", (line) => {
      log = `${log}${line}\n`.slice(-20_000);
    });
  const findPorts = () => {
    if (child.exitCode !== null || child.signalCode)
      throw new Error(`the node exited:\n${log}`);
    return /"msg":"[^"]*api\D+(\d+)\D+admin\D+(\d+)\D/i.exec(log) ?? undefined;
  };
  // A newer binary may first have to index the seeded tables.
  await waitFor("the node to start", findPorts, 900);
  const [, apiPort, adminPort] = findPorts() ?? [];
  await waitFor(
    "the node to be ready",
    async () => (await fetch(`http://127.0.0.1:${adminPort}/readyz`)).ok,
  );

  const origin = `http://127.0.0.1:${apiPort}`;
  const key = readFileSync(`${dir}/api.key`, "utf8").trim();
  const postmaster = parseInt(
    readFileSync(`${dir}/data/postmaster.pid`, "utf8"),
  );
  const psqlOptions = [
    ...["-XqAt", "-v", "ON_ERROR_STOP=1", "-h", `${dir}/run`, "-p", "5432"],
    ...["-U", "postrider", "-d", "postrider"],
  ];
  return {
    origin,
    key,
    stop,

    /** CPU seconds that the node and PostgreSQL have used. */
    cpu: () => processCpu([Number(child.pid), postmaster]),

    async metrics() {
      return (await fetch(`http://127.0.0.1:${adminPort}/metrics`)).text();
    },

    /**
     * @param {string} method
     * @param {string} path
     * @param {unknown} [body]
     * @returns {Promise<any>}
     */
    async call(method, path, body) {
      const response = await fetch(origin + path, {
        method,
        headers: {
          authorization: `Bearer ${key}`,
          ...(body ? { "content-type": "application/json" } : {}),
        },
        body: body ? JSON.stringify(body) : undefined,
      });
      const text = await response.text();
      if (!response.ok)
        throw new Error(`${method} ${path}: ${response.status} ${text}`);
      return JSON.parse(text);
    },

    /** @param {string[]} options */
    async psql(...options) {
      const { stdout } = await promisify(execFile)("psql", [
        ...psqlOptions,
        ...options,
      ]);
      return stdout.trim();
    },

    /**
     * Holds advisory locks while `work` runs.
     * @template T
     * @param {number[]} keys
     * @param {() => Promise<T>} work
     */
    async holding(keys, work) {
      const psql = spawn("psql", psqlOptions);
      const exited = once(psql, "close");
      const locks = keys.map((key) => `pg_advisory_lock(${key})`);
      psql.stdin.write(`select ${locks.join(", ")};\n`);
      try {
        await Promise.race([once(psql.stdout, "data"), exited]);
        if (psql.exitCode !== null) throw new Error("psql took no locks");
        return await work();
      } finally {
        psql.stdin.end();
        await exited;
      }
    },
  };
}
