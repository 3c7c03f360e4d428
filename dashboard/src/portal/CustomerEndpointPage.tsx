import type { VNode } from "preact";
import { useResource } from "../api/resource";
import { can, useSession } from "../api/session";
import type { Condition, Endpoint, List } from "../api/types";
import { VolumeAndSuccess } from "../charts/VolumeAndSuccess";
import { DialogButton } from "../components/Buttons";
import { Code, Copyable } from "../components/Code";
import { Card, Facts } from "../components/Layout";
import { Notice } from "../components/States";
import { Time } from "../components/Time";
import { formatSeconds } from "../lib/format";
import { words } from "../lib/words";
import { EndpointControls } from "../pages/endpoints/EndpointControls";
import {
  EndpointLayout,
  RecentDeliveries,
} from "../pages/endpoints/EndpointLayout";
import { TypeTags } from "../pages/endpoints/EndpointsPage";
import { isLocked } from "../pages/endpoints/Restart";
import { missedRefreshMs, type MissedRow } from "../pages/missed/model";
import { ReplayDialog } from "../pages/recovery/ReplayDialog";
import { mayChange } from "../setup/endpoints/model";
import { UnknownTypes } from "../setup/endpoints/UnknownTypes";
import { EndpointSecret } from "../setup/EndpointSecret";
import { hasTrouble, isOurFault, missedRowsPath, toneOf } from "./condition";
import { SendingNotice } from "./SendingNotice";
import { UnknownStatus } from "./Status";
import { TroubleActions, TroubleText } from "./Trouble";

const titles: Record<Condition["state"], string> = {
  ok: "This endpoint has missed events",
  behind: "Events for this endpoint are delayed",
  blocked: "Events for this endpoint are blocked",
  failing: "This endpoint is failing",
  paused: "This endpoint is paused",
  disabled: "This endpoint is disabled",
};

function titleOf(condition: Condition): string {
  if (isOurFault(condition)) return "There is a problem on our side";
  if (condition.state === "ok" && !condition.missed_since)
    return "We are retrying some events";
  return titles[condition.state];
}

function EndpointStatus(props: {
  endpoint: Endpoint;
  current: boolean;
}): VNode | null {
  const { endpoint, current } = props;
  const { id, condition } = endpoint;
  const missed = useResource<List<MissedRow>>(
    condition?.missed_since ? missedRowsPath : null,
    missedRefreshMs,
  );
  if (!condition) return null;
  if (!hasTrouble(condition))
    return current ? (
      <Notice tone="good" title="This endpoint has no problems" />
    ) : null;
  return (
    <Notice
      tone={toneOf(condition)}
      title={titleOf(condition)}
      actions={
        <TroubleActions
          kind="primary"
          endpoint={endpoint}
          condition={condition}
        />
      }
    >
      <TroubleText
        condition={condition}
        retrying={missed.data?.data.find((row) => row.id === id)?.retrying}
        endpoint={endpoint}
      />
    </Notice>
  );
}

function Details({ endpoint }: { endpoint: Endpoint }): VNode {
  const { rate, timeout_seconds: timeout, method, filter } = endpoint;
  return (
    <Card title="Details">
      <Facts
        items={[
          ["Event types", <TypeTags types={endpoint.types} />],
          ["Method", method !== "POST" && method],
          ["Rate limit", rate !== null && `${rate} per second`],
          ["Timeout", timeout !== null && formatSeconds(timeout)],
          ["Added", <Time at={endpoint.created_at} />],
          ["Id", <Copyable text={endpoint.id} label="endpoint id" />],
        ]}
      />
      {filter && (
        <>
          <h3>Filter</h3>
          <Code text={JSON.stringify(filter)} label="Filter" />
        </>
      )}
    </Card>
  );
}

function Copies({ id }: { id: string }): VNode {
  return (
    <Card title="Advanced">
      <p class="muted">
        If your server lost events that it had accepted, we can send them again
        as new deliveries, each with a new <code>webhook-id</code>.
      </p>
      <div class="row">
        <DialogButton label={words.replayEvents} kind="small">
          {(close) => (
            <ReplayDialog choose filter={{ endpoint: id }} close={close} />
          )}
        </DialogButton>
      </div>
    </Card>
  );
}

export function CustomerEndpointPage({ id }: { id: string }): VNode {
  const session = useSession();
  return (
    <EndpointLayout id={id}>
      {({ endpoint, backlog, totals, current }) => (
        <>
          {!current && (totals.data ?? totals.error) && (
            <UnknownStatus of={backlog.error ? backlog : totals} />
          )}
          <div class="verdict stack">
            <EndpointStatus endpoint={endpoint} current={current} />
          </div>
          <SendingNotice endpoint={id} />
          <UnknownTypes types={endpoint.types} />
          <div class="columns wide-first">
            <div class="stack">
              <RecentDeliveries id={id} />
              <VolumeAndSuccess endpoint={id} />
            </div>
            <div class="stack">
              <EndpointSecret endpoint={endpoint} />
              <Details endpoint={endpoint} />
              {mayChange(session, endpoint) &&
                !isLocked(session, endpoint.health) && (
                  <EndpointControls
                    endpoint={endpoint}
                    health={endpoint.health}
                  />
                )}
              {can(session, "manage") && <Copies id={id} />}
            </div>
          </div>
        </>
      )}
    </EndpointLayout>
  );
}
