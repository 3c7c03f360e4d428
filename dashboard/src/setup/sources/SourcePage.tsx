import type { VNode } from "preact";
import { useResource } from "../../api/resource";
import { StateBadge } from "../../components/Badge";
import { Page } from "../../components/Layout";
import { Load } from "../../components/States";
import { href, path } from "../../lib/router";
import { type AnySource, describeSource } from "./model";
import { Outbox, OutboxActions } from "./Outbox";
import { Webhook, WebhookActions } from "./Webhook";

export function SourcePage({ id }: { id: string }): VNode {
  const resource = useResource<AnySource>(path`/v1/sources/${id}`, 3000);
  const shown = resource.data;
  return (
    <Page
      title={id}
      badge={
        shown && shown.kind !== "webhook" && <StateBadge state={shown.state} />
      }
      subtitle={shown && describeSource(shown)}
      back={{ href: href("/sources"), label: "Sources" }}
      actions={
        shown &&
        (shown.kind === "webhook" ? (
          <WebhookActions source={shown} />
        ) : (
          <OutboxActions source={shown} />
        ))
      }
    >
      <Load of={resource}>
        {(source) =>
          source.kind === "webhook" ? (
            <Webhook source={source} />
          ) : (
            <Outbox source={source} />
          )
        }
      </Load>
    </Page>
  );
}
