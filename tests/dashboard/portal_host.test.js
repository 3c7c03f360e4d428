// What the page that embeds the portal can ask for, and what it is told.
import assert from "node:assert/strict";
import { press, scenario } from "./scenario.js";
import { dashboardSuite, until } from "./support.js";

await dashboardSuite(
  async (suite) => {
    const { node, receiver, test } = suite;
    const { id } = await scenario(suite).endpoint("orders");
    const link = (body) => node.call("POST", "/v1/tenants/acme/portal", body);

    /** Opens a host page that records the messages it gets. */
    async function embed(page, url) {
      receiver.respond("/host", {
        status: 200,
        headers: { "content-type": "text/html" },
        body: `<script>
                 var messages = [];
                 onmessage = ({ origin, data }) => messages.push({ origin, data });
               </script>
               <iframe src="${url}" width="1200" height="700"></iframe>`,
      });
      await page.goto(receiver.url("/host"));
      return page.frameLocator("iframe");
    }
    const messages = (page, count) =>
      until(`${count} messages`, async () => {
        const all = await page.evaluate("messages");
        return all.length >= count && all;
      });
    const ended = (reason, page) => ({
      origin: node.api,
      data: { type: "postrider.portal.ended", reason, page },
    });
    const heading = (frame, name) =>
      frame.getByRole("heading", { level: 1, name }).waitFor();
    const scheme = (frame) =>
      frame
        .locator("html")
        .evaluate((root) => globalThis.getComputedStyle(root).colorScheme);
    const replaceLink = (page, url) =>
      page.locator("iframe").evaluate((frame, to) => (frame.src = to), url);

    await test("a link opens its page in its theme", async ({ page }) => {
      const { url } = await link({
        page: "/events?type=order.paid",
        theme: "dark",
      });
      const frame = await embed(page, url);
      const toggle = frame.getByRole("button", { name: /^Theme/ });
      for (const reloaded of [false, true]) {
        if (reloaded) {
          const navigated = page.waitForEvent("framenavigated");
          await page
            .frames()[1]
            .evaluate("setTimeout(() => location.reload())");
          await navigated;
        }
        await heading(frame, "Events");
        assert.equal(
          await frame.getByLabel("Event type").inputValue(),
          "order.paid",
        );
        assert.equal(await scheme(frame), "dark");
        assert.equal(await toggle.count(), 0);
      }
      assert.ok(!page.frames()[1].url().includes("token"));

      await replaceLink(page, (await link({})).url);
      await heading(frame, "Endpoints");
      await toggle.waitFor();
      assert.equal(await scheme(frame), "light dark");
      assert.deepEqual(await page.evaluate("messages"), []);
    });

    await test("the host renews a link that expired while idle", async ({
      page,
    }) => {
      // The form makes no requests by itself.
      const form = `/endpoints/${id}/edit`;
      const { url } = await link({ page: form });
      const frame = await embed(page, url);
      await heading(frame, "Edit endpoint");
      // The page is loaded by now, so this link outlasts signing in.
      const short = await link({ page: form, expires_in_seconds: 5 });
      await replaceLink(page, short.url);
      assert.deepEqual(await messages(page, 1), [ended("expired", form)]);
      await frame.getByText("This link is no longer valid").waitFor();

      await replaceLink(page, (await link({ page: form })).url);
      await heading(frame, "Edit endpoint");
      await press(frame, "Sign out");
      assert.deepEqual((await messages(page, 2))[1], ended("revoked", form));
    });

    await test("the host is told of a revoked link", async ({ page }) => {
      const { url } = await link({ page: `/endpoints/${id}` });
      await heading(await embed(page, url), "orders");
      await node.call("DELETE", "/v1/tenants/acme/portal");
      const shown = `/endpoints/${id}`;
      assert.deepEqual(await messages(page, 1), [ended("revoked", shown)]);
      await embed(page, url);
      assert.deepEqual(await messages(page, 1), [ended("invalid", shown)]);
    });

    await test("an origin that is not listed is told nothing", async ({
      page,
    }) => {
      // As if a proxy let the frame load for a host that is not configured.
      let asked = false;
      await page.route("**/ui/portal", (route) =>
        route.request().method() === "HEAD"
          ? route
              .fulfill({
                headers: {
                  "content-security-policy":
                    "frame-ancestors https://app.example.com",
                },
              })
              .then(() => (asked = true))
          : route.fallback(),
      );
      const frame = await embed(page, `${node.api}/ui/portal#token=prt_0`);
      await frame.getByText("This link is no longer valid").waitFor();
      await until("the policy to be read", () => asked);
      // Messages arrive in order, so the portal's would precede this one.
      await page
        .frames()[1]
        .evaluate(
          `fetch("icon.svg").then(() => parent.postMessage("last", "*"))`,
        );
      assert.deepEqual(await messages(page, 1), [
        { origin: node.api, data: "last" },
      ]);
    });
  },
  (receiver) => ({ POSTRIDER_PORTAL__FRAME_ORIGINS: receiver.origin }),
);
