// Sends missed events, and follows them until it is known whether they arrived.
import { api, ApiError, now, token } from "../api/client";
import type { Delivery, Endpoint, List, Operation } from "../api/types";
import { path, withQuery } from "../lib/router";
import { Signal } from "../lib/signal";
import type { MissedRow } from "../pages/missed/model";
import { missedRowsPath } from "./condition";

export interface Sending {
  /** How many events go to each endpoint, by id. */
  counts: Map<string, number>;
  startedAt: string;
  /** The endpoints that have accepted them all. */
  delivered: Set<string>;
}

export type Outcome =
  | { stage: "sending"; sent: number }
  | { stage: "failed"; missed: number }
  // `outdated`: they were delivered, but others have been missed since.
  | { stage: "waiting" | "delivered" | "outdated" };

/** The latest one that the customer started. */
export const sending = new Signal<Sending | null>(null);
token.subscribe(() => (sending.value = null));

/** Whether events would wait until the endpoint is enabled. */
export const isStopped = ({ health }: Endpoint): boolean =>
  health.state === "disabled" || (health.state !== "healthy" && !health.paused);

/**
 * Sends what the endpoints missed or wait for. The customer has just said that
 * their server works, so `restart` endpoints do not wait for a probe.
 */
export async function sendMissed(
  endpoints: Endpoint[],
  restart: Endpoint[],
  countOf: (endpoint: Endpoint) => number,
): Promise<void> {
  const startedAt = new Date(now()).toISOString();
  for (const { id } of restart)
    await api("POST", path`/v1/endpoints/${id}/enable`);
  const [first, ...others] = endpoints.map(({ id }) => id);
  if (!first) throw new ApiError("There is nothing left to send.", 409);
  if (others.length) {
    const body = { endpoint_ids: [first, ...others] };
    await api("POST", "/v1/missed/recover", { body });
  } else await api("POST", path`/v1/endpoints/${first}/recover`, { body: {} });
  const counts = new Map(endpoints.map((one) => [one.id, countOf(one)]));
  sending.value = { counts, startedAt, delivered: new Set() };
}

async function outcomeAt(
  endpoint: string,
  until: string,
  stored: MissedRow | undefined,
  signal: AbortSignal,
): Promise<Outcome> {
  const get = <T>(target: string) => api<T>("GET", target, { signal });
  const has = async (state: Delivery["state"]) => {
    const query = { endpoint, state, until, limit: 1 };
    const list = await get<List<Delivery>>(withQuery("/v1/deliveries", query));
    return list.data.length > 0;
  };
  const countMissed = () =>
    get<{ count: number; operation?: string; retry_after_until?: string }>(
      path`/v1/endpoints/${endpoint}/missed?examine=1000`,
    );
  if (stored?.recovery_queued) return { stage: "sending", sent: 0 };
  const { count, operation, retry_after_until: pause } = await countMissed();
  if (operation) {
    const { done } = await get<Operation>(path`/v1/operations/${operation}`);
    return { stage: "sending", sent: done };
  }
  if (count > 0) return { stage: "failed", missed: count };
  if (pause || (await has("held"))) return { stage: "waiting" };
  // One may have failed between the requests, and the stored count lags.
  const unsettled =
    stored || (await has("queued")) || (await countMissed()).count > 0;
  return unsettled
    ? { stage: "sending", sent: Infinity }
    : { stage: "delivered" };
}

/** Stops at the first endpoint that is still being sent to. */
export async function loadOutcome(
  { counts, startedAt, delivered }: Sending,
  signal: AbortSignal,
): Promise<Outcome> {
  const { data } = await api<List<MissedRow>>("GET", missedRowsPath, {
    signal,
  });
  if (
    data.some(({ id }) => delivered.has(id)) &&
    delivered.size === counts.size
  )
    return { stage: "outdated" };
  let [sent, missed, waiting] = [0, 0, false];
  for (const [id, count] of counts) {
    const stored = data.find((row) => row.id === id);
    if (!delivered.has(id)) {
      const one = await outcomeAt(id, startedAt, stored, signal);
      if (one.stage === "sending")
        return { stage: "sending", sent: sent + Math.min(one.sent, count) };
      if (one.stage === "failed") missed += one.missed;
      else if (one.stage === "waiting") waiting = true;
      else delivered.add(id);
    }
    sent += count;
  }
  if (missed) return { stage: "failed", missed };
  return { stage: waiting ? "waiting" : "delivered" };
}
