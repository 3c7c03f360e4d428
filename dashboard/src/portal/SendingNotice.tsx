import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { refreshAll, useLoader } from "../api/resource";
import { ErrorNotice, Notice } from "../components/States";
import { formatCount, plural } from "../lib/format";
import { useSignal } from "../lib/signal";
import { loadOutcome, type Outcome, type Sending, sending } from "./sending";

function Result({
  outcome,
  total,
}: {
  outcome: Outcome;
  total: number;
}): VNode | null {
  const close = <button onClick={() => (sending.value = null)}>Close</button>;
  const shared = { role: "status", actions: close } as const;
  switch (outcome.stage) {
    case "sending":
      return (
        <Notice role="status" tone="info" title="Sending your events">
          <div class="progress">
            <progress
              aria-label="Progress"
              max={total || 1}
              {...(total > 0 && { value: outcome.sent })}
            />
            {total > 0 &&
              `${formatCount(outcome.sent)} of ${formatCount(total)}`}
          </div>
          We keep sending if you leave this page.
        </Notice>
      );
    case "waiting":
      return (
        <Notice {...shared} tone="warn" title="The events have not arrived yet">
          The endpoint is paused or failing, or it asked us to wait. We keep the
          events, and send them as soon as we can.
        </Notice>
      );
    case "failed":
      return (
        <Notice {...shared} tone="bad" title="Not every event has arrived">
          We tried again, but {plural(outcome.missed, "event is", "events are")}{" "}
          still missed. The endpoint's deliveries show what your server
          responded.
        </Notice>
      );
    case "outdated":
      return null;
    case "delivered":
      return (
        <Notice {...shared} tone="good" title="Your events were delivered">
          Your server accepted the events that we sent again.
        </Notice>
      );
  }
}

function Progress({ of }: { of: Sending }): VNode {
  const element = useRef<HTMLDivElement>(null);
  const previous = useRef<Outcome["stage"]>("sending");
  const { data, error, reload } = useLoader(
    "outcome",
    (signal) => loadOutcome(of, signal),
    previous.current === "sending" ? 1000 : 3000,
  );
  const outcome = data ?? { stage: "sending", sent: 0 };
  useLayoutEffect(() => {
    // After a failure, the count also falls if the events are dismissed.
    if (previous.current === "failed" || outcome.stage === "outdated")
      sending.value = null;
    if (outcome.stage !== "sending") refreshAll();
    previous.current = outcome.stage;
  }, [outcome.stage]);
  useLayoutEffect(() => {
    // An endpoint was deleted, so the outcome will never be known.
    if (error?.status === 404) sending.value = null;
  }, [error]);
  useEffect(() => {
    element.current?.scrollIntoView({ block: "nearest" });
    return () => {
      if (previous.current === "delivered" && sending.value === of)
        sending.value = null;
    };
  }, []);
  return (
    <div ref={element} class="stack">
      <ErrorNotice error={error} retry={reload} />
      <Result
        outcome={outcome}
        total={[...of.counts.values()].reduce((sum, count) => sum + count, 0)}
      />
    </div>
  );
}

/** The progress and result of the latest sending, if it includes `endpoint`. */
export function SendingNotice({
  endpoint,
}: {
  endpoint?: string;
}): VNode | null {
  const current = useSignal(sending);
  if (!current || (endpoint && !current.counts.has(endpoint))) return null;
  return <Progress key={current.startedAt} of={current} />;
}
