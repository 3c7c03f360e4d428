// The time until each page of the dashboard and the portal is usable.
import { signIn } from "./browser.mjs";
import { median } from "./median.mjs";

/** @typedef {import("./node.mjs").Node} Node */

/**
 * The pages of both applications, about a dead letter of the largest tenant.
 * @param {Node} node
 */
async function sharedPages(node) {
  const { data } = await node.call(
    "GET",
    "/v1/dead-letters?tenant=large&limit=1",
  );
  const { id, event, endpoint } = data[0];
  const key = await node.psql(
    "-c",
    "select min(key) from postrider.event_key where tenant = 'large'",
  );
  return [
    "/",
    `/search?q=${key}`,
    "/search?q=no-such-id",
    "/events",
    `/events/${event}`,
    "/deliveries",
    "/deliveries?state=failed",
    `/deliveries/${id}`,
    "/endpoints",
    "/endpoints?health=suspended",
    "/endpoints?q=no-such-host",
    `/endpoints/${endpoint}`,
    "/endpoints/new",
    "/dead-letters",
    "/operations",
    "/event-types",
  ];
}

const operatorPages = ["/nodes", "/sources", "/tenants", "/keys", "/audit-log"];

/**
 * @param {Node} node
 * @param {import("./browser.mjs").Browser} browser
 * @param {number} loads Of each page.
 */
export async function timePages(node, browser, loads) {
  const shared = await sharedPages(node);
  const { token } = await node.call("POST", "/v1/tenants/large/portal", {});
  const results = [];
  for (const [path, bearer, hashes] of [
    ["/ui/", node.key, [...shared, ...operatorPages]],
    ["/ui/portal", token, shared],
  ]) {
    const tab = await signIn(browser, node.origin + path, bearer);
    for (const hash of hashes) {
      const times = [];
      while (times.length < loads) times.push((await tab.load(hash)).ms);
      results.push({
        page: `${path}#${hash}`,
        median_ms: Math.round(median(times)),
        worst_ms: Math.round(Math.max(...times)),
      });
    }
    await tab.leave();
  }
  return results;
}
