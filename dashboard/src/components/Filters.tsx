import { X } from "lucide";
import type { VNode } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { now } from "../api/client";
import { useSession } from "../api/session";
import { humanize } from "../lib/format";
import { type Query, setQuery, useLocation } from "../lib/router";
import { useSignal } from "../lib/signal";
import { Icon } from "./Icon";
import { formatTime, utc } from "./Time";
import "./filters.css";

export interface Filter {
  /** The query parameter, in the URL and in the API. */
  name: string;
  label: string;
  placeholder?: string;
  /** Values and their labels; without them the filter is a text field. */
  options?: Record<string, string>;
}

export const optionsOf = (values: readonly string[]): Record<string, string> =>
  Object.fromEntries(values.map((value) => [value, humanize(value)]));

const ageHours = new Map([
  ["1h", 1],
  ["24h", 24],
  ["7d", 168],
  ["30d", 720],
]);

/** Turns an age such as "24h" into a time, and leaves a time as it is. */
export function sinceTime(value: string): string {
  const hours = ageHours.get(value);
  return hours ? new Date(now() - hours * 3_600_000).toISOString() : value;
}

export const sinceOptions: Record<string, string> = {
  "1h": "Last hour",
  "24h": "Last 24 hours",
  "7d": "Last 7 days",
  "30d": "Last 30 days",
};

/** A recent period, or From and To times; sets `since` and `until`. */
export const sinceFilter: Filter = {
  name: "since",
  label: "Time",
  options: sinceOptions,
};
/** Hidden from a session that has only one tenant. */
export const tenantFilter: Filter = { name: "tenant", label: "Tenant" };
export const typeFilter: Filter = {
  name: "type",
  label: "Event type",
  placeholder: "order.*",
};
export const endpointFilter: Filter = {
  name: "endpoint",
  label: "Endpoint",
  placeholder: "ep_…",
};

type Values = Record<string, string | undefined>;

const isPeriod = (filter: Filter) => filter.name === "since";

function valueOf(filter: Filter, query: Values) {
  const value = query[filter.name]?.trim() ?? "";
  // Bookmarks from 0.2.0 can have `since=any`.
  return isPeriod(filter) && value === "any" ? "" : value;
}

function useApplicable(filters: Filter[]): Filter[] {
  const { tenant } = useSession();
  return filters.filter((filter) => filter !== tenantFilter || !tenant);
}

/** The filters' values from the URL, as the API takes them. */
export function useFilters(filters: Filter[]): Values {
  const { query } = useLocation();
  const values = Object.fromEntries(
    useApplicable(filters).map((one) => [
      one.name,
      valueOf(one, query) || undefined,
    ]),
  );
  const age = values.since;
  const since = useMemo(() => age && sinceTime(age), [age]);
  const until = filters.some(isPeriod) && query.until?.trim();
  return { ...values, ...(since && { since }), ...(until && { until }) };
}

/** Edits an RFC 3339 time, or "" for none, in the chosen time zone. */
export function TimeField(props: {
  label: string;
  value: string;
  set: (value: string) => void;
  class?: string;
}): VNode {
  const inUtc = useSignal(utc);
  const input = useRef<HTMLInputElement>(null);
  const ms = Date.parse(sinceTime(props.value));
  // Set only when the value changes, so a refresh keeps a half-typed time.
  useLayoutEffect(() => {
    const text = Number.isNaN(ms) ? "" : formatTime(ms).slice(0, 19);
    if (input.current && input.current !== document.activeElement)
      input.current.value = text.replace(" ", "T");
  }, [props.value, inUtc]);
  const apply = ({ value, validity }: HTMLInputElement) => {
    if (!validity.valid) return;
    props.set(value && new Date(value + (inUtc ? "Z" : "")).toISOString());
  };
  return (
    <label class={props.class}>
      <span>{props.label + (inUtc ? " (UTC)" : "")}</span>
      <input
        ref={input}
        type="datetime-local"
        step={1}
        min="1970-01-01T00:00"
        max="9999-12-31T00:00"
        onChange={(event) => apply(event.currentTarget)}
      />
    </label>
  );
}

function PeriodField(props: { filter: Filter; value: string }): VNode {
  const { filter, value } = props;
  const { until = "" } = useLocation().query;
  const [opened, setOpened] = useState(false);
  const custom = opened || until !== "" || (value && !ageHours.has(value));
  const setSince = (since: string, others?: Query) =>
    setQuery({ since, ...others });
  const choose = (option: string) => {
    setOpened(option === "custom");
    if (option !== "custom") setSince(option, { until: null });
    else if (value) setSince(sinceTime(value));
  };
  const options = { "": "Any", ...filter.options, custom: "From and to…" };
  return (
    <>
      <label>
        <span>{filter.label}</span>
        <select
          aria-label={filter.label}
          value={custom ? "custom" : value}
          onChange={(event) => choose(event.currentTarget.value)}
        >
          {Object.entries(options).map(([option, label]) => (
            <option key={option} value={option}>
              {label}
            </option>
          ))}
        </select>
      </label>
      {custom && (
        <>
          <TimeField class="time" label="From" value={value} set={setSince} />
          <TimeField
            class="time"
            label="To"
            value={until}
            set={(time) => setQuery({ until: time })}
          />
        </>
      )}
    </>
  );
}

function FilterField(props: { filter: Filter; value: string }): VNode {
  const { filter, value } = props;
  // Text being typed survives a refresh of the page around it.
  const [draft, setDraft] = useState<string | null>(null);
  const apply = ({ currentTarget }: { currentTarget: { value: string } }) => {
    setDraft(null);
    setQuery({
      [filter.name]: currentTarget.value.trim(),
    });
  };
  const options = filter.options && {
    "": "Any",
    ...(value && { [value]: value }),
    ...filter.options,
  };
  return (
    <label>
      <span>{filter.label}</span>
      {options ? (
        <select aria-label={filter.label} value={value} onChange={apply}>
          {Object.entries(options).map(([option, label]) => (
            <option key={option} value={option}>
              {label}
            </option>
          ))}
        </select>
      ) : (
        <input
          value={draft ?? value}
          placeholder={filter.placeholder}
          spellcheck={false}
          autocapitalize="off"
          onInput={(event) => setDraft(event.currentTarget.value)}
          onChange={apply}
        />
      )}
    </label>
  );
}

/** Edits the filters in the URL. */
export function FilterBar({ filters }: { filters: Filter[] }): VNode {
  const { query } = useLocation();
  const shown = useApplicable(filters);
  const names = filters.flatMap((filter) =>
    isPeriod(filter) ? ["since", "until"] : [filter.name],
  );
  const clear = () =>
    setQuery(Object.fromEntries(names.map((name) => [name, null])));
  return (
    <div class="filters" role="group" aria-label="Filters">
      {shown.map((filter) => {
        const Field = isPeriod(filter) ? PeriodField : FilterField;
        const value = valueOf(filter, query);
        return <Field key={filter.name} filter={filter} value={value} />;
      })}
      {names.some((name) => query[name]) && (
        <button class="quiet" onClick={clear}>
          <Icon of={X} />
          Clear filters
        </button>
      )}
    </div>
  );
}
