import type { ComponentChildren, VNode } from "preact";
import type { Condition } from "../../api/types";
import { conditionTones } from "../../components/Badge";
import { Notice } from "../../components/States";
import { Time } from "../../components/Time";
import { formatCount } from "../../lib/format";
import { href, path } from "../../lib/router";
import type { Problem } from "./model";
import "./problems.css";

interface Props {
  kind: Problem["kind"];
  condition: Condition;
}

/** Such as "38 undelivered events wait for you". */
function affectedEvents({ kind, condition }: Props): string[] {
  const { waiting = 0, lost = 0, more, cause, action } = condition;
  // Events that have passed their own expiry cannot be sent again.
  const recoverable =
    cause !== "expired" && (action === "recover" || action === "enable");
  const phrase = (count: number, one: string, many: string) =>
    count === 0
      ? []
      : more && count >= waiting && count >= lost
        ? [`${formatCount(count)} or more ${many}`]
        : [`${formatCount(count)} ${count === 1 ? one : many}`];
  if (kind === "source")
    return [
      ...phrase(lost, "request was rejected", "requests were rejected"),
      ...phrase(waiting, "row waits", "rows wait"),
    ];
  return [
    ...(!recoverable
      ? phrase(lost, "event was not delivered", "events were not delivered")
      : phrase(
          lost,
          "undelivered event waits for you",
          "undelivered events wait for you",
        )),
    ...phrase(waiting, "event is pending", "events are pending"),
  ];
}

/** The server's words for a condition that is not ok. */
export function ConditionText(props: Props): VNode {
  const { message, remedy, since, blocked_by: blocker } = props.condition;
  return (
    <>
      <p>{message}</p>
      <ul class="condition-facts">
        {affectedEvents(props).map((text, index) => (
          <li key={index}>
            <b>{text}</b>
          </li>
        ))}
        {since && (
          <li>
            Began <Time at={since} />
          </li>
        )}
        {blocker && (
          <li>
            Blocked by{" "}
            <a class="mono" href={href(path`/deliveries/${blocker}`)}>
              {blocker}
            </a>
          </li>
        )}
      </ul>
      <p class="muted">{remedy}</p>
    </>
  );
}

/** The problem of the endpoint or source that a page is about, if any. */
export function ConditionNotice(
  props: Props & { actions: ComponentChildren; children?: ComponentChildren },
): VNode | null {
  const { state } = props.condition;
  if (state === "ok") return null;
  return (
    <Notice
      tone={state === "disabled" ? "bad" : conditionTones[state]}
      title={`This ${props.kind} is ${state}`}
      actions={props.actions}
    >
      <div class="condition">
        <ConditionText {...props} />
        {props.children}
      </div>
    </Notice>
  );
}
