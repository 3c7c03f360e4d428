import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { api, ApiError } from "../../api/client";
import { useLoader } from "../../api/resource";
import type { Event, List } from "../../api/types";
import { Load } from "../../components/States";
import { hasPayload } from "../../lib/payloads";
import { path, withQuery } from "../../lib/router";

interface Props<T> {
  tenant: string;
  /** What is tried, as errors call it. */
  subject: string;
  /** Everything besides the event that the result depends on. */
  inputs: unknown;
  /** The labels of the event's input and of the button. */
  label: string;
  action: string;
  run: (event: Event) => Promise<T>;
  children: (result: T) => ComponentChildren;
}

async function findEvent(tenant: string, id: string): Promise<Event> {
  if (id) return api("GET", withQuery(path`/v1/events/${id}`, { tenant }));
  const query = { tenant, limit: 100 };
  const list = await api<List<Event>>("GET", withQuery("/v1/events", query));
  const event = list.data.find(hasPayload);
  if (event) return event;
  throw new ApiError(
    list.data.length
      ? "The payloads of the newest events have expired or were erased. Publish another event to try it on."
      : "There is no event to try it on yet.",
    404,
  );
}

/** Puts the causes of a validation error into its message. */
function explain(subject: string, error: unknown): never {
  if (!(error instanceof ApiError))
    throw new ApiError(`The ${subject} ${(error as Error).message}`, 422);
  const causes = error.errors.map(
    ({ pointer, detail }) => `${pointer.slice(1)}: ${detail}`,
  );
  throw causes.length ? new ApiError(causes.join("; "), 422) : error;
}

/** Tries a setting that is being edited on a stored event. Nothing is sent. */
export function EventTrial<T>(props: Props<T>): VNode {
  const [event, setEvent] = useState("");
  const [tried, setTried] = useState({ inputs: "", count: 0 });
  const inputs = JSON.stringify([props.inputs, props.tenant, event]);
  const start = () => setTried({ inputs, count: tried.count + 1 });
  // A result disappears as soon as it no longer describes the inputs.
  const current = tried.inputs === inputs;
  const result = useLoader(current ? String(tried.count) : null, () =>
    findEvent(props.tenant, event.trim())
      .then(props.run)
      .catch((error: unknown) => explain(props.subject, error)),
  );
  return (
    <div class="stack trial">
      <div class="row">
        <input
          aria-label={props.label}
          placeholder="Event id, or empty for the newest"
          spellcheck={false}
          value={event}
          onInput={({ currentTarget }) => setEvent(currentTarget.value)}
          onKeyDown={(key) => {
            if (key.key !== "Enter") return;
            key.preventDefault();
            start();
          }}
        />
        <button type="button" onClick={start}>
          {props.action}
        </button>
      </div>
      {current && <Load of={result}>{props.children}</Load>}
    </div>
  );
}
