// What is wrong with an endpoint, since when, what we keep, and what to do.
import type { VNode } from "preact";
import { now } from "../api/client";
import { can, useSession } from "../api/session";
import type { Condition, Endpoint } from "../api/types";
import { utc } from "../components/Time";
import { formatCount } from "../lib/format";
import { href, path } from "../lib/router";
import { useSignal } from "../lib/signal";
import { isLocked, Restart } from "../pages/endpoints/Restart";
import { DismissEndpoint } from "../pages/missed/Dismiss";
import { amountOf, eventsOf, missedEvents, sumOf } from "../pages/missed/model";
import { EndpointRemedy } from "../pages/problems/Remedy";
import { type Counts, isOurFault, otherWaiting } from "./condition";
import { isStopped } from "./sending";
import { maySend, SendMissed, SendNow } from "./SendMissed";

function Moment({ at }: { at: string }): VNode {
  const date = new Date(at);
  const thisYear = date.getFullYear() === new Date(now()).getFullYear();
  const text = date.toLocaleString("en-GB", {
    day: "numeric",
    month: "short",
    ...(!thisYear && { year: "numeric" }),
    hour: "2-digit",
    minute: "2-digit",
    ...(useSignal(utc) && { timeZone: "UTC", timeZoneName: "short" }),
  });
  return <time dateTime={at}>{text}</time>;
}

/** The pending events that `Missed` does not count. */
function Waiting(props: Counts): VNode | null {
  const { condition } = props;
  const { retry_until: until, state, missed_since: hasFailed } = condition;
  const others = otherWaiting(props);
  const amount = hasFailed ? others : sumOf([others, amountOf(condition)]);
  if (!amount.events) return null;
  return (
    <>
      We {hasFailed && "also "}keep <b>{eventsOf(amount)}</b>
      {state === "paused" ? (
        " until the endpoint is resumed"
      ) : until ? (
        <>
          {" "}
          and retry until <Moment at={until} />
        </>
      ) : amount.events > others.events ? (
        " and retry automatically"
      ) : (
        " to send later"
      )}
      .
    </>
  );
}

/** All missed events, unless every one of them is still retried. */
function Missed({ condition, retrying }: Counts): VNode | null {
  const { missed, missed_since: since, missed_kept_until: until } = condition;
  if (!since) return null;
  return (
    <>
      <b>{missedEvents(amountOf(condition))}</b> since <Moment at={since} />. We
      keep {missed === 1 ? "it" : "them"}{" "}
      {until ? (
        <>
          until <Moment at={until} />
        </>
      ) : (
        "for you"
      )}
      {!!retrying && `, and still retry ${formatCount(retrying)} of them`}.{" "}
    </>
  );
}

export function TroubleText(
  props: Counts & {
    endpoint?: Endpoint | null;
  },
): VNode {
  const { condition, retrying } = props;
  const { state, message, remedy, since, blocked_by: blocker } = condition;
  const health = props.endpoint?.health;
  const reason =
    state === "paused"
      ? health?.paused_reason
      : health?.origin === "operator" && state === "disabled" && health.reason;
  const session = useSession();
  const locked = health && isLocked(session, health);
  const needsAction =
    condition.missed_since ?? !(isOurFault(condition) || locked);
  const readOnly = !can(session, "manage") && needsAction && (
    <p class="muted">
      This link is read-only. To send events or change the endpoint, ask someone
      who manages your webhooks.
    </p>
  );
  if (state === "ok")
    return (
      <div class="trouble">
        <p>
          <Missed condition={condition} retrying={retrying} />
          <Waiting condition={condition} retrying={retrying} />
        </p>
        {readOnly}
      </div>
    );
  return (
    <div class="trouble">
      <p>{message}</p>
      <ul>
        {since && (
          <li>
            This began on <Moment at={since} />.
          </li>
        )}
        {reason && <li>Reason: {reason}</li>}
        <li>
          <Missed condition={condition} retrying={retrying} />
        </li>
        <li>
          <Waiting condition={condition} retrying={retrying} />
        </li>
        {health?.not_before && (
          <li>
            We continue on <Moment at={health.not_before} />.
          </li>
        )}
        {state === "failing" && health?.retire_at && !isOurFault(condition) && (
          <li>
            If it keeps failing, we disable it on{" "}
            <Moment at={health.retire_at} />.
          </li>
        )}
        {blocker && (
          <li>
            <a href={href(path`/deliveries/${blocker}`)}>
              See the event that the others wait for
            </a>
          </li>
        )}
      </ul>
      <p>{locked ? "Contact support to undo this." : remedy}</p>
      {readOnly}
    </div>
  );
}

export function TroubleActions(props: {
  endpoint: Endpoint;
  condition: Condition;
  /** The style of the main button. */
  kind: string;
}): VNode | null {
  const { endpoint, condition, kind } = props;
  const { id, health } = endpoint;
  const { missed, missed_since: ended, cause, action } = condition;
  const session = useSession();
  // What waits for us to recover is sent without the customer's help.
  if (!can(session, "manage") || (isOurFault(condition) && !ended)) return null;
  const switchedOff = health.paused || health.state === "disabled";
  const waits =
    !switchedOff &&
    (cause === "retry_after" || (!missed && isStopped(endpoint)));
  const sendable = !waits && Boolean(missed) && maySend(session, endpoint);
  return (
    <>
      {waits && <SendNow endpoint={endpoint} kind={kind} />}
      {sendable && <SendMissed endpoint={id} kind={kind} />}
      {switchedOff && !isLocked(session, health) && (
        <Restart
          plain
          endpoint={endpoint}
          health={health}
          kind={sendable ? "" : kind}
        />
      )}
      {action === "unblock" && !sendable && (
        <EndpointRemedy endpoint={endpoint} condition={condition} />
      )}
      {ended && <DismissEndpoint endpoint={endpoint} />}
    </>
  );
}
