import { Compass } from "lucide";
import type { VNode } from "preact";
import { useErrorBoundary, useLayoutEffect, useRef } from "preact/hooks";
import { useSession } from "../api/session";
import { Card, Page } from "../components/Layout";
import { Empty, Notice } from "../components/States";
import { Toasts } from "../components/Toast";
import { scrollToTop } from "../lib/frame";
import { href, matchRoute, redirect, useLocation } from "../lib/router";
import { routes } from "../pages/routes";
import { portalSections, PortalShell } from "../portal/PortalShell";
import { portalRoutes } from "../portal/routes";
import { setupRoutes } from "../setup/routes";
import { navigationOf } from "./navigation";
import { Shortcuts } from "./Shortcuts";
import { Sidebar } from "./Sidebar";
import { Topbar } from "./Topbar";

function CurrentPage({ path }: { path: string }): VNode {
  const session = useSession();
  // Preact calls it as a method, which reportError refuses.
  const [crash] = useErrorBoundary((error) => reportError(error)) as unknown[];
  const section = `/${path.split("/")[1] ?? ""}`;
  const allowed = session.portal
    ? section in portalSections
    : ["/search", "/attempts"].includes(section) ||
      navigationOf(session).some(({ links }) =>
        links.some((link) => link.path === section),
      );
  const own = session.portal ? portalRoutes : [];
  const found =
    allowed && matchRoute([...own, ...setupRoutes, ...routes], path);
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
  const top = useRef<HTMLDivElement>(null);
  const main = useRef<HTMLElement>(null);
  const firstPath = useRef<string | null>(path);
  const goesHome = portal && path === "/";
  useLayoutEffect(() => {
    if (goesHome) return redirect((firstPath.current = "/endpoints"));
    // A freshly loaded page must not take the focus from the one embedding it.
    if (firstPath.current === path) return;
    firstPath.current = null;
    scrollToTop(top.current);
    main.current?.focus({ preventScroll: true });
  }, [path, goesHome]);
  const content = (
    <main ref={main} tabIndex={-1}>
      {!goesHome && <CurrentPage key={path} path={path} />}
    </main>
  );
  return (
    <>
      <div ref={top}>
        <button class="skip" onClick={() => main.current?.focus()}>
          Skip to content
        </button>
      </div>
      {portal ? (
        <PortalShell>{content}</PortalShell>
      ) : (
        <div class="shell">
          <Sidebar />
          <Topbar />
          {content}
        </div>
      )}
      <Toasts />
      <Shortcuts />
    </>
  );
}
