// What an open overview page and the scan for problems cost.
import { setTimeout as sleep } from "node:timers/promises";

import { signIn } from "./browser.mjs";
import { underLoad } from "./load.mjs";
import { median } from "./median.mjs";

/**
 * @typedef {import("./node.mjs").Node} Node
 * @typedef {import("./browser.mjs").RecordedRequest} RecordedRequest
 */

/**
 * @param {Node} node
 * @param {RecordedRequest[]} requests
 * @param {number} window Which part of the recording to replay.
 * @param {number} windowMs
 */
function replay(node, requests, window, windowMs) {
  return Promise.all([
    sleep(windowMs),
    ...requests
      .filter(({ ms }) => Math.floor(ms / windowMs) === window)
      .map(async ({ ms, path }) => {
        await sleep(ms % windowMs);
        await node.call("GET", path);
      }),
  ]);
}

// While these are held, no node looks for problems, updates incidents or counts
// missed events.
const scanLocks = [7305452116, 7305452117, 7305452118];

/**
 * @param {Node} node
 * @param {import("./node.mjs").Receiver} receiver
 * @param {import("./browser.mjs").Browser} browser
 * @param {{seconds: number, pairs: number}} options
 */
export async function measureCost(node, receiver, browser, { seconds, pairs }) {
  const windowMs = seconds * 1000;

  /**
   * @template T
   * @param {() => Promise<T>} work
   */
  async function measure(work) {
    const [cpu, received] = [node.cpu(), receiver.received()];
    const start = performance.now();
    const result = await work();
    const elapsed = (performance.now() - start) / 1000;
    return {
      result,
      elapsed,
      rate: (receiver.received() - received) / elapsed,
      cores: (node.cpu() - cpu) / elapsed,
    };
  }
  const undisturbed = () => measure(() => sleep(windowMs));

  const tab = await signIn(browser, `${node.origin}/ui/`, node.key);
  await sleep(windowMs / 2); // Keeps refreshes away from the windows' edges.
  const { requests, windows } = await tab.record(windowMs);
  await tab.leave();
  const recordedSeconds = windows * seconds;

  // At the page's own pace, its CPU is lost in that of an idle node's periodic
  // work. So its requests are repeated without pauses.
  const idle = await undisturbed();
  const repeated = await measure(async () => {
    const end = performance.now() + windowMs;
    let repeats = 0;
    for (; performance.now() < end; repeats++)
      for (const { path } of requests) await node.call("GET", path);
    return repeats;
  });
  const pageCores =
    ((repeated.cores - idle.cores) * repeated.elapsed) /
    (repeated.result * recordedSeconds);

  // The scans share their connections with other jobs, so their CPU is what an
  // idle node saves without them. They would make up for a pause, so it is last.
  const longWindow = () => measure(() => sleep(pairs * windowMs));
  const scanCores =
    (await longWindow()).cores -
    (await node.holding(scanLocks, longWindow)).cores;

  const rounds = await underLoad(node, receiver, async () => {
    await undisturbed(); // Warm-up.
    const done = [];
    for (let pair = 0; pair < pairs; pair++) {
      // The order alternates, so that a drift in speed cancels out.
      const first = pair % 2 === 0 ? await undisturbed() : undefined;
      const withPage = await measure(() =>
        replay(node, requests, pair % windows, windowMs),
      );
      done.push({ withPage, without: first ?? (await undisturbed()) });
    }
    return done;
  });

  const deliveringCores = median(rounds.map(({ without }) => without.cores));
  const ratios = rounds.map((pair) => pair.withPage.rate / pair.without.rate);
  return {
    requests_per_second: requests.length / recordedSeconds,
    cores_idle: idle.cores,
    cores_for_page: pageCores,
    cores_delivering: deliveringCores,
    cpu_percent: (100 * pageCores) / deliveringCores,
    scan_cpu_percent: (100 * scanCores) / deliveringCores,
    rate_without_page: median(rounds.map(({ without }) => without.rate)),
    rate_with_page: median(rounds.map(({ withPage }) => withPage.rate)),
    rate_ratio: median(ratios),
    rate_ratio_lowest: Math.min(...ratios),
    rate_ratio_highest: Math.max(...ratios),
  };
}
