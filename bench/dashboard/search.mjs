// The time that a payload search takes for 100,000 events.
const wantedEvents = 100_000;

/**
 * Follows a search that matches nothing, until it has covered enough events or
 * all that the tenant's endpoints got.
 * @param {import("./node.mjs").Node} node
 * @param {object} conditions
 */
async function timeSearch(node, conditions) {
  const start = performance.now();
  let searched = 0;
  let cursor;
  let stage;
  do {
    const page = await node.call("POST", "/v1/events/search", {
      ...conditions,
      cursor,
    });
    searched += page.progress.searched;
    [cursor, stage] = [page.next_cursor, page.progress.stage];
  } while (cursor && stage !== "unrouted" && searched < wantedEvents);
  const ms = Math.round(performance.now() - start);
  return { searched, ms, ms_per_100000: perWanted(ms, searched) };
}

/**
 * @param {number} ms
 * @param {number} searched
 */
const perWanted = (ms, searched) =>
  Math.round((ms * wantedEvents) / Math.max(searched, wantedEvents));

/**
 * @param {import("./node.mjs").Node} node
 * @param {string} quietTenant
 */
export async function timeSearches(node, quietTenant) {
  const results = [];
  for (const tenant of ["large", quietTenant])
    for (const [by, value] of Object.entries({
      text: "no such text",
      filter: { payload: { id: [-1] } },
      correlation_id: "none",
    }))
      results.push({
        search: `${by} in ${tenant}`,
        ...(await timeSearch(node, { tenant, [by]: value })),
      });
  return results;
}
