// Times page loads in Chromium and records what an open page requests.
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { delimiter, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

/** @type {typeof import("playwright-core")} */
const { chromium } = createRequire(
  new URL("../../dashboard/package.json", import.meta.url),
)("playwright-core");

/**
 * @typedef {import("playwright-core").Browser} Browser
 * @typedef {{ms: number, heading: string, alert: string | undefined}} Usable
 * @typedef {{ms: number, path: string}} RecordedRequest
 * @typedef {Awaited<ReturnType<typeof signIn>>} Tab
 */

export function launchBrowser() {
  const executablePath = (process.env.PATH ?? "")
    .split(delimiter)
    .map((folder) => join(folder, "chromium"))
    .find((file) => existsSync(file));
  if (!executablePath) throw new Error("chromium is not on PATH");
  return chromium.launch({ executablePath, args: ["--disable-gpu"] });
}

/** Runs in each page before its own scripts, and checks once per frame. */
function watchUntilUsable() {
  const { document, requestAnimationFrame } = globalThis;
  const usable = new Promise((resolve, reject) => {
    const check = () => {
      const ms = performance.now();
      const heading = document.querySelector("h1")?.textContent;
      const alert = document.querySelector("[role=alert]")?.textContent;
      if (alert || (heading && !document.querySelector("[aria-busy=true]")))
        resolve({ ms, heading, alert });
      else if (ms > 60_000) reject(new Error("still loading after 60 s"));
      else requestAnimationFrame(check);
    };
    requestAnimationFrame(check);
  });
  Object.assign(globalThis, { usable });
}

/**
 * Opens a tab without an HTTP cache.
 * @param {Browser} browser
 * @param {string} address Of the dashboard or the portal.
 * @param {string} token
 */
export async function signIn(browser, address, token) {
  const page = await browser.newPage({
    viewport: { width: 1440, height: 900 },
  });
  await page.addInitScript(watchUntilUsable);
  const protocol = await page.context().newCDPSession(page);
  await protocol.send("Network.enable");
  await protocol.send("Network.setCacheDisabled", { cacheDisabled: true });

  /** @type {string[]} */
  const errors = [];
  page.on("pageerror", (error) => errors.push(error.message));
  page.on("response", (response) => {
    if (response.status() >= 400)
      errors.push(`${response.status()} from ${response.url()}`);
  });

  /**
   * Loads the whole page anew.
   * @param {string} hash
   * @returns {Promise<Usable>}
   */
  async function load(hash) {
    await page.goto("about:blank");
    await page.goto(`${address}#${hash}`, { waitUntil: "commit" });
    const usable = /** @type {Usable} */ (await page.evaluate("usable"));
    const error = usable.alert ?? errors[0];
    if (error) throw new Error(`${page.url()}: ${error}`);
    if (/not found/i.test(usable.heading))
      throw new Error(`${page.url()}: ${usable.heading}`);
    return usable;
  }

  await load(`token=${token}`);
  return {
    load,
    leave: () => page.goto("about:blank"),

    /**
     * The requests that the loaded page makes in three windows, or in as many
     * more as it takes to make one.
     * @param {number} windowMs
     */
    async record(windowMs) {
      /** @type {RecordedRequest[]} */
      const requests = [];
      const start = performance.now();
      /** @param {import("playwright-core").Request} request */
      const note = (request) => {
        const { pathname, search } = new URL(request.url());
        requests.push({
          ms: performance.now() - start,
          path: pathname + search,
        });
      };
      page.on("request", note);
      let windows = 0;
      for (; windows < 3 || requests.length === 0; windows++) {
        if (requests.length === 0 && windows * windowMs > 90_000)
          throw new Error(`${page.url()} does not refresh itself`);
        await sleep(windowMs);
      }
      page.off("request", note);
      if (errors.length > 0) throw new Error(`${page.url()}: ${errors[0]}`);
      return { requests, windows };
    },
  };
}
