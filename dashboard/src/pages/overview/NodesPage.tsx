import type { VNode } from "preact";
import { api } from "../../api/client";
import type { Node } from "../../api/types";
import { StateBadge } from "../../components/Badge";
import { ActionButton, ConfirmButton } from "../../components/Buttons";
import { Card, Page } from "../../components/Layout";
import { useResource } from "../../api/resource";
import { ErrorNotice, Load } from "../../components/States";
import { Table, TwoLines } from "../../components/Table";
import { Time } from "../../components/Time";
import { formatCompact } from "../../lib/format";
import { path } from "../../lib/router";
import { useWorstProblems } from "../problems/model";
import { ProblemList } from "../problems/ProblemList";

function DrainButton({ node }: { node: Node }): VNode | null {
  if (node.state === "draining" || node.state === "drained")
    return (
      <ActionButton
        kind="small"
        label="Return to service"
        done={`${node.name} is back in service.`}
        action={() => api("POST", path`/v1/nodes/${node.id}/undrain`)}
      />
    );
  if (node.state !== "active") return null;
  return (
    <ConfirmButton
      kind="small"
      label="Drain"
      title="Drain node"
      done={`${node.name} is draining.`}
      action={() => api("POST", path`/v1/nodes/${node.id}/drain`)}
    >
      <strong>{node.name}</strong> finishes its requests in flight and hands its
      partitions to the other nodes. If there is no other, delivery stops.
    </ConfirmButton>
  );
}

/** The problems that link to this page. Faults of the platform come first. */
function NodeProblems(): VNode {
  const { data, error, reload } = useWorstProblems();
  const rows = (data?.data ?? []).filter(
    ({ condition }) => condition.action === "check_nodes",
  );
  return (
    <>
      <ErrorNotice error={error} retry={reload} />
      {rows.length > 0 && (
        <Card flush title="Problems">
          <ProblemList rows={rows} />
        </Card>
      )}
    </>
  );
}

export function NodesPage(): VNode {
  const nodes = useResource<{ data: Node[] }>("/v1/nodes", 5000);
  return (
    <Page
      title="Nodes"
      subtitle="Nodes that deliver divide the partitions among themselves."
    >
      <NodeProblems />
      <Card flush>
        <Load of={nodes}>
          {({ data }) => (
            <Table
              caption="Nodes"
              rows={data}
              rowKey={(row) => row.id}
              columns={[
                {
                  title: "Node",
                  kind: "main",
                  cell: (row) => (
                    <TwoLines first={row.name} second={row.version} />
                  ),
                },
                {
                  title: "State",
                  cell: (row) => <StateBadge state={row.state} />,
                },
                { title: "Role", cell: (row) => row.role },
                {
                  title: "Partitions",
                  kind: "number",
                  cell: (row) => row.leases,
                },
                {
                  title: "Attempts/s",
                  kind: "number",
                  cell: (row) => formatCompact(row.load),
                },
                {
                  title: "Started",
                  cell: (row) => <Time at={row.started_at} />,
                },
                {
                  title: "Heartbeat",
                  cell: (row) => <Time at={row.heartbeat_at} />,
                },
                {
                  title: "Actions",
                  kind: "actions",
                  cell: (row) => <DrainButton node={row} />,
                },
              ]}
            />
          )}
        </Load>
      </Card>
    </Page>
  );
}
