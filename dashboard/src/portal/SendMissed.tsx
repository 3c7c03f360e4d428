import { Send } from "lucide";
import type { VNode } from "preact";
import { useAction, useResource } from "../api/resource";
import { can, type Session, useSession } from "../api/session";
import type { Endpoint, List } from "../api/types";
import { ActionButton, DialogButton } from "../components/Buttons";
import { Dialog } from "../components/Dialog";
import { ErrorNotice, Load } from "../components/States";
import { plural } from "../lib/format";
import { withQuery } from "../lib/router";
import { endpointTitle } from "../pages/endpoints/EndpointName";
import { isLocked } from "../pages/endpoints/Restart";
import {
  type Amount,
  amountOf,
  eventsOf,
  formatAmount,
  type MissedRow,
  sumOf,
} from "../pages/missed/model";
import { mayChange } from "../setup/endpoints/model";
import { isOurFault, missedRowsPath, otherWaiting } from "./condition";
import { isStopped, sendMissed } from "./sending";

const mayRestart = (session: Session, endpoint: Endpoint) =>
  mayChange(session, endpoint) && !isLocked(session, endpoint.health);

/** A disabled endpoint takes no events until it is enabled. */
export const maySend = (session: Session, endpoint: Endpoint): boolean =>
  can(session, "manage") &&
  (endpoint.health.state !== "disabled" || mayRestart(session, endpoint));

/** Whether sending also ends the wait of the endpoint's other events. */
function releasesWaiting(session: Session, endpoint: Endpoint): boolean {
  const { health, condition } = endpoint;
  if (health.paused || isOurFault(condition)) return false;
  if (isStopped(endpoint)) return mayRestart(session, endpoint);
  return (
    Boolean(health.not_before) ||
    condition?.state === "failing" ||
    (condition?.state === "blocked" && condition.cause !== "held_delivery") ||
    condition?.cause === "retry_after"
  );
}

/** The missed events, and the waiting ones that go out with them. */
function outgoing(
  session: Session,
  endpoint: Endpoint,
  rows: MissedRow[] = [],
): Amount {
  const { id, condition } = endpoint;
  const missed = amountOf(condition);
  if (!condition || !releasesWaiting(session, endpoint)) return missed;
  const retrying = rows.find((row) => row.id === id)?.retrying;
  return sumOf([missed, otherWaiting({ condition, retrying })]);
}

const send = (session: Session, endpoints: Endpoint[], rows?: MissedRow[]) =>
  sendMissed(
    endpoints,
    endpoints.filter((one) => isStopped(one) && mayRestart(session, one)),
    (one) => outgoing(session, one, rows).events,
  );

function noteOn(session: Session, endpoint: Endpoint): string {
  if (!maySend(session, endpoint)) return "left out, because it is disabled";
  if (endpoint.health.state === "disabled") return "we enable it first";
  if (endpoint.health.paused) return "they wait until it is resumed";
  return isOurFault(endpoint.condition)
    ? "they may wait until we have fixed a problem on our side"
    : "";
}

function Recipient(props: { endpoint: Endpoint; rows?: MissedRow[] }): VNode {
  const { endpoint, rows } = props;
  const session = useSession();
  const note = noteOn(session, endpoint);
  const all = outgoing(session, endpoint, rows);
  const missed = amountOf(endpoint.condition);
  const waiting = { ...all, events: all.events - missed.events };
  const parts = endpoint.condition?.missed_since
    ? `${formatAmount(missed)} missed${waiting.events ? ` and ${formatAmount(waiting)} waiting` : ""}`
    : `${formatAmount(all)} waiting`;
  return (
    <li>
      <strong>{endpointTitle(endpoint)}</strong>: {parts}
      {note && ` (${note})`}
    </li>
  );
}

const maxNamed = 8;

function SendDialog(props: { endpoint?: string; close: () => void }): VNode {
  const session = useSession();
  const query = props.endpoint ? { ids: props.endpoint } : { missed: "true" };
  const list = useResource<List<Endpoint>>(
    withQuery("/v1/endpoints", { ...query, limit: 250 }),
  );
  const endpoints = list.data?.data.filter((one) => maySend(session, one));
  const missed = useResource<List<MissedRow>>(missedRowsPath);
  const rows = missed.data?.data;
  const total = sumOf(
    endpoints?.map((one) => outgoing(session, one, rows)) ?? [],
  );
  const ready = endpoints && rows && total.events > 0;
  const theirs = endpoints?.some((one) => !isOurFault(one.condition));
  const { run, busy, error } = useAction();
  const submit = async () => {
    if (ready && (await run(() => send(session, endpoints, rows))))
      props.close();
  };
  return (
    <Dialog
      title="Send missed events"
      onClose={props.close}
      onSubmit={() => void submit()}
      footer={
        <>
          <button type="button" onClick={props.close}>
            Go back
          </button>
          {ready && (
            <button type="submit" class="primary" aria-disabled={busy}>
              Send {eventsOf(total)}
            </button>
          )}
        </>
      }
    >
      <Load of={list}>
        {({ data, has_more }) => (
          <ul class="missed-kinds">
            {data.slice(0, maxNamed).map((one) => (
              <Recipient key={one.id} endpoint={one} rows={rows} />
            ))}
            {data.length > maxNamed && (
              <li>
                and {plural(data.length - maxNamed, "more endpoint")}
                {has_more && ". Repeat this afterwards for the rest"}
              </li>
            )}
            {!data.length && <li>There is nothing left to send.</li>}
          </ul>
        )}
      </Load>
      <p class="muted">
        {theirs && "Make sure that your server works again. "}
        We start with the oldest events, but new ones do not wait for them and
        may arrive first. Each keeps its <code>webhook-id</code>, so you can
        skip any that you have already processed.
      </p>
      <ErrorNotice error={error ?? missed.error} />
    </Dialog>
  );
}

/** For one endpoint (an id), or for all that have missed events. */
export function SendMissed(props: { endpoint?: string; kind: string }): VNode {
  const label = props.endpoint
    ? "Send missed events"
    : "Send all missed events";
  return (
    <DialogButton label={label} icon={Send} kind={props.kind}>
      {(close) => <SendDialog endpoint={props.endpoint} close={close} />}
    </DialogButton>
  );
}

/** Ends a wait. */
export function SendNow(props: { endpoint: Endpoint; kind: string }): VNode {
  const session = useSession();
  return (
    <ActionButton
      label="Send now"
      icon={Send}
      kind={props.kind}
      done="We are sending the waiting events."
      action={() => send(session, [props.endpoint])}
    />
  );
}
