import { BookOpen, Download, Plus, SearchX } from "lucide";
import type { VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import { send } from "../../api/client";
import { useSession } from "../../api/session";
import { ActionButton } from "../../components/Buttons";
import { Card, Page } from "../../components/Layout";
import { Empty, Load } from "../../components/States";
import { download } from "../../lib/download";
import { formatCount, plural } from "../../lib/format";
import { href, path, redirect, useLocation } from "../../lib/router";
import { words } from "../../lib/words";
import { LinkButton, useManagesPlatform } from "../parts";
import { summaryOf } from "./summary";
import { TypeBadges } from "./TypeBadges";
import {
  type EventType,
  groupsOf,
  isSameGroup,
  matchingTypes,
  useCatalogue,
  validationLabels,
} from "./types";
import "./catalogue.css";

const pageSize = 100;

function TypeRow({ type }: { type: EventType }): VNode {
  const { tenant } = useSession();
  const { description } = type;
  const summary = useMemo(() => summaryOf(description), [description]);
  return (
    <li>
      <div class="field-name">
        <a href={href(path`/event-types/${type.name}`)}>{type.name}</a>
        <TypeBadges type={type} />
        {!tenant && type.validate !== "off" && (
          <small>{validationLabels[type.validate]}</small>
        )}
      </div>
      {summary && <p class="muted">{summary}</p>}
    </li>
  );
}

function Groups({ types }: { types: EventType[] }): VNode {
  const [limit, setLimit] = useState(pageSize);
  const ordered = groupsOf(types).flatMap(([, members]) => members);
  const groups = groupsOf(ordered.slice(0, limit));
  return (
    <>
      {groups.map(([title, members], index) => (
        <Card key={title} flush title={title || (index > 0 && "Other")}>
          <ul class="type-list">
            {members.map((type) => (
              <TypeRow key={type.name} type={type} />
            ))}
          </ul>
        </Card>
      ))}
      {types.length > limit && (
        <div class="row">
          <button onClick={() => setLimit(limit + pageSize)}>Show more</button>
          <span class="muted">
            Showing {formatCount(limit)} of {formatCount(types.length)}
          </span>
        </div>
      )}
    </>
  );
}

function Catalogue({ types }: { types: EventType[] }): VNode {
  const { q = "", group = "" } = useLocation().query;
  // Not bound to the URL, which browsers let a page change only so often.
  const [text, setText] = useState(q);
  const titles = groupsOf(types).flatMap(([title]) => title || []);
  const found = matchingTypes(types, text).filter(
    (type) => !group || isSameGroup(type.group ?? "", group),
  );
  const remember = (chosen: string) =>
    redirect("/event-types", { q: text, group: chosen });
  return (
    <>
      <div class="filters catalogue-filters">
        <label>
          <span>Search event types</span>
          <input
            type="search"
            value={text}
            spellcheck={false}
            autocapitalize="off"
            onInput={(event) => setText(event.currentTarget.value)}
            onChange={() => remember(group)}
          />
        </label>
        {(titles.length > 0 || group) && (
          <label>
            <span>Group</span>
            <select
              aria-label="Group"
              value={titles.find((title) => isSameGroup(title, group)) ?? group}
              onChange={(event) => remember(event.currentTarget.value)}
            >
              <option value="">All groups</option>
              {titles.map((title) => (
                <option key={title} value={title}>
                  {title}
                </option>
              ))}
            </select>
          </label>
        )}
        <p role="status" class="muted">
          {plural(found.length, "event type")}
        </p>
      </div>
      <Groups key={`${group} ${text}`} types={found} />
      {found.length === 0 && (
        <Card>
          <Empty icon={SearchX} title="No matches">
            Names, groups and descriptions are searched. Try fewer words.
          </Empty>
        </Card>
      )}
    </>
  );
}

async function exportCatalogue(): Promise<void> {
  const response = await send("GET", "/v1/event-catalog");
  download(await response.arrayBuffer(), "webhooks.openapi.json");
}

export function EventTypesPage(): VNode {
  const { tenant } = useSession();
  const catalogue = useCatalogue();
  const manages = useManagesPlatform();
  const actions = !tenant && (
    <>
      <ActionButton
        label="Export OpenAPI"
        icon={Download}
        action={exportCatalogue}
        done="The document has every type that customers can see."
      />
      {manages && (
        <LinkButton
          to="/event-types/~new"
          label="New event type"
          icon={Plus}
          kind="primary"
        />
      )}
    </>
  );
  const empty = (
    <Card>
      <Empty icon={BookOpen} title="No event types are registered">
        {manages
          ? "Events can be published without this. Register a type to describe it to your customers and to validate its payloads."
          : "Endpoints can still subscribe to any type by name, or to all events."}
      </Empty>
    </Card>
  );
  return (
    <Page
      title={words.catalog}
      subtitle="The events that endpoints can subscribe to."
      actions={actions}
    >
      <Load of={catalogue}>
        {(types) => (types.length ? <Catalogue types={types} /> : empty)}
      </Load>
    </Page>
  );
}
