import { Compass, Pause, Play, Search } from "lucide";
import type { VNode } from "preact";
import { useErrorBoundary, useLayoutEffect, useRef } from "preact/hooks";
import { live } from "../api/resource";
import { useSession } from "../api/session";
import { Badge } from "../components/Badge";
import { Icon } from "../components/Icon";
import { Card, Page } from "../components/Layout";
import { Empty, Notice } from "../components/States";
import { Toasts } from "../components/Toast";
import {
  href,
  matchRoute,
  navigate,
  redirect,
  useLocation,
} from "../lib/router";
import { useSignal } from "../lib/signal";
import { routes } from "../pages/routes";
import { setupRoutes } from "../setup/routes";
import { navigationOf } from "./navigation";
import { Shortcuts } from "./Shortcuts";
import { Sidebar } from "./Sidebar";

function Topbar(): VNode {
  const { read_only } = useSession();
  const refreshing = useSignal(live);
  const input = useRef<HTMLInputElement>(null);
  const search = (event: Event) => {
    event.preventDefault();
    const q = input.current?.value.trim();
    if (!input.current || !q) return;
    input.current.value = "";
    navigate("/search", { q });
  };
  return (
    <header class="topbar">
      <form class="search" role="search" onSubmit={search}>
        <Icon of={Search} />
        <input
          ref={input}
          type="search"
          aria-label="Search by id"
          placeholder="Paste any id: event, delivery, endpoint or your own"
          spellcheck={false}
          autocapitalize="off"
        />
        <kbd aria-hidden="true">/</kbd>
      </form>
      <div class="row">
        {read_only && <Badge tone="muted">Read-only</Badge>}
        <button class="quiet" onClick={() => (live.value = !refreshing)}>
          <Icon of={refreshing ? Pause : Play} />
          {refreshing ? "Pause" : "Resume"} updates
        </button>
      </div>
    </header>
  );
}

function CurrentPage({ path }: { path: string }): VNode {
  const session = useSession();
  const [crash] = useErrorBoundary(reportError) as unknown[];
  const section = `/${path.split("/")[1] ?? ""}`;
  const allowed =
    ["/search", "/attempts"].includes(section) ||
    navigationOf(session).some(({ links }) =>
      links.some((link) => link.path === section),
    );
  const found = allowed && matchRoute([...setupRoutes, ...routes], path);
  if (crash)
    return (
      <Page title="This page failed">
        <Notice tone="bad" role="alert">
          Reload it to try again. The browser console has the details.
        </Notice>
      </Page>
    );
  if (found) return <found.route.page id={found.id} />;
  return (
    <Page title="Page not found">
      <Card>
        <Empty
          icon={Compass}
          title="There is nothing here"
          action={
            <a class="button" href={href("/")}>
              Go to the first page
            </a>
          }
        >
          The address is wrong, or you do not have access to this page.
        </Empty>
      </Card>
    </Page>
  );
}

export function Shell(): VNode {
  const { portal } = useSession();
  const { path } = useLocation();
  const main = useRef<HTMLElement>(null);
  const firstPath = useRef<string | null>(path);
  const goesHome = portal && path === "/";
  useLayoutEffect(() => {
    if (goesHome) return redirect((firstPath.current = "/endpoints"));
    // A freshly loaded page must not take the focus from the one embedding it.
    if (firstPath.current === path) return;
    firstPath.current = null;
    scrollTo(0, 0);
    main.current?.focus({ preventScroll: true });
  }, [path, goesHome]);
  return (
    <div class="shell">
      <button class="skip" onClick={() => main.current?.focus()}>
        Skip to content
      </button>
      <Sidebar />
      <Topbar />
      <main ref={main} tabIndex={-1}>
        {!goesHome && <CurrentPage key={path} path={path} />}
      </main>
      <Toasts />
      <Shortcuts />
    </div>
  );
}
