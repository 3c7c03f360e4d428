#!/usr/bin/env node
// The dashboard benchmark; bench/README.md describes the method.
import { writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { parseArgs } from "node:util";

import { launchBrowser } from "./browser.mjs";
import { measureCost } from "./cost.mjs";
import { startNode, startReceiver } from "./node.mjs";
import { findQuietTenant, timePages } from "./pages.mjs";
import { timeSearches } from "./search.mjs";
import { countRows, readSeed, seed } from "./seed.mjs";

const usage = `Usage: bench/dashboard/run.mjs --dir DIR [OPTIONS]

  --dir DIR        Folder of the database; seeded if empty, otherwise reused
  --binary FILE    default: build/release/app/postrider
  --attempts N     Size of a new database (default: 10000000)
  --pages REGEX    Load only matching pages, such as 'portal#/events'
  --loads N        Loads of each page (default: 5)
  --seconds N      Length of a measurement window (default: 10)
  --pairs N        Pairs of windows with and without an open page (default: 6)
  --report FILE    Also write the results as JSON

Exits with 8 if a target is missed.`;

const usableMs = 1000;
const searchMs = 3000;
const cpuPercent = 3;

function readOptions() {
  const text = /** @type {const} */ ({ type: "string" });
  const { values } = parseArgs({
    options: {
      help: { type: "boolean", short: "h" },
      dir: text,
      binary: text,
      attempts: text,
      pages: text,
      loads: text,
      seconds: text,
      pairs: text,
      report: text,
    },
  });
  if (values.help || !values.dir) {
    console.log(usage);
    process.exit(values.help ? 0 : 2);
  }
  /**
   * @param {"attempts" | "loads" | "seconds" | "pairs"} name
   * @param {number} fallback
   */
  const whole = (name, fallback, least = 1, most = 100) => {
    const value = Number(values[name] ?? fallback);
    if (Number.isInteger(value) && value >= least && value <= most)
      return value;
    throw new Error(`--${name} must be an integer from ${least} to ${most}`);
  };
  const dir = resolve(values.dir);
  const seeded = readSeed(dir);
  const attempts = whole("attempts", seeded?.attempts ?? 1e7, 40_000, 1e8);
  if (seeded && seeded.attempts !== attempts)
    throw new Error(`${dir} was seeded with --attempts ${seeded.attempts}`);
  return {
    dir,
    attempts,
    port: seeded?.port ?? 0,
    binary: values.binary ?? "build/release/app/postrider",
    pages: new RegExp(values.pages ?? ""),
    loads: whole("loads", 5),
    seconds: whole("seconds", 10),
    pairs: whole("pairs", 6),
    report: values.report,
  };
}

/** @param {Record<string, number>} figures */
function print(figures) {
  const { format } = new Intl.NumberFormat("en", { maximumFractionDigits: 4 });
  for (const [name, value] of Object.entries(figures))
    console.log(name.padEnd(22), format(value).padStart(12));
  console.log();
}

/** @param {ReturnType<typeof readOptions>} options */
async function measure(options) {
  // First, so that no node runs unless this process owns the endpoints' port.
  const receiver = await startReceiver(options.port);
  let node, browser;
  try {
    node = await startNode(options.binary, options.dir);
    console.log(options.port ? "Adding recent history" : "Seeding");
    const { attempts } = options;
    await seed(node, options.dir, { attempts, port: receiver.port });
    const database = await countRows(node);
    print(database);
    await node.psql("-c", "checkpoint");

    browser = await launchBrowser();
    const cost = await measureCost(node, receiver, browser, options);
    print(cost);
    const pages = await timePages(node, browser, options);
    console.table(pages);
    const searches = await timeSearches(node, await findQuietTenant(node));
    console.table(searches);
    return { database, cost, pages, searches };
  } finally {
    await browser?.close();
    await node?.stop();
    receiver.stop();
  }
}

try {
  const options = readOptions();
  const results = await measure(options);
  const missed = results.pages
    .filter(({ worst_ms }) => worst_ms > usableMs)
    .map(({ page }) => `${page} took over ${usableMs} ms`);
  if (results.cost.cpu_percent >= cpuPercent)
    missed.push(`an open page costs ${cpuPercent} % or more`);
  if (results.cost.scan_cpu_percent >= cpuPercent)
    missed.push(`looking for problems costs ${cpuPercent} % or more`);
  for (const { search, ms_per_100000 } of results.searches)
    if (ms_per_100000 > searchMs)
      missed.push(`searching by ${search} took over ${searchMs} ms`);
  if (options.report)
    writeFileSync(options.report, JSON.stringify({ ...results, missed }));
  for (const target of missed) console.log(`Missed: ${target}`);
  process.exitCode = missed.length > 0 ? 8 : 0;
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
