// How the portal reads an endpoint's condition.
import type { Condition } from "../api/types";
import type { Tone } from "../components/States";
import { type Amount, type MissedRow, retryingOf } from "../pages/missed/model";

/** A condition does not say how many of its missed events are retried. */
export type Counts = Pick<MissedRow, "condition" | "retrying">;

/** The rows that have `retrying`, for the endpoints that missed the most. */
export const missedRowsPath = "/v1/missed?kind=endpoint&limit=250";

/** The server stops counting pending deliveries here. */
const mostCounted = 10_000;

export const isOurFault = (condition?: Condition): boolean =>
  condition?.fault === "platform";

export const hasTrouble = ({ state, missed }: Condition): boolean =>
  state !== "ok" || Boolean(missed);

export function toneOf(condition: Condition): Tone {
  if (isOurFault(condition)) return "info";
  const stuck = ["failing", "blocked", "disabled"].includes(condition.state);
  return stuck ? "bad" : "warn";
}

/** The pending events, without those that are already counted as missed. */
export function otherWaiting(row: Counts): Amount {
  const { waiting = 0, more = false } = row.condition;
  return {
    events: Math.max(waiting - retryingOf(row), 0),
    more: more && waiting >= mostCounted,
  };
}
