import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

const dashboard = fileURLToPath(new URL("../../dashboard", import.meta.url));

test("dashboard/dist is what its sources build", (t) => {
  const fresh = mkdtempSync(path.join(tmpdir(), "postrider-dist-"));
  t.after(() => rmSync(fresh, { recursive: true }));
  execFileSync(process.execPath, [path.join(dashboard, "build.js"), fresh]);

  const committed = path.join(dashboard, "dist");
  assert.deepEqual(readdirSync(committed), readdirSync(fresh));
  for (const name of readdirSync(fresh)) {
    const read = (folder) => readFileSync(path.join(folder, name));
    assert.ok(
      read(committed).equals(read(fresh)),
      `dashboard/dist/${name} is stale; run npm --prefix dashboard run build`,
    );
  }
});
