import { RotateCw } from "lucide";
import type { VNode } from "preact";
import { api } from "../../api/client";
import { useCan } from "../../api/session";
import type { Delivery, Event } from "../../api/types";
import { ActionButton, ConfirmButton } from "../../components/Buttons";
import { hasPayload } from "../../lib/payloads";
import { href, path } from "../../lib/router";
import { replayNote } from "../recovery/replayNote";

export function DeliveryActions(props: {
  delivery: Delivery;
  /** Its event, if the page has it. */
  event?: Event;
  small?: boolean;
}): VNode | null {
  const { id, state } = props.delivery;
  const note = replayNote(props.delivery);
  const link = note && (
    <a href={href(path`/deliveries/${note.id}`)}>{note.text}</a>
  );
  if (!useCan("manage")) return link ?? null;
  const size = props.small ? "small" : "";
  const ended = ["succeeded", "failed", "cancelled"].includes(state);
  return (
    <>
      {link}
      {!(note && ended) &&
        (!props.event || hasPayload(props.event)) &&
        ["retrying", "failed", "cancelled"].includes(state) && (
          <ActionButton
            label="Retry now"
            icon={RotateCw}
            kind={size}
            done="The delivery is queued again."
            action={() => api("POST", path`/v1/deliveries/${id}/retry`)}
          />
        )}
      {!ended && (
        <ConfirmButton
          label="Cancel"
          kind={`${size} danger`}
          title="Cancel delivery"
          done="The delivery is cancelled."
          action={() => api("POST", path`/v1/deliveries/${id}/cancel`)}
        >
          No further attempt is made, and deliveries that wait behind it
          continue. You can retry it later.
        </ConfirmButton>
      )}
    </>
  );
}
