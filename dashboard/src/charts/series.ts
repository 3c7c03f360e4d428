import { api, now } from "../api/client";
import { type Resource, useLoader } from "../api/resource";
import { type Query, useLocation, withQuery } from "../lib/router";

type Values = (number | null)[];

interface Response<Name extends string> {
  since: string;
  step_seconds: number;
  series: Record<Name, Values>;
}

export interface Metrics {
  /** The start of each step, in seconds since 1970. */
  times: number[];
  /** The seconds that have passed of each step. */
  spans: number[];
  /** `failed` excludes `expired`, for which no request was made. */
  counts: Record<"succeeded" | "retried" | "failed" | "expired", Values>;
  durations: Record<"p50" | "p95" | "p99", Values>;
  /** Only for the whole installation. */
  backlogAge?: Values;
}

const ranges = {
  "15m": { minutes: 15, step: "10s", refreshMs: 5000 },
  "1h": { minutes: 60, step: "30s", refreshMs: 10_000 },
  "24h": { minutes: 1440, step: "15m", refreshMs: 30_000 },
  "7d": { minutes: 10_080, step: "1h", refreshMs: 60_000 },
};
export type Range = keyof typeof ranges;

/** One tenant's or endpoint's counts have steps of at least five minutes. */
export const rangesFor = (whole: boolean): Range[] =>
  whole ? ["15m", "1h", "24h", "7d"] : ["1h", "24h", "7d"];

/** The range in the URL, or the shortest one. */
export function useRange(whole: boolean): Range {
  const { range } = useLocation().query;
  return (
    rangesFor(whole).find((one) => one === range) ?? (whole ? "15m" : "1h")
  );
}

async function loadMetrics(
  range: Range,
  of: Query | null,
  signal: AbortSignal,
) {
  const until = now();
  const since = new Date(until - ranges[range].minutes * 60_000).toISOString();
  const step = of && range === "1h" ? "5m" : ranges[range].step;
  const get = <Name extends string>(metric: string) =>
    api<Response<Name>>(
      "GET",
      withQuery("/v1/series", { ...of, metric, since, step }),
      { signal },
    );
  const [counts, durations, backlog] = await Promise.all([
    get<keyof Metrics["counts"]>("deliveries"),
    get<keyof Metrics["durations"]>("duration_ms"),
    of ? null : get<"max_seconds">("backlog_age"),
  ]);
  const stepSeconds = counts.step_seconds;
  const start = Date.parse(counts.since) / 1000;
  // Nodes report every few seconds, so a short step that has not ended would
  // look like a drop in traffic.
  const steps = counts.series.succeeded.length - (stepSeconds < 60 ? 1 : 0);
  const times = Array.from(
    { length: steps },
    (_, i) => start + i * stepSeconds,
  );
  const fit = (values: Values) => times.map((_, i) => values[i] ?? null);
  const { succeeded, retried, failed } = counts.series;
  // An older node does not tell them apart.
  const { expired = [] } = counts.series as Partial<Metrics["counts"]>;
  const { p50, p95, p99 } = durations.series;
  return {
    times,
    spans: times.map((t) =>
      Math.min(stepSeconds, Math.max(10, until / 1000 - t)),
    ),
    counts: {
      succeeded: fit(succeeded),
      retried: fit(retried),
      failed: fit(failed.map((count, i) => (count ?? 0) - (expired[i] ?? 0))),
      expired: fit(expired),
    },
    durations: { p50: fit(p50), p95: fit(p95), p99: fit(p99) },
    backlogAge: backlog ? fit(backlog.series.max_seconds) : undefined,
  };
}

/** The metrics of a tenant or an endpoint, or for null of all nodes. */
export const useMetrics = (range: Range, of: Query | null): Resource<Metrics> =>
  useLoader(
    withQuery(range, of ?? {}),
    (signal) => loadMetrics(range, of, signal),
    ranges[range].refreshMs,
  );

export const sum = (values: Values): number =>
  values.reduce<number>((total, value) => total + (value ?? 0), 0);
