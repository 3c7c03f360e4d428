import type { VNode } from "preact";
import { useResource } from "../../api/resource";
import { ConditionBadge } from "../../components/Badge";
import { Page } from "../../components/Layout";
import { Load } from "../../components/States";
import { href, path } from "../../lib/router";
import { ConditionNotice } from "../../pages/problems/ConditionText";
import { Freshness } from "../../pages/problems/Freshness";
import { useTotals } from "../../pages/problems/model";
import { SourceRemedy } from "../../pages/problems/Remedy";
import { type AnySource, describeSource } from "./model";
import { Outbox, OutboxActions } from "./Outbox";
import { Webhook, WebhookActions } from "./Webhook";

export function SourcePage({ id }: { id: string }): VNode {
  const resource = useResource<AnySource>(path`/v1/sources/${id}`, 3000);
  const shown = resource.data;
  const totals = useTotals({ kind: "source" });
  return (
    <Page
      title={id}
      badge={shown && <ConditionBadge condition={shown.condition} />}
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
      {!resource.error && <Freshness of={totals} />}
      <Load of={resource}>
        {(source) => (
          <>
            {source.condition && (
              <ConditionNotice
                kind="source"
                condition={source.condition}
                actions={
                  <SourceRemedy
                    source={{ ...source, condition: source.condition }}
                  />
                }
              />
            )}
            {source.kind === "webhook" ? (
              <Webhook source={source} />
            ) : (
              <Outbox source={source} />
            )}
          </>
        )}
      </Load>
    </Page>
  );
}
