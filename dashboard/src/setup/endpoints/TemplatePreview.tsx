import type { VNode } from "preact";
import { api } from "../../api/client";
import type { Event } from "../../api/types";
import { Code, Headers } from "../../components/Code";
import { Notice } from "../../components/States";
import { path } from "../../lib/router";
import { readJson, type Values } from "../form/fields";
import { EventTrial } from "./EventTrial";

interface Preview {
  headers: Record<string, string>;
  body?: string;
  body_base64?: string;
}

async function render(values: Values, event: Event) {
  const template = readJson(values.template?.trim() || "{}");
  const preview = await api<Preview>(
    "POST",
    path`/v1/events/${event.id}/preview`,
    { body: { template, endpoint: values.id } },
  );
  return { ...preview, event };
}

/** The request that the template in the endpoint form gives for an event. */
export function TemplatePreview({ values }: { values: Values }): VNode {
  return (
    <EventTrial
      tenant={values.tenant?.trim() ?? ""}
      subject="template"
      inputs={values.template}
      label="Event to preview"
      action="Preview"
      run={(event) => render(values, event)}
    >
      {({ event, headers, body, body_base64: base64 }) => (
        <>
          <Notice
            role="status"
            tone="good"
            title={
              values.kind === "http" ? `${values.method} request` : "Message"
            }
          >
            <code>{event.type}</code> · <code>{event.id}</code>
          </Notice>
          <Headers headers={headers} label="Request headers" />
          <Code text={body ?? base64 ?? ""} label="Request body" />
          <small>
            {base64 && "The body is binary, and shown in Base64. "}
            Nothing was sent. Signatures and unsaved changes in other sections
            are left out.
          </small>
        </>
      )}
    </EventTrial>
  );
}
