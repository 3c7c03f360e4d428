import { Building2, Plus } from "lucide";
import type { VNode } from "preact";
import { DialogButton } from "../../components/Buttons";
import { type Filter, FilterBar, useFilters } from "../../components/Filters";
import { Card, Page } from "../../components/Layout";
import { PagedTable } from "../../components/PagedTable";
import { Empty } from "../../components/States";
import { Time } from "../../components/Time";
import { href, path } from "../../lib/router";
import { useManagesPlatform } from "../parts";
import { TenantCondition } from "./TenantCondition";
import { type Tenant, TenantDialog } from "./TenantDialog";

const filters: Filter[] = [{ name: "q", label: "Name or id" }];

const hasOwnLimits = (row: Tenant) =>
  (row.max_in_flight ??
    row.rate ??
    row.ingest_rate ??
    row.daily_bytes ??
    row.monthly_events ??
    row.payload_lifetime) !== null;

export function TenantsPage(): VNode {
  const create = useManagesPlatform() && (
    <DialogButton label="New tenant" icon={Plus} kind="primary">
      {(close) => <TenantDialog close={close} />}
    </DialogButton>
  );
  return (
    <Page
      title="Tenants"
      subtitle="Your customers. Each has its own endpoints, events and portal."
      actions={create}
    >
      <Card flush>
        <FilterBar filters={filters} />
        <PagedTable<Tenant>
          caption="Tenants"
          path="/v1/tenants"
          filters={useFilters(filters)}
          refreshMs={5000}
          rowKey={(row) => row.id}
          rowHref={(row) => href(path`/tenants/${row.id}`)}
          columns={[
            {
              title: "Tenant",
              kind: "main",
              cell: (row) => row.name || row.id,
            },
            { title: "Id", cell: (row) => <code>{row.id}</code> },
            {
              title: "Condition",
              cell: (row) => <TenantCondition tenant={row} />,
            },
            {
              title: "Limits",
              cell: (row) => (hasOwnLimits(row) ? "Its own" : "Default"),
            },
            {
              title: "Created",
              kind: "number",
              cell: (row) => <Time at={row.created_at} />,
            },
          ]}
          empty={
            <Empty icon={Building2} title="No tenants yet">
              Create one for each customer, or a single one for your own events.
            </Empty>
          }
        />
      </Card>
    </Page>
  );
}
