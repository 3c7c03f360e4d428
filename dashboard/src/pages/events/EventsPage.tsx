import { Zap } from "lucide";
import type { VNode } from "preact";
import { useSession } from "../../api/session";
import type { Event } from "../../api/types";
import {
  FilterBar,
  sinceFilter,
  tenantFilter,
  typeFilter,
  useFilters,
} from "../../components/Filters";
import { Card, Page } from "../../components/Layout";
import { PagedTable } from "../../components/PagedTable";
import { Empty } from "../../components/States";
import { TwoLines } from "../../components/Table";
import { Time } from "../../components/Time";
import { formatBytes, formatCount } from "../../lib/format";
import { href, path } from "../../lib/router";

const filters = [typeFilter, tenantFilter, sinceFilter];

export function EventsPage(): VNode {
  const { tenant, portal } = useSession();
  const values = useFilters(filters);
  return (
    <Page
      title="Events"
      subtitle="Each event is delivered to every endpoint that subscribes to it."
    >
      <Card flush>
        <FilterBar filters={filters} />
        <PagedTable<Event>
          caption="Events"
          path="/v1/events"
          filters={values}
          refreshMs={10_000}
          rowKey={(row) => row.id}
          rowHref={(row) => href(path`/events/${row.id}`)}
          columns={[
            {
              title: "Event",
              kind: "main",
              cell: (row) => <TwoLines first={row.type} second={row.id} />,
            },
            { title: "Producer's id", cell: (row) => row.key ?? "–" },
            !tenant && { title: "Tenant", cell: (row) => row.tenant },
            {
              title: "Deliveries",
              kind: "number",
              cell: (row) => formatCount(row.deliveries),
            },
            {
              title: "Size",
              kind: "number",
              cell: (row) => formatBytes(row.size),
            },
            {
              title: "Accepted",
              kind: "number",
              cell: (row) => <Time at={row.accepted_at} />,
            },
          ]}
          scanHint={
            <>
              <a href={href("/deliveries", { tenant: values.tenant })}>
                Deliveries
              </a>{" "}
              reaches further back.
            </>
          }
          empty={
            <Empty icon={Zap} title="No events yet">
              {portal ? (
                "Events appear here as they happen in your account."
              ) : (
                <>
                  Publish one with <code>postrider send</code>,{" "}
                  <code>POST /v1/events</code> or{" "}
                  <code>postrider.publish()</code> in SQL.
                </>
              )}
            </Empty>
          }
        />
      </Card>
    </Page>
  );
}
