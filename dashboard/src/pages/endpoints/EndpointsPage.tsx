import { Plus, Webhook } from "lucide";
import type { VNode } from "preact";
import { useResource } from "../../api/resource";
import { useCan, useSession } from "../../api/session";
import type { Endpoint, Overview } from "../../api/types";
import { HealthBadge } from "../../components/Badge";
import {
  type Filter,
  FilterBar,
  optionsOf,
  tenantFilter,
  useFilters,
} from "../../components/Filters";
import { Icon } from "../../components/Icon";
import { Card, Page } from "../../components/Layout";
import { PagedTable } from "../../components/PagedTable";
import { Empty } from "../../components/States";
import { Time } from "../../components/Time";
import { href } from "../../lib/router";
import { WorstEndpoints } from "../overview/WorstEndpoints";
import { endpointHref, EndpointLabel } from "./EndpointName";

const filters: Filter[] = [
  { name: "q", label: "Search", placeholder: "URL or description" },
  {
    name: "health",
    label: "State",
    options: optionsOf([
      "healthy",
      "degraded",
      "suspended",
      "disabled",
      "paused",
    ]),
  },
  tenantFilter,
];

export function TypeTags(props: { types: string[]; max?: number }): VNode {
  const { types, max = types.length } = props;
  if (types.includes("*")) return <>All events</>;
  return (
    <>
      {types.slice(0, max).map((type) => (
        <span key={type} class="tag">
          {type}
        </span>
      ))}
      {types.length > max && <small>+{types.length - max}</small>}
    </>
  );
}

/** The portal has no overview, so its first page shows what is wrong. */
function Problems(): VNode | null {
  const worst = useResource<Overview>("/v1/overview", 10_000).data?.worst;
  if (!worst?.length) return null;
  return (
    <Card flush title="Needs attention">
      <WorstEndpoints rows={worst} />
    </Card>
  );
}

export function EndpointsPage(): VNode {
  const { tenant, portal } = useSession();
  const values = useFilters(filters);
  const create = useCan("manage") && (
    <a
      class="button primary"
      href={href("/endpoints/new", { tenant: values.tenant })}
    >
      <Icon of={Plus} />
      New endpoint
    </a>
  );
  return (
    <Page
      title="Endpoints"
      subtitle="Where events are delivered."
      actions={create}
    >
      {portal && <Problems />}
      <Card flush>
        <FilterBar filters={filters} />
        <PagedTable<Endpoint>
          caption="Endpoints"
          path="/v1/endpoints"
          filters={values}
          refreshMs={10_000}
          rowKey={(row) => row.id}
          rowHref={(row) => endpointHref(row.id)}
          columns={[
            {
              title: "Endpoint",
              kind: "main",
              cell: (row) => <EndpointLabel endpoint={row} />,
            },
            !tenant && { title: "Tenant", cell: (row) => row.tenant },
            {
              title: "State",
              cell: (row) => <HealthBadge health={row.health} />,
            },
            {
              title: "Event types",
              cell: (row) => <TypeTags types={row.types} max={2} />,
            },
            {
              title: "Created",
              kind: "number",
              cell: (row) => <Time at={row.created_at} />,
            },
          ]}
          empty={
            <Empty icon={Webhook} title="No endpoints yet">
              An endpoint is a URL that receives the event types you choose.
            </Empty>
          }
        />
      </Card>
    </Page>
  );
}
