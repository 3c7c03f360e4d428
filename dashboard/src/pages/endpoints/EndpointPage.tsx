import { History, Pencil, Send } from "lucide";
import type { ComponentChildren, VNode } from "preact";
import { useResource } from "../../api/resource";
import { can, useSession } from "../../api/session";
import type { Backlog, Delivery, Endpoint } from "../../api/types";
import {
  LatencyChart,
  RangePicker,
  ThroughputChart,
} from "../../charts/DeliveryCharts";
import { useMetrics, useRange } from "../../charts/series";
import { ConditionBadge } from "../../components/Badge";
import { DialogButton } from "../../components/Buttons";
import { Code, Copyable } from "../../components/Code";
import { Icon } from "../../components/Icon";
import { Card, Facts, Page } from "../../components/Layout";
import { PagedTable } from "../../components/PagedTable";
import { Empty, Load } from "../../components/States";
import { Time } from "../../components/Time";
import { formatCount, formatSeconds } from "../../lib/format";
import { href, path, withQuery } from "../../lib/router";
import { mayChange } from "../../setup/endpoints/model";
import { UnknownTypes } from "../../setup/endpoints/UnknownTypes";
import { EndpointSecret } from "../../setup/EndpointSecret";
import { TestEndpoint } from "../../setup/TestEndpoint";
import { deliveryColumns, deliveryHref } from "../deliveries/columns";
import { Freshness } from "../problems/Freshness";
import { problemRefreshMs, useIsCurrent, useTotals } from "../problems/model";
import { ReplayDialog } from "../recovery/ReplayDialog";
import { quickCount, type Summary } from "../recovery/summary";
import { CircuitBreaker } from "./CircuitBreaker";
import { EndpointCondition } from "./EndpointCondition";
import { EndpointControls } from "./EndpointControls";
import { endpointTitle } from "./EndpointName";
import { TypeTags } from "./EndpointsPage";
import { isLocked } from "./Restart";

interface Stats {
  deliveries: { succeeded: number; expired: number };
  oldest_pending_at: string | null;
}

function Figures({ id, health }: { id: string; health: Backlog }): VNode {
  const dead = useResource<Summary>(
    withQuery("/v1/dead-letters/summary", {
      endpoint: id,
      examine: quickCount,
    }),
    10_000,
  );
  const stats = useResource<Stats>(path`/v1/endpoints/${id}/stats`, 10_000);
  const recent = stats.data?.deliveries;
  const pending = health.open ?? health.open_at_least;
  const count = (exact?: number, atLeast?: number) =>
    formatCount(exact ?? atLeast ?? 0) + (atLeast ? "+" : "");
  const figures: [string, ComponentChildren][] = [
    ["Pending", count(health.open, health.open_at_least)],
    [
      "Oldest pending",
      <Time at={pending ? stats.data?.oldest_pending_at : null} />,
    ],
    ["Held", count(health.held, health.held_at_least)],
    [
      "Dead letters",
      dead.data ? (
        <a href={href("/dead-letters", { endpoint: id })}>
          {formatCount(dead.data.count) + (dead.data.counted_since ? "+" : "")}
        </a>
      ) : (
        <span aria-busy={!dead.error}>–</span>
      ),
    ],
    [
      "Last 24 hours",
      recent ? (
        <>
          {formatCount(recent.succeeded)} delivered
          {recent.expired > 0 && (
            <div>{formatCount(recent.expired)} expired</div>
          )}
        </>
      ) : (
        <span aria-busy={!stats.error}>–</span>
      ),
    ],
  ];
  return (
    <dl class="card figures">
      {figures.map(([label, value]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

function Settings({ endpoint }: { endpoint: Endpoint }): VNode {
  const { tenant } = useSession();
  const { ordering, ordering_key: key } = endpoint;
  return (
    <Card title="Settings">
      <Facts
        items={[
          ["Id", <Copyable text={endpoint.id} label="endpoint id" />],
          ["Your id", endpoint.uid],
          [
            "Tenant",
            !tenant && (
              <a href={href(path`/tenants/${endpoint.tenant}`)}>
                {endpoint.tenant}
              </a>
            ),
          ],
          ["Event types", <TypeTags types={endpoint.types} />],
          [
            "Ordering",
            ordering === "none" ? "None" : `${ordering}, per ${key}`,
          ],
          ["Profile", endpoint.profile],
          ["Method", endpoint.method !== "POST" && endpoint.method],
          ["Request", endpoint.template && "Built from a template"],
          ["Retries", endpoint.retry],
          ["Concurrency", endpoint.max_in_flight],
          [
            "Rate limit",
            endpoint.rate === null ? "None" : `${endpoint.rate}/s`,
          ],
          [
            "Timeout",
            endpoint.timeout_seconds && formatSeconds(endpoint.timeout_seconds),
          ],
          ["Managed by", endpoint.managed && "A configuration file"],
          ["Created", <Time at={endpoint.created_at} />],
        ]}
      />
      {endpoint.filter && (
        <>
          <h3>Filter</h3>
          <Code text={JSON.stringify(endpoint.filter)} label="Filter" />
        </>
      )}
    </Card>
  );
}

function Traffic({ id }: { id: string }): VNode {
  const metrics = useMetrics(useRange(false), { endpoint: id });
  const { event, state, result, accepted } = deliveryColumns(false);
  return (
    <>
      <Card
        flush
        title="Recent deliveries"
        actions={
          <a href={href("/deliveries", { endpoint: id })}>All deliveries</a>
        }
      >
        <PagedTable<Delivery>
          caption="Recent deliveries"
          path="/v1/deliveries"
          fixed={{ endpoint: id, include: "event", limit: 8 }}
          refreshMs={5000}
          rowKey={(row) => row.id}
          rowHref={deliveryHref}
          columns={[event, state, result, accepted]}
          empty={
            <Empty icon={Send} title="No deliveries yet">
              They appear when an event of a subscribed type is published.
            </Empty>
          }
        />
      </Card>
      <div class="section-header">
        <h2>Traffic</h2>
        <RangePicker whole={false} />
      </div>
      <Load of={metrics}>
        {(data) => (
          <div class="charts">
            <ThroughputChart metrics={data} />
            <LatencyChart metrics={data} />
          </div>
        )}
      </Load>
    </>
  );
}

function Actions({
  endpoint,
  locked,
}: {
  endpoint: Endpoint;
  locked: boolean;
}): VNode {
  const editable = mayChange(useSession(), endpoint);
  return (
    <>
      {editable && !locked && <TestEndpoint endpoint={endpoint} />}
      <DialogButton label="Replay events" icon={History}>
        {(close) => (
          <ReplayDialog
            choose
            filter={{ endpoint: endpoint.id }}
            close={close}
          />
        )}
      </DialogButton>
      {editable && (
        <a class="button" href={href(path`/endpoints/${endpoint.id}/edit`)}>
          <Icon of={Pencil} />
          Edit
        </a>
      )}
    </>
  );
}

export function EndpointPage({ id }: { id: string }): VNode {
  const resource = useResource<Endpoint>(path`/v1/endpoints/${id}`);
  const backlog = useResource<Backlog>(
    path`/v1/endpoints/${id}/health`,
    problemRefreshMs,
  );
  const health = backlog.data;
  const shown = resource.data && {
    ...resource.data,
    ...(health && { health, condition: health.condition }),
  };
  const session = useSession();
  const totals = useTotals(shown ? { tenant: shown.tenant } : null);
  const current = useIsCurrent(totals) && !backlog.error;
  const locked = shown !== undefined && isLocked(session, shown.health);
  return (
    <Page
      title={shown ? endpointTitle(shown) : "Endpoint"}
      badge={
        shown &&
        (current || shown.condition?.state !== "ok") && (
          <ConditionBadge condition={shown.condition} />
        )
      }
      subtitle={shown && <Copyable text={shown.url} label="URL" />}
      back={{ href: href("/endpoints"), label: "Endpoints" }}
      actions={
        shown &&
        can(session, "manage") && <Actions endpoint={shown} locked={locked} />
      }
    >
      <Load of={{ ...resource, data: shown }}>
        {(endpoint) => (
          <>
            {!backlog.error && <Freshness of={totals} />}
            <Load of={backlog}>
              {(data) => (
                <>
                  <EndpointCondition endpoint={endpoint} current={current} />
                  <Figures id={id} health={data} />
                </>
              )}
            </Load>
            <UnknownTypes types={endpoint.types} tenant={endpoint.tenant} />
            <div class="columns wide-first">
              <div class="stack">
                <Traffic id={id} />
              </div>
              <div class="stack">
                <CircuitBreaker id={id} health={endpoint.health} />
                <Settings endpoint={endpoint} />
                <EndpointSecret endpoint={endpoint} />
                {mayChange(session, endpoint) && !locked && (
                  <EndpointControls
                    endpoint={endpoint}
                    health={endpoint.health}
                  />
                )}
              </div>
            </div>
          </>
        )}
      </Load>
    </Page>
  );
}
