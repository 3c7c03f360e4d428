// Checks that the node has recorded a cause for every duplicate.

/** Errors after which the receiver may have the request all the same. */
const unanswered = ["timeout_response", "write_timeout", "connection_reset"];

/** Requests that left no attempt: their outcome was lost, or they were aborted. */
const unrecorded =
  /^postrider_(?:possible_duplicates_total\{.*\}|deferrals_total\{reason="stopping"\}) (\S+)$/gm;

/**
 * An unanswered attempt explains one duplicate of its delivery. The metrics do
 * not name a delivery, so they explain as many of the rest as they count.
 * @param {Pick<import("./node.mjs").Node, "call" | "metrics">} node
 * @param {Map<string, number>} duplicates By delivery id.
 */
export async function checkDuplicates(node, duplicates) {
  /** @type {string[]} */
  const withoutAttempt = [];
  for (const [id, count] of duplicates) {
    /** @type {{data: {error?: string}[]}} */
    const { data } = await node.call("GET", `/v1/deliveries/${id}/attempts`);
    const causes = data.filter(({ error = "" }) => unanswered.includes(error));
    for (let n = causes.length; n < count; n++) withoutAttempt.push(id);
  }
  let unexplained = withoutAttempt.length;
  for (const [, count] of (await node.metrics()).matchAll(unrecorded))
    unexplained -= Number(count);
  if (unexplained > 0)
    throw new Error(
      `${unexplained} duplicates have no recorded cause; see ` +
        withoutAttempt.slice(0, 20).join(", "),
    );
}
