// A node with a database of its own, for the tests in JavaScript.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm, chmod } from "node:fs/promises";
import net from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { hasCluster, migratedDatabase } from "./database.js";

/** Polls until `check` answers something true, and returns that. */
export async function until(what, check) {
  const began = Date.now();
  for (;;) {
    const found = await check();
    if (found) return found;
    const waited = Date.now() - began;
    if (waited > 60_000) throw new Error(`waited in vain for ${what}`);
    const pause = Math.min(Math.max(waited / 8, 20), 250);
    await new Promise((done) => setTimeout(done, pause));
  }
}

/**
 * Reserves a port until this process ends. While an accepted connection uses
 * it, a server can listen on it, but the kernel assigns it to no other socket.
 */
export async function freePort() {
  const probe = net.createServer().listen(0, "127.0.0.1");
  await once(probe, "listening");
  const { port } = probe.address();
  net.connect(port, "127.0.0.1").unref();
  const [accepted] = await once(probe, "connection");
  accepted.unref();
  probe.close();
  return port;
}

/**
 * Starts a node with the tenant acme, on the cluster of tests/run if there is
 * one, and otherwise with an embedded database. Answers `api`,
 * `key`, `database` (a URL), `call` and `stop`. `settings` are additional
 * environment variables.
 */
export async function startNode(settings = {}) {
  const folder = await mkdtemp(path.join(tmpdir(), "postrider-clients-"));
  await chmod(folder, 0o755);
  const data = path.join(folder, "node");
  const [port, admin] = [await freePort(), await freePort()];
  const api = `http://127.0.0.1:${port}`;
  const copy = hasCluster ? migratedDatabase(data) : null;
  const child = spawn(
    process.env.POSTRIDER_BINARY,
    copy ? ["serve"] : ["serve", "--embedded", data],
    {
      env: {
        ...process.env,
        POSTRIDER_API__LISTEN: `127.0.0.1:${port}`,
        POSTRIDER_ADMIN__LISTEN: `127.0.0.1:${admin}`,
        POSTRIDER_GUARD__ALLOW: "127.0.0.0/8",
        ...copy?.environment,
        ...settings,
      },
      stdio: "inherit",
    },
  );
  const stop = async () => {
    if (child.exitCode === null && child.signalCode === null) {
      child.kill("SIGTERM");
      await once(child, "exit");
    }
    copy?.drop();
    await rm(folder, { recursive: true, force: true });
  };
  try {
    await until("readiness", () => {
      assert.equal(child.exitCode, null, "the node has ended");
      return fetch(`http://127.0.0.1:${admin}/readyz`).then(
        (answer) => answer.ok,
        () => false,
      );
    });
  } catch (fault) {
    await stop();
    throw fault;
  }
  const key = (await readFile(path.join(data, "api.key"), "utf8")).trim();
  const call = async (method, target, body) => {
    const response = await fetch(`${api}${target}`, {
      method,
      headers: {
        authorization: `Bearer ${key}`,
        "content-type": "application/json",
      },
      body: typeof body === "string" ? body : JSON.stringify(body),
    });
    const text = await response.text();
    assert.ok(response.ok, `${method} ${target}: ${response.status} ${text}`);
    return text ? JSON.parse(text) : null;
  };
  await call("PUT", "/v1/tenants/acme", { name: "Acme" });
  const database =
    copy?.url ?? `postgresql://postrider@/postrider?host=${data}/run`;
  return { api, key, database, call, stop };
}
