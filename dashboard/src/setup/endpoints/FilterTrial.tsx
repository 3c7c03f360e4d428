import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, ApiError, send } from "../../api/client";
import { useLoader } from "../../api/resource";
import type { Event, List } from "../../api/types";
import { Code } from "../../components/Code";
import { Load, Notice } from "../../components/States";
import { path, withQuery } from "../../lib/router";
import { readJson } from "../form/fields";

interface Trial {
  filter: string;
  tenant: string;
  event: string;
}

async function findEvent({ tenant, event }: Trial): Promise<Event> {
  const id = event.trim();
  if (id) return api("GET", withQuery(path`/v1/events/${id}`, { tenant }));
  const query = { tenant, limit: 1 };
  const list = await api<List<Event>>("GET", withQuery("/v1/events", query));
  if (list.data[0]) return list.data[0];
  throw new ApiError("There is no event to try it on yet.", 404);
}

/** Puts the causes of a validation error into its message. */
function explain(error: unknown): never {
  if (!(error instanceof ApiError))
    throw new ApiError(`The pattern ${(error as Error).message}`, 422);
  const causes = error.errors.map(
    ({ pointer, detail }) => `${pointer.slice(1)}: ${detail}`,
  );
  throw causes.length ? new ApiError(causes.join("; "), 422) : error;
}

async function run(trial: Trial) {
  const filter = readJson(trial.filter.trim() || "{}");
  const event = await findEvent(trial);
  const base = path`/v1/events/${event.id}`;
  const [result, payload] = await Promise.all([
    api<{ matches: boolean; reason?: string }>("POST", `${base}/match`, {
      body: { filter },
    }),
    send("GET", `${base}/payload`).then((response) => response.text()),
  ]);
  return { ...result, event, payload };
}

/** Evaluates the filter being edited on a stored event. Nothing is sent. */
export function FilterTrial(props: { filter: string; tenant: string }): VNode {
  const [event, setEvent] = useState("");
  const [tried, setTried] = useState({ inputs: "", count: 0 });
  const trial = { ...props, event };
  const inputs = JSON.stringify(trial);
  const start = () => setTried({ inputs, count: tried.count + 1 });
  // A result disappears as soon as it no longer describes the inputs.
  const current = tried.inputs === inputs;
  const result = useLoader(current ? String(tried.count) : null, () =>
    run(trial).catch(explain),
  );
  return (
    <div class="stack trial">
      <div class="row">
        <input
          aria-label="Event to try it on"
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
          Try it on an event
        </button>
      </div>
      {current && (
        <Load of={result}>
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
        </Load>
      )}
    </div>
  );
}
