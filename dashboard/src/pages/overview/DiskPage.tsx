import type { VNode } from "preact";
import { useResource } from "../../api/resource";
import type { Disk, DiskShare } from "../../api/types";
import { Badge } from "../../components/Badge";
import { Card, Page } from "../../components/Layout";
import { Empty, Load, Notice, sentence } from "../../components/States";
import { Table, TwoLines } from "../../components/Table";
import { Time } from "../../components/Time";
import {
  formatBytes,
  formatCount,
  formatSeconds,
  humanize,
  plural,
} from "../../lib/format";

const forecast = (bytes: number | null) =>
  bytes === null ? "Unknown" : formatBytes(bytes);

const levelOff = (share: DiskShare) =>
  share.levels_off ? forecast(share.level_off_bytes) : "Never";

const kindLabel = (kind: string) =>
  kind === "keys" ? "Idempotency keys" : humanize(kind);

function Caveats({ disk }: { disk: Disk }): VNode {
  return (
    <>
      {disk.much_expired && (
        <Notice tone="warn" title="Expired data takes much of the disk">
          The days below are past their retention and still stored.
        </Notice>
      )}
      {disk.forecast_basis === "none" && (
        <Notice tone="info" title="No forecast yet">
          It takes a day of traffic, or an hour and 1,000 events.
        </Notice>
      )}
      {disk.forecast_basis === "hours" && (
        <Notice tone="info" title="The forecast is a rough estimate">
          It rests on less than a day of traffic.
        </Notice>
      )}
    </>
  );
}

function Sizes({ disk }: { disk: Disk }): VNode {
  const { total } = disk;
  return (
    <Card flush title="Size by kind">
      <Table
        caption="Size by kind"
        rows={[...disk.kinds, { ...total, kind: "total" }]}
        rowKey={(row) => row.kind}
        columns={[
          {
            title: "Kind",
            kind: "main",
            cell: ({ kind }) =>
              kind === "total" ? <strong>Total</strong> : kindLabel(kind),
          },
          {
            title: "Share",
            cell: (row) => (
              <span class="progress">
                <progress
                  aria-label={`Share of ${row.kind}`}
                  value={row.bytes}
                  max={total.bytes}
                />
              </span>
            ),
          },
          {
            title: "Size",
            kind: "number",
            cell: (row) => formatBytes(row.bytes),
          },
          {
            title: "Growth per day",
            kind: "number",
            cell: (row) => forecast(row.growth_bytes_per_day),
          },
          { title: "Levels off at", kind: "number", cell: levelOff },
        ]}
      />
    </Card>
  );
}

function ExpiredDays({ rows }: { rows: Disk["expired"] }): VNode {
  if (!rows.length) return <Empty title="No day is kept past its retention" />;
  return (
    <Table
      caption="Expired days"
      rows={rows}
      rowKey={(row) => `${row.kind} ${row.reason}`}
      columns={[
        {
          title: "Kept for",
          kind: "main",
          cell: (row) => (
            <div class="wrap">
              {sentence(row.cause)}
              <div class="muted">Remedy: {row.remedy}</div>
            </div>
          ),
        },
        { title: "Kind", cell: (row) => kindLabel(row.kind) },
        {
          title: "Days",
          cell: (row) => (
            <TwoLines
              first={plural(row.days, "day")}
              second={
                row.reduced_days > 0 &&
                `${formatCount(row.reduced_days)} reduced`
              }
            />
          ),
        },
        {
          title: "Oldest",
          cell: (row) => <span class="nowrap">{row.oldest_day}</span>,
        },
        {
          title: "Size",
          kind: "number",
          cell: (row) => formatBytes(row.bytes),
        },
      ]}
    />
  );
}

function Holders({ rows }: { rows: Disk["holders"] }): VNode {
  return (
    <Card flush title="What keeps PostgreSQL from reusing space">
      <Table
        caption="Snapshots and replication slots"
        rows={rows}
        rowKey={(row) => row.description}
        columns={[
          {
            title: "Holder",
            kind: "main",
            cell: (row) => <div class="wrap">{sentence(row.description)}</div>,
          },
          { title: "Kind", cell: (row) => humanize(row.kind) },
          {
            title: "Retained WAL",
            kind: "number",
            cell: (row) =>
              row.kind === "snapshot" ? "–" : formatBytes(row.wal_bytes),
          },
        ]}
      />
    </Card>
  );
}

function Tasks({ rows }: { rows: Disk["tasks"] }): VNode {
  return (
    <Card flush title="Lag of the maintenance tasks">
      <dl class="figures">
        {[...rows]
          .sort((a, b) => Number(b.behind) - Number(a.behind))
          .map((row) => (
            <div key={row.task}>
              <dt>{row.task}</dt>
              <dd>
                {formatSeconds(Math.round(row.lag_seconds))}{" "}
                {row.behind && <Badge tone="warn">Behind</Badge>}
              </dd>
            </div>
          ))}
      </dl>
    </Card>
  );
}

export function DiskPage(): VNode {
  const disk = useResource<Disk>("/v1/disk", 30_000);
  return (
    <Page
      title="Disk"
      subtitle={
        disk.data && (
          <>
            The database's tables and indexes, without WAL. Measured{" "}
            <Time at={disk.data.measured_at} />.
          </>
        )
      }
    >
      <Load of={disk}>
        {(data) => (
          <>
            <Caveats disk={data} />
            <Sizes disk={data} />
            <Card flush title="What keeps old data">
              <ExpiredDays rows={data.expired} />
            </Card>
            {data.holders.length > 0 && <Holders rows={data.holders} />}
            <Tasks rows={data.tasks} />
          </>
        )}
      </Load>
    </Page>
  );
}
