import type { VNode } from "preact";
import { api, send } from "../../api/client";
import type { Event } from "../../api/types";
import { Code } from "../../components/Code";
import { Notice } from "../../components/States";
import { path } from "../../lib/router";
import { readJson } from "../form/fields";
import { EventTrial } from "./EventTrial";

async function match(pattern: string, event: Event) {
  const filter = readJson(pattern.trim() || "{}");
  const base = path`/v1/events/${event.id}`;
  const [result, payload] = await Promise.all([
    api<{ matches: boolean; reason?: string }>("POST", `${base}/match`, {
      body: { filter },
    }),
    send("GET", `${base}/payload`).then((response) => response.text()),
  ]);
  return { ...result, event, payload };
}

export function FilterTrial(props: { filter: string; tenant: string }): VNode {
  return (
    <EventTrial
      tenant={props.tenant}
      subject="pattern"
      inputs={props.filter}
      label="Event to try it on"
      action="Try it on an event"
      run={(event) => match(props.filter, event)}
    >
      {({ matches, reason, event, payload }) => (
        <>
          <Notice
            role="status"
            tone={matches ? "good" : "warn"}
            title={matches ? "It matches" : "It does not match"}
          >
            {reason && "The payload has too many values for this filter. "}
            <code>{event.type}</code> · <code>{event.id}</code>
          </Notice>
          <Code text={payload} label="Payload" />
        </>
      )}
    </EventTrial>
  );
}
