import type { VNode } from "preact";
import { useResource } from "../../api/resource";
import { can, useSession } from "../../api/session";
import type {
  Attempt,
  Backlog,
  Delivery,
  Endpoint,
  List,
} from "../../api/types";
import { Load, Notice } from "../../components/States";
import { Time } from "../../components/Time";
import {
  describeBottleneck,
  describeHealthCause,
  describeResult,
} from "../../lib/explanations";
import { formatSeconds } from "../../lib/format";
import { href, path, withQuery } from "../../lib/router";
import { DeliveryActions } from "../deliveries/DeliveryActions";
import { EndpointName } from "./EndpointName";
import { Restart } from "./Restart";

interface Props {
  endpoint: Endpoint;
  health: Backlog;
}

function LastFailure({ id }: { id: string }): VNode | null {
  const query = { endpoint: id, outcome: "failed", limit: 1 };
  const last = useResource<List<Attempt>>(
    withQuery("/v1/attempts", query),
    10_000,
  ).data?.data[0];
  if (!last) return null;
  return (
    <p>
      Last failure:{" "}
      <a href={href(path`/deliveries/${last.delivery}`)}>
        {describeResult(last.status_code, last.error) || "not sent"}
      </a>
      , <Time at={last.ended_at} />.
    </p>
  );
}

function Stopped({ endpoint, health }: Props): VNode {
  const restart = (
    <Restart kind="primary" endpoint={endpoint} health={health} />
  );
  const cause = (
    <>
      {describeHealthCause(health.cause ?? health.state)},{" "}
      <Time at={health.since} />.
    </>
  );
  if (health.state === "disabled")
    return (
      <Notice tone="bad" title="This endpoint is disabled" actions={restart}>
        {cause} {health.reason && `Reason: ${health.reason}. `}
        New events are not delivered; they can be replayed once it is enabled.
      </Notice>
    );
  if (health.paused)
    return (
      <Notice tone="warn" title="This endpoint is paused" actions={restart}>
        {health.paused_reason && `Reason: ${health.paused_reason}. `}
        Deliveries are held until it is resumed.
      </Notice>
    );
  return (
    <Notice tone="bad" title="The circuit breaker is open" actions={restart}>
      <p>
        {cause} Deliveries resume when a probe succeeds
        {health.next_trial_at && (
          <>
            {" "}
            (next probe: <Time due at={health.next_trial_at} />)
          </>
        )}
        . If the receiver is fixed, reset the breaker to skip the wait.
        {health.retire_at && (
          <>
            {" "}
            If it keeps failing, the endpoint is disabled{" "}
            <Time due at={health.retire_at} />.
          </>
        )}
      </p>
      <LastFailure id={endpoint.id} />
    </Notice>
  );
}

function Blocker({ id, endpoint }: { id: string; endpoint: string }): VNode {
  const { data } = useResource<Delivery>(path`/v1/deliveries/${id}`, 3000);
  const result = describeResult(data?.last_status_code, data?.last_error);
  return (
    <Notice
      tone="warn"
      title="A delivery blocks this strict stream"
      actions={data && <DeliveryActions delivery={data} />}
    >
      <p>
        Later events wait until{" "}
        <a class="mono" href={href(path`/deliveries/${id}`)}>
          {id}
        </a>{" "}
        succeeds or is cancelled.
      </p>
      {data && (
        <p>
          {result && `Last result: ${result}. `}
          {data.state === "retrying" ? (
            <>
              Next retry <Time due at={data.due_at} />.{" "}
            </>
          ) : (
            `It is ${data.state}. `
          )}
          {data.endpoint !== endpoint && (
            <>
              It belongs to <EndpointName link id={data.endpoint} />.
            </>
          )}
        </p>
      )}
    </Notice>
  );
}

/** For customers, who cannot act on the API's advice to operators. */
const portalRemedies: Record<string, string> = {
  ramp: "Sending speeds up by itself as your server accepts more.",
  retry_after:
    "Your server asked for a pause. Raise its rate limit to catch up sooner.",
  ordering:
    "Events are sent one at a time to keep their order. Respond faster to catch up.",
};

/** The page with the setting that lifts a limit. */
function settingOf(
  limit: string,
  { id, tenant }: Endpoint,
  oneTenant: boolean,
) {
  if (limit === "tenant_limit") return !oneTenant && path`/tenants/${tenant}`;
  return (
    ["rate", "concurrency", "ordering", "retry_after"].includes(limit) &&
    path`/endpoints/${id}/edit`
  );
}

function Limited({
  endpoint,
  health,
  limit,
}: Props & { limit: string }): VNode {
  const session = useSession();
  const to =
    !session.portal &&
    can(session, "manage") &&
    settingOf(limit, endpoint, session.tenant !== null);
  const remedy = session.portal
    ? (portalRemedies[limit] ??
      "Events arrive faster than this limit allows. Contact support to raise it.")
    : health.remedy;
  return (
    <Notice
      tone="warn"
      title={`${formatSeconds(health.lag_seconds)} behind: ${describeBottleneck(limit).toLowerCase()}`}
      actions={
        to && (
          <a class="button primary" href={href(to)}>
            Change the settings
          </a>
        )
      }
    >
      <p>
        {remedy}
        {health.not_before && (
          <>
            {" "}
            Sending continues <Time due at={health.not_before} />.
          </>
        )}
      </p>
      <LastFailure id={endpoint.id} />
    </Notice>
  );
}

/** Why the endpoint is behind, with the action that fixes it. */
export function Diagnosis(props: Props): VNode {
  const { endpoint, health } = props;
  const session = useSession();
  const latest = useResource<List<Attempt>>(
    withQuery("/v1/attempts", { endpoint: endpoint.id, limit: 1 }),
    5000,
  );
  const stopped = (health.state !== "healthy" || health.paused) && (
    <Stopped {...props} />
  );
  const blocker = health.blocked_by && (
    <Blocker id={health.blocked_by} endpoint={endpoint.id} />
  );
  if (stopped || blocker)
    return (
      <>
        {stopped}
        {blocker}
      </>
    );
  const limit = health.limited_by;
  if (
    limit &&
    limit !== "circuit_breaker" &&
    (health.lag_seconds >= 1 || health.not_before)
  )
    return <Limited {...props} limit={limit} />;
  if (!latest.data) return <Load of={latest}>{() => null}</Load>;
  const [last] = latest.data.data;
  // A failure from before a manual reset says nothing about the present.
  const resetAt =
    health.origin === "operator" ? Date.parse(health.since ?? "") : 0;
  const failing =
    last?.outcome === "failed" && Date.parse(last.ended_at ?? "") > resetAt;
  if (limit === "circuit_breaker" || failing)
    return (
      <Notice tone="warn" title="The receiver is failing or not responding">
        <p>
          The circuit breaker is still closed, so deliveries are sent and
          retried on schedule. Once the receiver is fixed, check it with a test
          event.
        </p>
        <LastFailure id={endpoint.id} />
      </Notice>
    );
  if (health.lag_seconds >= 10)
    return (
      <Notice
        tone="warn"
        title={`${formatSeconds(health.lag_seconds)} behind`}
        actions={
          can(session, "admin") && (
            <a class="button" href={href("/nodes")}>
              Show nodes
            </a>
          )
        }
      >
        No limit of this endpoint explains the delay.
        {!session.portal && " Check the nodes and the database."}
      </Notice>
    );
  return (
    <Notice tone="good" title="This endpoint is keeping up">
      <LastFailure id={endpoint.id} />
    </Notice>
  );
}
