import { Send } from "lucide";
import type { VNode } from "preact";
import { api, ApiError } from "../../api/client";
import { useCan } from "../../api/session";
import type { Endpoint } from "../../api/types";
import { ConfirmButton } from "../../components/Buttons";
import { path } from "../../lib/router";
import { EndpointName } from "../endpoints/EndpointName";

async function resend(event: string, endpoint: string) {
  // A replay would accept a disabled endpoint and then skip it.
  const { health } = await api<Endpoint>(
    "GET",
    path`/v1/endpoints/${endpoint}`,
  );
  if (health.state === "disabled")
    throw new ApiError("The endpoint is disabled. Enable it first.", 409);
  await api("POST", path`/v1/events/${event}/replay`, {
    body: { endpoint_ids: [endpoint] },
  });
}

/** Sends one event to one endpoint as a new delivery. Both are ids. */
export function ResendButton(props: {
  event: string;
  endpoint: string;
  kind?: string;
}): VNode | null {
  const { event, endpoint, kind = "small" } = props;
  if (!useCan("manage")) return null;
  return (
    <ConfirmButton
      label="Resend"
      icon={Send}
      kind={kind}
      title="Resend event"
      done="The event is queued for this endpoint."
      action={() => resend(event, endpoint)}
    >
      The event is sent to <EndpointName id={endpoint} /> only, whatever it
      subscribes to. It has a new <code>webhook-id</code>, so a receiver that
      already has the event processes it again.
    </ConfirmButton>
  );
}
