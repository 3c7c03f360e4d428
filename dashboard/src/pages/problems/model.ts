import { api, now } from "../../api/client";
import { type Resource, useLoader, useResource } from "../../api/resource";
import {
  type Condition,
  type List,
  type ProblemState,
  problemStates,
} from "../../api/types";
import { useSeconds } from "../../components/Time";
import { type Query, withQuery } from "../../lib/router";

export interface Problem {
  kind: "endpoint" | "source";
  id: string;
  tenant?: string | null;
  url?: string | null;
  description?: string | null;
  condition: Condition;
}

/** The response of GET /v1/problems. */
export interface Problems extends List<Problem> {
  totals: Record<ProblemState | "affected", number>;
  checked_at: string | null;
}

export const problemRefreshMs = 3000;
const maxAgeMs = 30_000;
const shownPerState = 3;

export const countOf = ({ totals }: Problems): number =>
  problemStates.reduce((sum, state) => sum + totals[state], 0);

/** Only for the totals and the time of the last check. */
export const useTotals = (query: Query | null): Resource<Problems> =>
  useResource(
    query && withQuery("/v1/problems", { ...query, limit: 1 }),
    problemRefreshMs,
  );

/** Whether the absence of a problem can be trusted. */
export function useIsCurrent({ data, error }: Resource<Problems>): boolean {
  useSeconds();
  return !error && now() - Date.parse(data?.checked_at ?? "") <= maxAgeMs;
}

async function loadWorst(tenant: string | undefined, signal: AbortSignal) {
  const get = (query: Query) =>
    api<Problems>("GET", withQuery("/v1/problems", { tenant, ...query }), {
      signal,
    });
  const first = await get({ limit: 25 });
  const all = first.has_more
    ? await Promise.all([
        get({ kind: "source", limit: 25 }),
        ...problemStates
          .filter((state) => first.totals[state] > 0)
          .map((state) =>
            get({ kind: "endpoint", state, limit: shownPerState }),
          ),
      ])
    : [first];
  const rows = all.flatMap(({ data }) => data);
  const groups = problemStates.flatMap((state) =>
    ["source", "endpoint"].map((kind) =>
      rows
        .filter((one) => one.kind === kind && one.condition.state === state)
        .slice(0, shownPerState),
    ),
  );
  // One can change its state between two requests.
  const unique = new Map(groups.flat().map((one) => [keyOf(one), one]));
  return { ...first, data: [...unique.values()] };
}

export const keyOf = ({ kind, id }: Problem): string => `${kind} ${id}`;

/** The worst few of each state and kind, so that none hides another. */
export const useWorstProblems = (tenant?: string): Resource<Problems> =>
  useLoader(
    withQuery("worst", { tenant }),
    (signal) => loadWorst(tenant, signal),
    5000,
  );
