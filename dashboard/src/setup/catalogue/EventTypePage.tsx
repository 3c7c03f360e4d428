import { Braces, Pencil, Zap } from "lucide";
import type { VNode } from "preact";
import { api } from "../../api/client";
import { useResource } from "../../api/resource";
import { useSession } from "../../api/session";
import { Badge } from "../../components/Badge";
import { ConfirmButton } from "../../components/Buttons";
import { Code } from "../../components/Code";
import { Card, Page } from "../../components/Layout";
import { Empty, Load } from "../../components/States";
import { Table } from "../../components/Table";
import { href, navigate, path, withQuery } from "../../lib/router";
import { ifMatch } from "../form/common";
import { LinkButton, ManagedNotice, useManagesPlatform } from "../parts";
import { type Property, propertiesOf } from "./properties";
import { type EventType, validationLabels } from "./types";

function JsonCard(props: { title: string; value: unknown }): VNode {
  const { title, value } = props;
  return (
    <Card title={title}>
      {value === undefined ? (
        <Empty icon={Braces} title={`No ${title.toLowerCase()}`} />
      ) : (
        <Code text={JSON.stringify(value)} label={title} />
      )}
    </Card>
  );
}

function Properties({ schema }: { schema: unknown }): VNode | null {
  const rows = propertiesOf(schema);
  if (!rows.length) return null;
  return (
    <Card flush title="Fields">
      <Table<Property>
        caption="Fields"
        rows={rows}
        rowKey={(row) => row.name}
        columns={[
          { title: "Field", cell: (row) => <code>{row.name}</code> },
          { title: "Type", cell: (row) => row.type },
          { title: "Required", cell: (row) => (row.required ? "Yes" : "No") },
          {
            title: "Description",
            kind: "main",
            cell: (row) => (
              <span class="wrapped">{row.description || "–"}</span>
            ),
          },
        ]}
      />
    </Card>
  );
}

function Actions({ type }: { type: EventType }): VNode {
  const page = path`/event-types/${type.name}`;
  const remove = async () => {
    await api("DELETE", `/v1${page}`, { headers: ifMatch(type.version) });
    navigate("/event-types");
  };
  return (
    <>
      <LinkButton
        to={withQuery("/events", { type: type.name })}
        label="Recent events"
        icon={Zap}
      />
      {useManagesPlatform() && (
        <>
          <LinkButton to={`${page}/edit`} label="Edit" icon={Pencil} />
          <ConfirmButton
            label="Delete"
            kind="danger"
            title="Delete event type"
            done="The event type was deleted."
            action={remove}
          >
            <code>{type.name}</code> leaves the catalogue. Its events are still
            accepted and delivered, without validation.
          </ConfirmButton>
        </>
      )}
    </>
  );
}

export function EventTypePage({ id }: { id: string }): VNode {
  const { tenant } = useSession();
  const resource = useResource<EventType>(path`/v1/event-types/${id}`);
  const shown = resource.data;
  return (
    <Page
      title={id}
      badge={
        shown &&
        !tenant && (
          <Badge tone={shown.validate === "off" ? "muted" : "info"}>
            {validationLabels[shown.validate]}
          </Badge>
        )
      }
      subtitle={<p class="prose">{shown?.description}</p>}
      back={{ href: href("/event-types"), label: "Event types" }}
      actions={shown && <Actions type={shown} />}
    >
      <Load of={resource}>
        {(type) => (
          <>
            {!tenant && <ManagedNotice of={type} />}
            <Properties schema={type.schema} />
            <div class="columns">
              <JsonCard title="Sample" value={type.sample} />
              <JsonCard title="Schema" value={type.schema} />
            </div>
          </>
        )}
      </Load>
    </Page>
  );
}
