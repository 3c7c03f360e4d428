import { Zap } from "lucide";
import type { VNode } from "preact";
import { useSession } from "../../api/session";
import {
  type Filter,
  FilterBar,
  sinceFilter,
  tenantFilter,
  typeFilter,
  useFilters,
} from "../../components/Filters";
import { Card, Page } from "../../components/Layout";
import { Paged } from "../../components/PagedTable";
import { Empty } from "../../components/States";
import { href, useLocation } from "../../lib/router";
import { EventSearch } from "./EventSearch";
import { EventTable, type ListedEvent } from "./EventTable";

/** Any of these turns the list into a search. */
const searchFilters: Filter[] = [
  { name: "text", label: "Payload contains" },
  { name: "correlation_id", label: "Correlation id" },
  {
    name: "filter",
    label: "Filter pattern",
    placeholder: '{"payload":{"id":[17]}}',
  },
];

const filters = [...searchFilters, typeFilter, tenantFilter, sinceFilter];

export function EventsPage(): VNode {
  const { portal } = useSession();
  const { query } = useLocation();
  const values = useFilters(filters);
  const searching =
    query.history === "all" || searchFilters.some(({ name }) => values[name]);
  return (
    <Page
      title="Events"
      subtitle="Each event is delivered to every endpoint that subscribes to it."
    >
      <Card flush>
        <FilterBar filters={filters} />
        {searching ? (
          <EventSearch criteria={values} />
        ) : (
          <Paged<ListedEvent>
            path="/v1/events"
            filters={values}
            fixed={{ include: "outcome" }}
            refreshMs={10_000}
            scanHint={
              <a
                href={href("/events", {
                  ...query,
                  cursor: null,
                  history: "all",
                })}
              >
                Search the whole history
              </a>
            }
            empty={
              <Empty icon={Zap} title="No events yet">
                {portal ? (
                  "Events appear here as they happen in your account."
                ) : (
                  <>
                    Publish one with <code>postrider send</code>,{" "}
                    <code>POST /v1/events</code> or{" "}
                    <code>postrider.publish()</code> in SQL.
                  </>
                )}
              </Empty>
            }
          >
            {(rows) => <EventTable rows={rows} />}
          </Paged>
        )}
      </Card>
    </Page>
  );
}
