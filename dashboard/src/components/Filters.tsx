import { X } from "lucide";
import type { VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import { now } from "../api/client";
import { useSession } from "../api/session";
import { humanize } from "../lib/format";
import { setQuery, useLocation } from "../lib/router";
import { Icon } from "./Icon";

export interface Filter {
  /** The query parameter, in the URL and in the API. */
  name: string;
  label: string;
  placeholder?: string;
  /** Values and their labels; without them the filter is a text field. */
  options?: Record<string, string>;
  /** The option that applies unless the URL has another, or "any". */
  preset?: string;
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

function valueOf(filter: Filter, query: Record<string, string | undefined>) {
  const value = query[filter.name]?.trim() || (filter.preset ?? "");
  return filter.options && value === "any" ? "" : value;
}

function useApplicable(filters: Filter[]): Filter[] {
  const { tenant } = useSession();
  return filters.filter((filter) => filter !== tenantFilter || !tenant);
}

/** The filters' values from the URL, as the API takes them. */
export function useFilters(
  filters: Filter[],
): Record<string, string | undefined> {
  const { query } = useLocation();
  const values = Object.fromEntries(
    useApplicable(filters).map((one) => [
      one.name,
      valueOf(one, query) || undefined,
    ]),
  );
  const age = values.since;
  const since = useMemo(() => age && sinceTime(age), [age]);
  return since ? { ...values, since } : values;
}

function FilterField(props: { filter: Filter; value: string }): VNode {
  const { filter, value } = props;
  // Text being typed survives a refresh of the page around it.
  const [draft, setDraft] = useState<string | null>(null);
  const apply = ({ currentTarget }: { currentTarget: { value: string } }) => {
    setDraft(null);
    setQuery({
      [filter.name]: currentTarget.value.trim() || (filter.preset && "any"),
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
  const clear = () =>
    setQuery(Object.fromEntries(filters.map(({ name }) => [name, null])));
  return (
    <div class="filters" role="group" aria-label="Filters">
      {shown.map((filter) => (
        <FilterField
          key={filter.name}
          filter={filter}
          value={valueOf(filter, query)}
        />
      ))}
      {filters.some(({ name }) => query[name]) && (
        <button class="quiet" onClick={clear}>
          <Icon of={X} />
          Clear filters
        </button>
      )}
    </div>
  );
}
