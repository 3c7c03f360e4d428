import type { VNode } from "preact";
import { Segments } from "../components/Buttons";
import {
  formatCompact,
  formatCount,
  formatMillis,
  formatPercent,
  formatSeconds,
  plural,
} from "../lib/format";
import { setQuery } from "../lib/router";
import { Chart } from "./Chart";
import { type Metrics, rangesFor, sum, useRange } from "./series";

interface Props {
  metrics: Metrics;
}

export function RangePicker({ whole }: { whole: boolean }): VNode {
  return (
    <Segments
      label="Time range"
      options={rangesFor(whole)}
      value={useRange(whole)}
      onChange={(range) => setQuery({ range })}
    />
  );
}

export function ThroughputChart({ metrics }: Props): VNode {
  const { times, spans, counts } = metrics;
  const rates = (values: (number | null)[], seconds: number) =>
    values.map((value, i) => ((value ?? 0) * seconds) / (spans[i] ?? 1));
  const peak = Math.max(...Object.values(counts).flatMap((v) => rates(v, 1)));
  const [seconds, unit] =
    peak >= 1 ? [1, "s"] : peak >= 1 / 60 ? [60, "min"] : [3600, "h"];
  const outcomes = (["failed", "expired"] as const)
    .filter((name) => sum(counts[name]) > 0)
    .map((name) => `${formatCount(sum(counts[name]))} ${name}`);
  return (
    <Chart
      title="Throughput"
      headline={formatCount(sum(counts.succeeded))}
      caption={["delivered", ...outcomes].join(", ")}
      times={times}
      softMax={1}
      format={(value) => `${formatCompact(value)}/${unit}`}
      lines={[
        {
          label: "Delivered",
          color: "--accent",
          values: rates(counts.succeeded, seconds),
        },
        {
          label: "Retried",
          color: "--warn",
          values: rates(counts.retried, seconds),
        },
        {
          label: "Failed",
          color: "--bad",
          values: rates(counts.failed, seconds),
        },
        {
          label: "Expired",
          color: "--muted",
          values: rates(counts.expired, seconds),
        },
      ]}
    />
  );
}

export function SuccessChart({ metrics }: Props): VNode {
  const { succeeded, retried, failed } = metrics.counts;
  const attempts = succeeded.map((value, i) =>
    sum([value, retried[i] ?? 0, failed[i] ?? 0]),
  );
  const total = sum(attempts);
  const values = attempts.map((all, i) =>
    all ? (succeeded[i] ?? 0) / all : null,
  );
  return (
    <Chart
      title="Success rate"
      headline={total ? formatPercent(sum(succeeded) / total) : "–"}
      caption={total ? `of ${plural(total, "attempt")}` : "no attempts"}
      times={metrics.times}
      softMax={1}
      format={formatPercent}
      lines={[{ label: "Successful attempts", color: "--good", values }]}
    />
  );
}

export function LatencyChart({ metrics }: Props): VNode {
  const { p50, p95, p99 } = metrics.durations;
  const latest = p95.findLast((value) => value !== null);
  return (
    <Chart
      title="Latency"
      headline={latest === undefined ? "–" : formatMillis(latest)}
      caption={
        latest === undefined ? "no attempts" : "latest p95 response time"
      }
      times={metrics.times}
      softMax={5}
      format={formatMillis}
      lines={[
        { label: "p50", color: "--accent", values: p50 },
        { label: "p95", color: "--good", values: p95 },
        { label: "p99", color: "--warn", values: p99 },
      ]}
    />
  );
}

export function BacklogChart(
  props: Props & { current?: number },
): VNode | null {
  const { times, backlogAge } = props.metrics;
  if (!backlogAge) return null;
  return (
    <Chart
      title="Backlog age"
      headline={
        props.current === undefined ? "–" : formatSeconds(props.current)
      }
      caption="now, ignoring held, blocked and retrying deliveries"
      times={times}
      softMax={1}
      format={formatSeconds}
      lines={[
        { label: "Oldest due delivery", color: "--info", values: backlogAge },
      ]}
    />
  );
}
