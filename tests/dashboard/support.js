// One node, receiver and browser for the tests of a file:
//
//   await dashboardSuite(async ({ node, receiver, test }) => {
//     await test("lists endpoints", async ({ page, open, clicks }) => {
//       await open("/endpoints");
//       await expectAccessible(page, "endpoints");
//     });
//   });
import assert from "node:assert/strict";
import { test as nodeTest } from "node:test";
import { startNode } from "../clients/node.js";
import { launchBrowser, newPage } from "./browser.js";
import { startReceiver } from "./receiver.js";

export { until } from "../clients/node.js";
export { expectAccessible } from "./browser.js";

/**
 * `settings` are the node's environment variables, or a function from the
 * receiver to them. Pages may load from the node and the receiver only.
 *
 * Each test gets a new page and fails on any of its problems; see `newPage`.
 * `open(route, key)` signs in and then goes to a route such as "/events".
 */
export async function dashboardSuite(body, settings = {}) {
  const cleanups = [];
  try {
    const receiver = await startReceiver();
    cleanups.unshift(receiver.stop);
    const node = await startNode(
      typeof settings === "function" ? settings(receiver) : settings,
    );
    cleanups.unshift(node.stop);
    const browser = await launchBrowser();
    cleanups.unshift(() => browser.close());

    const test = (name, run) =>
      nodeTest(name, async () => {
        const origins = [node.api, receiver.origin];
        const { page, problems, clicks } = await newPage(browser, origins);
        const open = async (route = "", key = node.key) => {
          await page.goto(`${node.api}/ui/#token=${encodeURIComponent(key)}`);
          await page.waitForURL((url) => !url.hash.includes("token="));
          if (route) await page.goto(`${node.api}/ui/#${route}`);
        };
        try {
          await run({ page, open, clicks, problems });
        } catch (error) {
          const text = await page.innerText("body").catch(() => "");
          console.error(`${page.url()} showed:\n${text.slice(0, 4000)}`);
          throw error;
        } finally {
          await page.context().close();
          assert.deepEqual(problems, []);
        }
      });
    await body({ node, receiver, browser, test });
  } finally {
    for (const cleanup of cleanups) await cleanup();
  }
}
