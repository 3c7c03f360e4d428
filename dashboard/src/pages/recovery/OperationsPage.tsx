import { History } from "lucide";
import type { VNode } from "preact";
import { api } from "../../api/client";
import { useResource } from "../../api/resource";
import { useCan, useSession } from "../../api/session";
import type { Operation } from "../../api/types";
import { StateBadge } from "../../components/Badge";
import { ActionButton } from "../../components/Buttons";
import { Copyable } from "../../components/Code";
import {
  type Filter,
  FilterBar,
  optionsOf,
  tenantFilter,
  useFilters,
} from "../../components/Filters";
import { Card, Facts, Page } from "../../components/Layout";
import { PagedTable } from "../../components/PagedTable";
import { Empty, Load } from "../../components/States";
import { TwoLines } from "../../components/Table";
import { Time } from "../../components/Time";
import { describeCode, describeError } from "../../lib/explanations";
import { formatCount } from "../../lib/format";
import { href, path } from "../../lib/router";
import { words } from "../../lib/words";
import { EndpointName } from "../endpoints/EndpointName";

export const replayStatuses: Record<string, string> = {
  failed: "Failed deliveries",
  cancelled: "Cancelled deliveries",
  missing: "Events that were never sent here",
  succeeded: "Successful deliveries",
  any: "All matching events",
};

const filters: Filter[] = [
  {
    name: "state",
    label: "State",
    options: optionsOf(["running", "done", "cancelled", "failed"]),
  },
  tenantFilter,
];

const subjectOf = ({ kind, filter }: Operation) =>
  kind === "recover"
    ? "Missed events"
    : filter.event
      ? "One event"
      : replayStatuses[filter.status];

type WithPeriod = Operation & { filter: { since?: string; until?: string } };

export function Progress({ operation }: { operation: Operation }): VNode {
  const { state, done, skipped, total } = operation;
  const counted = total !== null || state !== "running";
  return (
    <div class="progress">
      <progress
        aria-label="Progress"
        max={1}
        {...(counted && {
          value: state === "done" ? 1 : total ? (done + skipped) / total : 0,
        })}
      />
      <span>
        {formatCount(done)}
        {total !== null && ` of ${formatCount(total)}`}
        {skipped > 0 && `, ${formatCount(skipped)} skipped`}
      </span>
    </div>
  );
}

export function CancelButton(props: {
  operation: Operation;
  kind: string;
}): VNode | null {
  const { id, state } = props.operation;
  if (!useCan("manage") || state !== "running") return null;
  return (
    <ActionButton
      label="Cancel"
      kind={props.kind}
      done="Cancelled. Deliveries that were already created are still sent."
      action={() => api("DELETE", path`/v1/operations/${id}`)}
    />
  );
}

export function OperationsPage(): VNode {
  const { tenant } = useSession();
  return (
    <Page title={words.operations} subtitle={words.operationsAbout}>
      <Card flush>
        <FilterBar filters={filters} />
        <PagedTable<Operation>
          caption={words.operations}
          path="/v1/operations"
          filters={useFilters(filters)}
          refreshMs={3000}
          rowKey={(row) => row.id}
          rowHref={(row) => href(path`/operations/${row.id}`)}
          columns={[
            {
              title: "Operation",
              kind: "main",
              cell: (row) => (
                <TwoLines
                  first={describeCode(row.kind)}
                  second={subjectOf(row)}
                />
              ),
            },
            !tenant && {
              title: "Tenant",
              cell: (row) => row.filter.tenant ?? "All",
            },
            { title: "State", cell: (row) => <StateBadge state={row.state} /> },
            { title: "Progress", cell: (row) => <Progress operation={row} /> },
            {
              title: "Started",
              kind: "number",
              cell: (row) => <Time at={row.created_at} />,
            },
            {
              title: "Actions",
              kind: "actions",
              cell: (row) => (
                <CancelButton operation={row} kind="small danger" />
              ),
            },
          ]}
          empty={
            <Empty icon={History} title={words.noOperations}>
              Start one from{" "}
              <a href={href("/dead-letters")}>
                {words.deadLetters.toLowerCase()}
              </a>
              , an endpoint or an event.
            </Empty>
          }
        />
      </Card>
    </Page>
  );
}

export function OperationPage({ id }: { id: string }): VNode {
  const { tenant } = useSession();
  const resource = useResource<WithPeriod>(path`/v1/operations/${id}`, 1000);
  const shown = resource.data;
  return (
    <Page
      title={describeCode(shown?.kind ?? "operation")}
      badge={shown && <StateBadge state={shown.state} />}
      subtitle={<Copyable text={id} label="operation id" />}
      back={{ href: href("/operations"), label: words.operations }}
      actions={shown && <CancelButton operation={shown} kind="danger" />}
    >
      <Load of={resource}>
        {({ filter, ...operation }) => (
          <Card title="Deliveries queued">
            <Progress operation={{ filter, ...operation }} />
            <Facts
              items={[
                ["Selection", subjectOf({ filter, ...operation })],
                ["Tenant", !tenant && filter.tenant],
                [
                  "Event",
                  filter.event && (
                    <a href={href(path`/events/${filter.event}`)}>
                      {filter.event}
                    </a>
                  ),
                ],
                [
                  "Endpoints",
                  filter.endpoints?.map((one) => (
                    <div key={one}>
                      <EndpointName link id={one} />
                    </div>
                  )),
                ],
                ["Event type", filter.type],
                ["Cause", filter.error && describeError(filter.error)],
                ["From", filter.since && <Time exact at={filter.since} />],
                ["To", filter.until && <Time exact at={filter.until} />],
                ["Started", <Time exact at={operation.created_at} />],
              ]}
            />
          </Card>
        )}
      </Load>
    </Page>
  );
}
