// A distributed database on the cluster of `tests/run --citus`.
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";

const workers = process.env.POSTRIDER_TEST_CITUS_WORKERS?.split(" ") ?? [];

export const onCitus = workers.length > 0;

/**
 * Creates the database, and key files in `folder`. Returns its `url`, the
 * `environment` of a node that uses it, and `drop`.
 */
export function citusDatabase(folder) {
  const coordinator = process.env.POSTRIDER_TEST_PG;
  const name = `test_${randomBytes(8).toString("hex")}`;
  const everywhere = (statement) => {
    for (const server of [...workers, coordinator])
      execFileSync("psql", ["-Xq", "-d", server, "-c", statement]);
  };
  const keyFile = (file, encoding) => {
    const key = randomBytes(32).toString(encoding);
    writeFileSync(path.join(folder, file), key, { mode: 0o600 });
    return path.join(folder, file);
  };
  mkdirSync(folder);
  everywhere(`create database ${name} template distributed`);
  const url = `${coordinator}&dbname=${name}`;
  return {
    url,
    environment: {
      POSTRIDER_STORAGE__URL: url,
      POSTRIDER_API__KEY_FILE: keyFile("api.key", "hex"),
      POSTRIDER_STORAGE__SECRET_KEY_FILE: keyFile("secret.key", "base64"),
    },
    drop() {
      everywhere(`alter database ${name} allow_connections false`);
      everywhere(`drop database ${name} with (force)`);
    },
  };
}
