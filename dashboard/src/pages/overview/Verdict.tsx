import type { VNode } from "preact";
import type { Node, Overview, Source } from "../../api/types";
import { Notice } from "../../components/States";
import { formatSeconds, plural } from "../../lib/format";
import { href } from "../../lib/router";

export interface Status {
  overview: Overview;
  failedDeliveries: number;
  /** Undefined if the key may not list them. */
  nodes?: Node[];
  outboxes: Source[];
  tenant?: string;
}

interface Finding {
  text: string;
  to?: string;
  /** A problem of the installation, not of a receiver. */
  severe?: boolean;
}

const lagLimitSeconds = 60;

function findingsOf(status: Status): Finding[] {
  const { nodes, overview, tenant } = status;
  const findings: Finding[] = [];
  const add = (
    count: number,
    noun: string,
    what: string,
    rest: Omit<Finding, "text">,
  ) => {
    if (count)
      findings.push({ text: `${plural(count, noun)} ${what}`, ...rest });
  };
  const delivers = (node: Node) =>
    node.state === "active" && node.role !== "api";
  if (nodes && !nodes.some(delivers))
    findings.push({
      text: "No node is delivering",
      to: href("/nodes"),
      severe: true,
    });
  for (const state of ["silent", "stalled"]) {
    const count = nodes?.filter((node) => node.state === state).length ?? 0;
    add(count, "node", state, { to: href("/nodes"), severe: true });
  }
  if (overview.oldest_due_seconds > lagLimitSeconds)
    findings.push({
      text: `The oldest due delivery has waited ${formatSeconds(overview.oldest_due_seconds)}`,
    });
  const troubled = status.outboxes.filter(
    ({ state, lag_seconds = 0, failed_rows }) =>
      state !== "running" || lag_seconds > lagLimitSeconds || failed_rows,
  );
  add(troubled.length, "source", "behind or failing", {
    to: href("/sources"),
    severe: true,
  });
  for (const health of ["suspended", "degraded"] as const)
    add(overview.endpoints[health], "endpoint", health, {
      to: href("/endpoints", { health, tenant }),
    });
  const failing = overview.worst.filter(
    (one) =>
      one.state === "healthy" && one.failed_attempts > one.succeeded_attempts,
  );
  add(failing.length, "endpoint", "failing most attempts in the last hour", {});
  if (status.failedDeliveries)
    findings.push({
      text: `${plural(status.failedDeliveries, "delivery", "deliveries")} failed in this period`,
      to: href("/dead-letters", { tenant }),
    });
  return findings;
}

/** Says in one line whether anything needs attention. */
export function Verdict({ status }: { status: Status }): VNode {
  const findings = findingsOf(status);
  if (!findings.length)
    return (
      <Notice tone="good" title="Everything is working">
        No open circuit breaker, no failed delivery in this period, and nothing
        due for over a minute.
      </Notice>
    );
  return (
    <Notice
      tone={findings.some(({ severe }) => severe) ? "bad" : "warn"}
      title="Needs attention"
    >
      <ul class="findings">
        {findings.map(({ text, to }, index) => (
          <li key={to ?? index}>{to ? <a href={to}>{text}</a> : text}</li>
        ))}
      </ul>
    </Notice>
  );
}
