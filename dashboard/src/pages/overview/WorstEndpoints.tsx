import { CircleCheck } from "lucide";
import type { VNode } from "preact";
import { useSession } from "../../api/session";
import type { Worst } from "../../api/types";
import { Badge, HealthBadge } from "../../components/Badge";
import { Empty } from "../../components/States";
import { Table } from "../../components/Table";
import { describeBottleneck } from "../../lib/explanations";
import { formatCount, formatPercent, formatSeconds } from "../../lib/format";
import { endpointHref, EndpointLabel } from "../endpoints/EndpointName";

export function WorstEndpoints({ rows }: { rows: Worst[] }): VNode {
  const { tenant } = useSession();
  if (!rows.length)
    return (
      <Empty icon={CircleCheck} title="No endpoint is failing or behind" />
    );
  const failures = ({
    failed_attempts: bad,
    succeeded_attempts: good,
  }: Worst) =>
    bad ? `${formatPercent(bad / (bad + good))} (${formatCount(bad)})` : "–";
  const state = (row: Worst) =>
    row.state !== "healthy" || row.paused ? (
      <HealthBadge health={row} />
    ) : (
      <Badge tone="warn">
        {row.lag_seconds >= 5 || !row.failed_attempts ? "Behind" : "Errors"}
      </Badge>
    );
  return (
    <Table
      caption="Worst endpoints"
      rows={rows}
      rowKey={(row) => row.id}
      rowHref={(row) => endpointHref(row.id)}
      columns={[
        {
          title: "Endpoint",
          kind: "main",
          cell: (row) => <EndpointLabel endpoint={row} />,
        },
        !tenant && { title: "Tenant", cell: (row) => row.tenant },
        { title: "State", cell: state },
        {
          title: "Limited by",
          cell: (row) => describeBottleneck(row.limited_by ?? "–"),
        },
        {
          title: "Lag",
          kind: "number",
          cell: (row) => formatSeconds(row.lag_seconds),
        },
        { title: "Failed attempts, 1 h", kind: "number", cell: failures },
      ]}
    />
  );
}
