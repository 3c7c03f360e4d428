import type { VNode } from "preact";
import { api, now } from "../api/client";
import { live, type Resource, useLoader } from "../api/resource";
import { useCan } from "../api/session";
import type { List, MissedTotals } from "../api/types";
import { Card } from "../components/Layout";
import { Loading, Notice, sentence } from "../components/States";
import { plural } from "../lib/format";
import { href } from "../lib/router";
import { useSignal } from "../lib/signal";
import {
  endpointHref,
  endpointTitle,
  useEndpoint,
} from "../pages/endpoints/EndpointName";
import { EndpointBadges } from "../pages/endpoints/EndpointsPage";
import { DismissButton } from "../pages/missed/Dismiss";
import {
  eventsOf,
  formatAmount,
  missedEvents,
  type MissedRow,
  sumOf,
} from "../pages/missed/model";
import {
  countOf,
  problemRefreshMs,
  type Problems,
  useIsCurrent,
} from "../pages/problems/model";
import { isOurFault, otherWaiting, toneOf } from "./condition";
import { SendingNotice } from "./SendingNotice";
import { SendMissed } from "./SendMissed";
import { TroubleActions, TroubleText } from "./Trouble";

export const maxListed = 100;

interface Report extends Problems {
  /** The problems, and then the other endpoints that have missed events. */
  data: MissedRow[];
  missed: MissedTotals;
  seenAt: string;
}

async function loadReport(signal: AbortSignal): Promise<Report> {
  const get = <T,>(list: string) =>
    api<T>("GET", `${list}?kind=endpoint&limit=${maxListed}`, { signal });
  const seenAt = new Date(now()).toISOString();
  const [problems, missed] = await Promise.all([
    get<Problems>("/v1/problems"),
    get<List<MissedRow> & { totals: MissedTotals }>("/v1/missed"),
  ]);
  const rows = new Map<string, MissedRow>(
    [...problems.data, ...missed.data].map((row) => [row.id, row]),
  );
  return {
    ...problems,
    data: [...rows.values()],
    has_more: problems.has_more || missed.has_more,
    missed: missed.totals,
    seenAt,
  };
}

/** In place of a verdict that could be out of date. */
export function UnknownStatus({ of }: { of: Resource<unknown> }): VNode {
  const cause = useSignal(live)
    ? "We have not been able to check your endpoints lately."
    : "Updates of this page are paused.";
  return (
    <Notice
      tone="warn"
      role={of.error ? "alert" : "status"}
      title="The current status is unknown"
      actions={<button onClick={of.reload}>Try again</button>}
    >
      {of.error ? sentence(of.error.message) : cause}
    </Notice>
  );
}

function AllMissed({ missed, seenAt }: Report): VNode {
  return (
    <>
      <SendMissed kind="primary" />
      <DismissButton
        selection={{ all: true }}
        amount={missed}
        retrying={missed.retrying}
        subject="your endpoints"
        before={seenAt}
      />
    </>
  );
}

/** Accounts for every event that the listed problems keep from arriving. */
function undelivered({ data, missed, has_more: cut }: Report): string {
  const { events, more } = sumOf(data.map(otherWaiting));
  const waiting = { events, more: more || cut };
  const verb = events === 1 && !waiting.more ? "is" : "are";
  if (!missed.events)
    return events ? `${eventsOf(waiting)} ${verb} waiting.` : "";
  const others = events
    ? `, and ${formatAmount(waiting)} more ${verb} waiting`
    : "";
  return `You have ${missedEvents(missed)}${others}.`;
}

/** For missed events at endpoints that have no problem. */
function adviceOn(
  { events, retrying }: MissedTotals,
  manages: boolean,
): string {
  const failed = `${events === 1 ? "It did" : "They did"} not reach your server.`;
  if (events === retrying) return `${failed} We retry automatically.`;
  return manages
    ? `${failed} Send what you still need, and dismiss the rest.`
    : failed;
}

function Verdict({ report }: { report: Report }): VNode {
  const { data, missed } = report;
  const manages = useCan("manage");
  const [worst] = data;
  if (!worst)
    return (
      <Notice tone="good" title="Everything is working">
        No endpoint has a problem, and no event is missed.
      </Notice>
    );
  const listed = data.filter(({ condition }) => condition.state !== "ok");
  const ours = listed.filter(({ condition }) => isOurFault(condition)).length;
  // Those beyond the list are not blamed on the customer if none in it is.
  const theirs = listed.length > ours ? countOf(report) - ours : 0;
  const title =
    theirs > 0
      ? plural(theirs, "endpoint needs attention", "endpoints need attention")
      : ours > 0
        ? "There is a problem on our side"
        : missed.events === missed.retrying
          ? `We are retrying ${eventsOf(missed)}`
          : `You have ${missedEvents(missed)}`;
  const decisive = data.find((row) => isOurFault(row.condition) === !theirs);
  const several = missed.endpoints > 1 && (theirs > 0 || !ours);
  return (
    <Notice
      tone={toneOf((decisive ?? worst).condition)}
      title={title}
      actions={manages && several && <AllMissed {...report} />}
    >
      {theirs > 0 && ours > 0 && "There is also a problem on our side. "}
      {theirs === 0 &&
        ours > 0 &&
        "Your events are delayed, and we keep them. "}
      {countOf(report) > 0 ? undelivered(report) : adviceOn(missed, manages)}
    </Notice>
  );
}

function Item({ row, only }: { row: MissedRow; only: boolean }): VNode {
  const { id, url, description, condition } = row;
  const { data } = useEndpoint(id, `${condition.state} ${condition.cause}`);
  return (
    <li class="problem">
      <div class="condition">
        <div class="problem-name">
          <a class="row-link" href={endpointHref(id)}>
            {endpointTitle({ url: url ?? id, description: description ?? "" })}
          </a>
          <EndpointBadges condition={condition} />
        </div>
        <TroubleText
          condition={condition}
          retrying={row.retrying}
          endpoint={data}
        />
      </div>
      <div class="row">
        {data && (
          <TroubleActions
            endpoint={data}
            condition={condition}
            kind={only ? "primary" : ""}
          />
        )}
      </div>
    </li>
  );
}

/** The verdict, and up to `limit` endpoints that need attention. */
export function Status({ limit }: { limit: number }): VNode {
  const report = useLoader("status", loadReport, problemRefreshMs);
  const current = useIsCurrent(report);
  const { data, error } = report;
  if (!data && !error) return <Loading />;
  return (
    <>
      <div class="verdict stack">
        {!current && <UnknownStatus of={report} />}
        {data && (current || data.data.length > 0) && <Verdict report={data} />}
      </div>
      <SendingNotice />
      {data && data.data.length > 0 && (
        <Card flush>
          <ul class="problems troubles" aria-label="Problems">
            {data.data.slice(0, limit).map((row) => (
              <Item key={row.id} row={row} only={data.data.length === 1} />
            ))}
          </ul>
          {(data.has_more || data.data.length > limit) && (
            <p class="pager">
              These are the worst {limit}.{" "}
              {limit < maxListed && <a href={href("/problems")}>Show more</a>}
            </p>
          )}
        </Card>
      )}
    </>
  );
}
