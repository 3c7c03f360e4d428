import { BookOpen, Plus } from "lucide";
import type { VNode } from "preact";
import { useSession } from "../../api/session";
import { Card, Page } from "../../components/Layout";
import { PagedTable } from "../../components/PagedTable";
import { Empty } from "../../components/States";
import { TwoLines } from "../../components/Table";
import { Time } from "../../components/Time";
import { href, path } from "../../lib/router";
import { LinkButton, useManagesPlatform } from "../parts";
import { type EventType, validationLabels } from "./types";

export function EventTypesPage(): VNode {
  const { portal } = useSession();
  const create = useManagesPlatform() && (
    <LinkButton
      to="/event-types/~new"
      label="New event type"
      icon={Plus}
      kind="primary"
    />
  );
  return (
    <Page
      title="Event types"
      subtitle="The events that endpoints can subscribe to."
      actions={create}
    >
      <Card flush>
        <PagedTable<EventType>
          caption="Event types"
          path="/v1/event-types"
          rowKey={(row) => row.name}
          rowHref={(row) => href(path`/event-types/${row.name}`)}
          columns={[
            {
              title: "Type",
              kind: "main",
              cell: (row) => (
                <TwoLines first={row.name} second={row.description} />
              ),
            },
            !portal && {
              title: "Validation",
              cell: (row) => validationLabels[row.validate],
            },
            {
              title: "Updated",
              kind: "number",
              cell: (row) => <Time at={row.updated_at} />,
            },
          ]}
          empty={
            <Empty icon={BookOpen} title="No event types are registered">
              {create
                ? "Events can be published without this. Register a type to describe it to your customers and to validate its payloads."
                : "Endpoints can still subscribe to any type by name, or to all events."}
            </Empty>
          }
        />
      </Card>
    </Page>
  );
}
