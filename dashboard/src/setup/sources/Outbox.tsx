import { CircleCheck } from "lucide";
import type { VNode } from "preact";
import { api } from "../../api/client";
import { Badge } from "../../components/Badge";
import { ActionButton, ConfirmButton } from "../../components/Buttons";
import { Card, Facts } from "../../components/Layout";
import { PagedTable } from "../../components/PagedTable";
import { Empty, sentence } from "../../components/States";
import { Time } from "../../components/Time";
import { formatBytes, formatCount, formatSeconds } from "../../lib/format";
import { navigate, path } from "../../lib/router";
import type { OutboxSource } from "./model";

interface Failure {
  row_id: string;
  reason: string;
  failed_at: string;
  requested?: "retry" | "discard";
}

/** Retry and discard, for one row or else for all. */
function RowActions({ base, row }: { base: string; row?: string }): VNode {
  const all = row === undefined;
  const body = all ? { all } : { row_ids: [row] };
  return (
    <>
      <ActionButton
        label={all ? "Retry all" : "Retry"}
        kind="small"
        done={`The ${all ? "rows" : "row"} will be read again.`}
        action={() => api("POST", `${base}/retry`, { body })}
      />
      <ConfirmButton
        label={all ? "Discard all" : "Discard"}
        kind="small danger"
        title={all ? "Discard all failed rows" : "Discard row"}
        done={`The ${all ? "rows" : "row"} will be discarded.`}
        action={() => api("POST", `${base}/discard`, { body })}
      >
        {all ? "Every failed row" : `Row ${row}`} is marked or deleted in the
        outbox table like a published one, but no event is created. This cannot
        be undone.
      </ConfirmButton>
    </>
  );
}

function Failures({ source }: { source: OutboxSource }): VNode {
  const base = path`/v1/sources/${source.id}`;
  return (
    <Card
      flush
      title="Failed rows"
      actions={!!source.failed_rows && <RowActions base={base} />}
    >
      <PagedTable<Failure>
        caption="Failed rows"
        path={`${base}/failures`}
        refreshMs={3000}
        rowKey={(row) => row.row_id}
        columns={[
          {
            title: "Row",
            cell: (row) => <code class="wrapped">{row.row_id}</code>,
          },
          {
            title: "Reason",
            kind: "main",
            cell: (row) => <span class="wrapped">{sentence(row.reason)}</span>,
          },
          { title: "Failed", cell: (row) => <Time at={row.failed_at} /> },
          {
            title: "Actions",
            kind: "actions",
            cell: ({ requested, row_id }) =>
              requested ? (
                <Badge tone="info">
                  {requested === "retry" ? "Retrying" : "Discarding"}
                </Badge>
              ) : (
                <RowActions base={base} row={row_id} />
              ),
          },
        ]}
        empty={
          <Empty icon={CircleCheck} title="No failed rows">
            A row that cannot become an event is listed here with the reason.
          </Empty>
        }
      />
    </Card>
  );
}

export function Outbox({ source }: { source: OutboxSource }): VNode {
  const { lag_seconds: lag, retained_wal_bytes: wal, last_error } = source;
  const parked = source.parked_rows;
  return (
    <>
      <Card title="Status">
        <Facts
          items={[
            ["Lag", lag !== undefined && formatSeconds(lag)],
            ["Failed rows", formatCount(source.failed_rows ?? 0)],
            ["Parked rows", !!parked && formatCount(parked)],
            ["Retained WAL", wal !== undefined && formatBytes(wal)],
            [
              "Lost position",
              source.slot_loss && (
                <>
                  {sentence(source.slot_loss)} (
                  <Time at={source.slot_lost_at} />)
                </>
              ),
            ],
            ["Node", source.owner],
            ["Reported", <Time at={source.reported_at} />],
            [
              "Last error",
              last_error && (
                <>
                  {sentence(last_error)} (<Time at={source.last_error_at} />)
                </>
              ),
            ],
          ]}
        />
      </Card>
      <Failures source={source} />
    </>
  );
}

/** A running outbox source belongs to the configuration file. */
export function OutboxActions(props: { source: OutboxSource }): VNode | null {
  const { id, state } = props.source;
  if (state !== "unowned") return null;
  const remove = async () => {
    await api("DELETE", path`/v1/sources/${id}`);
    navigate("/sources");
  };
  return (
    <ConfirmButton
      label="Delete"
      kind="danger"
      title="Delete source"
      done="The source was deleted."
      action={remove}
    >
      This deletes its status and the record of its failed rows. The outbox
      table and any replication slot stay.
    </ConfirmButton>
  );
}
