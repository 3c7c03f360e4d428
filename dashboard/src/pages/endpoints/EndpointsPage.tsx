import { Plus, Webhook } from "lucide";
import type { VNode } from "preact";
import { useCan, useSession } from "../../api/session";
import { type Endpoint, problemStates } from "../../api/types";
import { ConditionBadge } from "../../components/Badge";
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
import { Freshness } from "../problems/Freshness";
import { useTotals, useWorstProblems } from "../problems/model";
import { WorstProblems } from "../problems/ProblemList";
import { circuitStates } from "./CircuitBreaker";
import { endpointHref, EndpointLabel } from "./EndpointName";

const filters: Filter[] = [
  { name: "q", label: "Search", placeholder: "URL or description" },
  {
    name: "condition",
    label: "Condition",
    options: { ok: "OK", ...optionsOf(problemStates) },
  },
  { name: "health", label: "Circuit breaker", options: circuitStates },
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
function PortalStatus(): VNode {
  const problems = useWorstProblems();
  return (
    <>
      <Freshness of={problems} />
      {problems.data && <WorstProblems of={problems.data} />}
    </>
  );
}

function ListStatus({ tenant }: { tenant?: string }): VNode {
  return <Freshness of={useTotals({ tenant })} />;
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
      {portal ? <PortalStatus /> : <ListStatus tenant={values.tenant} />}
      <Card flush>
        <FilterBar filters={filters} />
        <PagedTable<Endpoint>
          caption="Endpoints"
          path="/v1/endpoints"
          filters={values}
          refreshMs={5000}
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
              title: "Condition",
              cell: (row) => <ConditionBadge condition={row.condition} />,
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
