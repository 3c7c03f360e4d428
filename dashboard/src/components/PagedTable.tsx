import { SearchX } from "lucide";
import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { api } from "../api/client";
import { useLoader } from "../api/resource";
import type { List } from "../api/types";
import { type Query, setQuery, useLocation, withQuery } from "../lib/router";
import { Empty, Load } from "./States";
import { Table, type TableProps } from "./Table";

interface PagedProps {
  /** An API list, such as /v1/events. */
  path: string;
  /** From useFilters. */
  filters?: Query;
  /** Parameters that the page itself sets. */
  fixed?: Query;
  refreshMs?: number;
  /** Shown if the list is empty without any filter. */
  empty: ComponentChildren;
  /** More advice for when a scan has found nothing yet. */
  scanHint?: ComponentChildren;
}

// Each request scans a bounded number of rows, so a page can be empty although
// matches follow.
const maxEmptyPages = 5;

async function loadPage<T>(path: string, query: Query, signal: AbortSignal) {
  const get = (cursor: Query[string]) =>
    api<List<T>>("GET", withQuery(path, { ...query, cursor }), { signal });
  const first = await get(query.cursor);
  let page = first;
  for (let n = 1; n < maxEmptyPages && !page.data.length && page.has_more; n++)
    page = await get(page.next_cursor);
  return { ...page, prev_cursor: first.prev_cursor };
}

/** One page of an API list. The cursor is kept in the URL. */
export function Paged<T>(
  props: PagedProps & { children: (rows: T[]) => ComponentChildren },
): VNode {
  const { cursor } = useLocation().query;
  const query = { limit: 25, ...props.filters, ...props.fixed, cursor };
  // A short page with more to come has used up a scan, too costly to repeat.
  const [scanned, setScanned] = useState(false);
  const list = useLoader(
    withQuery(props.path, query),
    async (signal) => {
      const page = await loadPage<T>(props.path, query, signal);
      setScanned(page.has_more && page.data.length < query.limit);
      return page;
    },
    cursor || scanned ? 0 : props.refreshMs,
  );
  const filtered = Object.values(props.filters ?? {}).some(Boolean);
  const empty = ({ has_more }: List<T>) =>
    has_more ? (
      <Empty icon={SearchX} title="No matches so far">
        Only part of the history was searched. Choose Next to continue, or
        narrow the filters. {props.scanHint}
      </Empty>
    ) : filtered || cursor ? (
      <Empty icon={SearchX} title="No matches">
        Change or clear the filters to see more.
      </Empty>
    ) : (
      props.empty
    );
  return (
    <Load of={list}>
      {(page) => (
        <>
          {page.data.length ? props.children(page.data) : empty(page)}
          {(cursor || page.has_more) && (
            <div class="row pager">
              <button
                class="small"
                disabled={!cursor}
                onClick={() => setQuery({ cursor: page.prev_cursor })}
              >
                Previous
              </button>
              <button
                class="small"
                disabled={!page.has_more}
                onClick={() => setQuery({ cursor: page.next_cursor })}
              >
                Next
              </button>
            </div>
          )}
        </>
      )}
    </Load>
  );
}

export function PagedTable<T>(
  props: PagedProps & Omit<TableProps<T>, "rows">,
): VNode {
  return (
    <Paged<T> {...props}>{(rows) => <Table {...props} rows={rows} />}</Paged>
  );
}
