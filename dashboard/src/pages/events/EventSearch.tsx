import { SearchX } from "lucide";
import type { VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { api, type ApiError, toApiError } from "../../api/client";
import { Empty, ErrorNotice, Notice } from "../../components/States";
import { plural } from "../../lib/format";
import type { Query } from "../../lib/router";
import { EventTable, type ListedEvent } from "./EventTable";
import "./events.css";

interface SearchPage {
  data: ListedEvent[];
  next_cursor: string | null;
  progress: {
    searched: number;
    skipped: number;
    stage: string;
    fraction: number;
  };
}

/** The pages so far, as one. */
interface Search extends SearchPage {
  state: "running" | "paused" | "complete";
  error?: ApiError;
}

/** The search pauses after this many more matches. */
const matchesPerRun = 25;

const start: Search = {
  data: [],
  next_cursor: null,
  progress: { searched: 0, skipped: 0, stage: "all", fraction: 0 },
  state: "running",
};

function append(old: Search, page: SearchPage, wanted: number): Search {
  const data = [...old.data, ...page.data];
  const more = data.length < wanted ? "running" : "paused";
  return {
    data: data.toSorted((a, b) => (a.id < b.id ? 1 : -1)),
    next_cursor: page.next_cursor,
    progress: {
      ...page.progress,
      searched: old.progress.searched + page.progress.searched,
      skipped: old.progress.skipped + page.progress.skipped,
    },
    state: page.next_cursor ? more : "complete",
  };
}

function useSearch(criteria: Query) {
  const [search, setSearch] = useState(start);
  const running = useRef<AbortController | null>(null);
  const run = async (from: Search) => {
    const { signal } = (running.current = new AbortController());
    const wanted = from.data.length + matchesPerRun;
    let now: Search = { ...from, state: "running", error: undefined };
    setSearch(now);
    while (now.state === "running") {
      const limit = wanted - now.data.length;
      const body = { ...criteria, limit, cursor: now.next_cursor };
      try {
        const options = { body, signal };
        const page = await api<SearchPage>(
          "POST",
          "/v1/events/search",
          options,
        );
        now = append(now, page, wanted);
      } catch (error) {
        now = { ...now, state: "paused", error: toApiError(error) };
      }
      if (signal.aborted) return;
      setSearch(now);
    }
  };
  useLayoutEffect(() => {
    void run(start);
    return () => running.current?.abort();
  }, [JSON.stringify(criteria)]);
  const stop = () => {
    running.current?.abort();
    setSearch((old) => ({ ...old, state: "paused" }));
  };
  return { search, stop, resume: () => void run(search) };
}

function describe({ data, progress, state }: Search): string {
  const parts = [
    `${plural(data.length, "match", "matches")} in ${plural(progress.searched, "event")}`,
    state === "complete" ? ". The search is complete." : " so far.",
    state !== "complete" &&
      progress.stage === "unrouted" &&
      " What remains is a slower scan for older events that no endpoint got.",
    progress.skipped > 0 &&
      ` Too large to search: ${plural(progress.skipped, "event")}.`,
  ];
  return parts.filter(Boolean).join("");
}

/** Runs a search request by request, and shows its matches as they come. */
export function EventSearch({ criteria }: { criteria: Query }): VNode {
  const { search, stop, resume } = useSearch(criteria);
  const { data, state, error } = search;
  const running = state === "running";
  const refused = error && error.status >= 400 && error.status < 429;
  return (
    <>
      {error && (
        <div class="search-error">
          {error.errors.length > 0 ? (
            <Notice tone="bad" role="alert" title="The search is not valid">
              {error.errors.map(({ pointer, detail }) => (
                <p key={pointer + detail}>
                  <code>{pointer.slice(1)}</code> {detail}
                </p>
              ))}
            </Notice>
          ) : (
            <ErrorNotice error={error} />
          )}
        </div>
      )}
      {!refused && (
        <div class="row search-status">
          <p role="status">{describe(search)}</p>
          {state !== "complete" && (
            <>
              <progress
                aria-label="Search progress"
                max={1}
                value={search.progress.fraction}
              />
              <button class="small" onClick={running ? stop : resume}>
                {running ? "Stop" : "Continue"}
              </button>
            </>
          )}
        </div>
      )}
      {data.length > 0 && <EventTable rows={data} />}
      {data.length === 0 && state === "complete" && (
        <Empty icon={SearchX} title="No matches">
          Change or clear the filters to see more. Erased and expired payloads
          are not searched.
        </Empty>
      )}
    </>
  );
}
