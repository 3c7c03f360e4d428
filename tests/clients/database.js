// A migrated database on the cluster of tests/run, which may be a Citus one.
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";

const cluster = process.env.POSTRIDER_TEST_PG;
const workers = process.env.POSTRIDER_TEST_CITUS_WORKERS?.split(" ") ?? [];

export const hasCluster = Boolean(cluster);

const migratedTemplate = () =>
  execFileSync(
    "/usr/bin/python3",
    ["-Bc", "import harness; print(harness.migrated_template())"],
    {
      cwd: fileURLToPath(new URL("../support", import.meta.url)),
      encoding: "utf8",
    },
  ).trim();

/**
 * Creates the database, and key files in `folder`. Returns its `url`, the
 * `environment` of a node that uses it, and `drop`.
 */
export function migratedDatabase(folder) {
  const name = `test_${randomBytes(8).toString("hex")}`;
  const everywhere = (statement) => {
    for (const server of [...workers, cluster])
      execFileSync("psql", ["-Xq", "-d", server, "-c", statement]);
  };
  const keyFile = (file, encoding) => {
    const key = randomBytes(32).toString(encoding);
    writeFileSync(path.join(folder, file), key, { mode: 0o600 });
    return path.join(folder, file);
  };
  mkdirSync(folder);
  everywhere(`create database ${name} template ${migratedTemplate()}`);
  const url = new URL(cluster);
  url.pathname = `/${name}`;
  return {
    url: url.href,
    environment: {
      POSTRIDER_STORAGE__URL: url.href,
      POSTRIDER_API__KEY_FILE: keyFile("api.key", "hex"),
      POSTRIDER_STORAGE__SECRET_KEY_FILE: keyFile("secret.key", "base64"),
    },
    drop() {
      everywhere(`alter database ${name} allow_connections false`);
      const drop = `drop database if exists ${name} with (force)`;
      try {
        everywhere(drop);
      } catch {
        // Citus's daemon cannot exit while it waits for the drop's lock.
        everywhere(drop);
      }
    },
  };
}
