import { ScrollText } from "lucide";
import type { VNode } from "preact";
import { DialogButton } from "../../components/Buttons";
import { Code, Copyable } from "../../components/Code";
import { Dialog } from "../../components/Dialog";
import {
  type Filter,
  FilterBar,
  sinceFilter,
  tenantFilter,
  useFilters,
} from "../../components/Filters";
import { Card, Facts, Page } from "../../components/Layout";
import { PagedTable } from "../../components/PagedTable";
import { Empty } from "../../components/States";
import { TwoLines } from "../../components/Table";
import { Time } from "../../components/Time";
import { href, path } from "../../lib/router";

interface Entry {
  at: string;
  actor: string;
  name?: string;
  address?: string;
  request?: string;
  action: string;
  object?: string;
  tenant?: string;
  before: object | null;
  after: object | null;
}

const filters: Filter[] = [
  { name: "action", label: "Action", placeholder: "endpoint.changed" },
  { name: "object", label: "Object", placeholder: "ep_…" },
  { name: "actor", label: "Actor", placeholder: "key_…" },
  tenantFilter,
  sinceFilter,
];

const actors = new Map([
  ["configuration", "The configured API key"],
  ["config_file", "A configuration file"],
  ["command_line", "The command line"],
]);

const actorOf = ({ actor, name }: Entry) =>
  actors.get(actor) ??
  (actor.startsWith("pl_") ? "A portal link" : name || actor);

/** By the first part of the action. */
const pages = new Map([
  ["endpoint", "/endpoints"],
  ["event", "/events"],
  ["event_type", "/event-types"],
  ["delivery", "/deliveries"],
  ["operation", "/operations"],
  ["source", "/sources"],
  ["tenant", "/tenants"],
]);

function ObjectLink({ action, object = "" }: Entry): VNode {
  const [kind = "", verb] = action.split(".");
  const page = object && verb !== "deleted" && pages.get(kind);
  return page ? (
    <a href={href(page + path`/${object}`)}>{object}</a>
  ) : (
    <>{object}</>
  );
}

function Details(props: { entry: Entry; close: () => void }): VNode {
  const { entry } = props;
  const values = (label: string, fields: object | null) =>
    fields && (
      <>
        <h3>{label}</h3>
        <Code text={JSON.stringify(fields)} label={label} />
      </>
    );
  return (
    <Dialog title={entry.action} onClose={props.close}>
      <Facts
        items={[
          ["When", <Time exact at={entry.at} />],
          ["Object", entry.object && <ObjectLink {...entry} />],
          ["Tenant", entry.tenant],
          ["Actor", <Copyable text={entry.actor} label="actor" />],
          ["Name", entry.name],
          ["Address", entry.address],
          ["Request", entry.request && <code>{entry.request}</code>],
        ]}
      />
      {values("Before", entry.before)}
      {values("After", entry.after)}
    </Dialog>
  );
}

export function AuditPage(): VNode {
  return (
    <Page title="Audit log" subtitle="Who changed what, and who read a secret.">
      <Card flush>
        <FilterBar filters={filters} />
        <PagedTable<Entry>
          caption="Audit log"
          path="/v1/audit-log"
          filters={useFilters(filters)}
          rowKey={(row) => `${row.at} ${row.action} ${row.object}`}
          columns={[
            {
              title: "Action",
              kind: "main",
              cell: (row) => (
                <TwoLines
                  first={<strong>{row.action}</strong>}
                  second={<ObjectLink {...row} />}
                />
              ),
            },
            {
              title: "Actor",
              cell: (row) => (
                <TwoLines first={actorOf(row)} second={row.address} />
              ),
            },
            { title: "Tenant", cell: (row) => row.tenant ?? "–" },
            { title: "When", cell: (row) => <Time at={row.at} /> },
            {
              title: "Details",
              kind: "actions",
              cell: (row) => (
                <DialogButton label="Details" kind="small">
                  {(close) => <Details entry={row} close={close} />}
                </DialogButton>
              ),
            },
          ]}
          empty={
            <Empty icon={ScrollText} title="Nothing has been changed yet">
              Changes to tenants, endpoints, sources and keys are recorded here.
            </Empty>
          }
        />
      </Card>
    </Page>
  );
}
