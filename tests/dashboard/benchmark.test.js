// The benchmark works at a tiny size. Its times are not checked.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

const script = fileURLToPath(
  new URL("../../bench/dashboard/run.mjs", import.meta.url),
);
const targetMissed = 8;

function temporaryFolder(t) {
  const dir = fs.mkdtempSync(path.join(tmpdir(), "postrider-bench-"));
  t.after(() => fs.rmSync(dir, { recursive: true }));
  return dir;
}

const run = (dir, ...options) =>
  spawnSync(
    process.execPath,
    [
      script,
      "--dir",
      dir,
      "--binary",
      process.env.POSTRIDER_BINARY,
      ...options,
    ],
    { encoding: "utf8" },
  );

test("seeds a database, delivers and loads pages", (t) => {
  const dir = temporaryFolder(t);
  const report = path.join(dir, "report.json");
  const size = "--attempts=40000 --loads=1 --pairs=1 --seconds=1".split(" ");
  const only = "--pages=dead-letters|audit-log";
  const { status, stderr } = run(dir, ...size, only, "--report", report);
  assert.ok(status === 0 || status === targetMissed, stderr);

  const { database, cost, pages } = JSON.parse(fs.readFileSync(report, "utf8"));
  assert.ok(database.attempts >= 40_000);
  assert.ok(database.endpoints >= 400);
  assert.ok(database.dead_letters > 0 && database.held_deliveries > 0);
  assert.ok(cost.requests_per_second > 0 && cost.cores_delivering > 0);
  assert.deepEqual(
    pages.map(({ page }) => page),
    ["/ui/#/dead-letters", "/ui/#/audit-log", "/ui/portal#/dead-letters"],
  );
});

test("leaves a folder with other files alone", (t) => {
  const dir = temporaryFolder(t);
  fs.writeFileSync(path.join(dir, "notes"), "");
  const { status, stderr } = run(dir);
  assert.equal(status, 1);
  assert.match(stderr, /neither empty nor completely seeded/);
  assert.deepEqual(fs.readdirSync(dir), ["notes"]);
});
