// Signing in, keys with fewer scopes, the keyboard, and a server that fails.
import assert from "node:assert/strict";
import { loaded, press, scenario } from "./scenario.js";
import { dashboardSuite, expectAccessible, until } from "./support.js";

await dashboardSuite(async (suite) => {
  const { node, test } = suite;
  const given = scenario(suite);
  const { id } = await given.endpoint("first");
  const newKey = (fields) =>
    node.call("POST", "/v1/api-keys", { name: "test", ...fields });
  const signIn = async (page, key) => {
    await page.getByLabel("API key").fill(key);
    await page.keyboard.press("Enter");
  };

  await test("a pasted key opens the requested page", async ({ page }) => {
    await page.goto(`${node.api}/ui#/endpoints`);
    await loaded(page, "Sign in");
    await expectAccessible(page, "sign-in");
    await signIn(page, "wrong");
    await page.getByRole("alert").getByText("Invalid API key").waitFor();
    await signIn(page, "pr_…");
    await page.getByRole("alert").getByText("a character").waitFor();
    await signIn(page, (await newKey({ scopes: ["ingest"] })).key);
    await page.getByRole("alert").getByText("lacks the read scope").waitFor();
    await signIn(page, ` "Bearer ${node.key}" `);
    await loaded(page, "Endpoints");

    await press(page, "Sign out");
    await page.reload();
    await loaded(page, "Sign in");
  });

  await test("the key is only in Authorization", async ({ page, open }) => {
    const requests = [];
    page.on("request", (request) => requests.push(request));
    await open();
    await loaded(page, "Overview");
    assert.ok(requests.length > 5);
    for (const request of [...requests]) {
      const { authorization, referer } = await request.allHeaders();
      assert.ok(!request.url().split("#")[0].includes(node.key));
      assert.ok(!referer, request.url());
      assert.equal(Boolean(authorization), request.url().includes("/v1/"));
    }
    assert.equal(await page.evaluate("localStorage.length"), 0);
    await page.goBack();
    assert.equal(page.url(), "about:blank");
  });

  await test("a key sees only what it can use", async ({ page, open }) => {
    const reader = await newKey({ scopes: ["read"], tenant: "acme" });
    await open("", reader.key);
    await loaded(page, "Overview");
    assert.equal(await page.getByRole("alert").count(), 0);
    assert.equal(
      await page.getByRole("link", { name: /Nodes|Tenants/ }).count(),
      0,
    );
    await page.goto(`${node.api}/ui/#/endpoints/${id}`);
    await loaded(page, "first");
    assert.equal(await page.getByRole("alert").count(), 0);
    const changes = /Delete|Pause$|Replay|Rotate|Reveal|test/;
    assert.equal(await page.getByRole("button", { name: changes }).count(), 0);

    await node.call("DELETE", `/v1/api-keys/${reader.id}`);
    await loaded(page, "Sign in");
  });

  await test("the keyboard is enough", async ({ page, open, clicks }) => {
    await open("/endpoints");
    await loaded(page, "Endpoints");
    for (const key of ["j", "Enter"]) await page.keyboard.press(key);
    await loaded(page, "first");
    await page
      .getByRole("button", { name: "Pause", exact: true })
      .press("Enter");
    await page.getByRole("dialog").waitFor();
    await page.keyboard.press("Escape");
    await page.getByRole("dialog").waitFor({ state: "detached" });
    await page.keyboard.press("Enter"); // the focus is back on the button
    await page.getByRole("dialog").waitFor();
    for (const key of ["Tab", "Enter"]) await page.keyboard.press(key);
    await page.getByText("This endpoint is paused").waitFor();
    await node.call("POST", `/v1/endpoints/${id}/resume`);
    await page.keyboard.press("/");
    await page.keyboard.type("jk?");
    assert.equal(await page.getByRole("searchbox").inputValue(), "jk?");
    assert.equal(await clicks(), 0);
  });

  await test("the menu and theme work on a phone", async ({ page, open }) => {
    await page.setViewportSize({ width: 375, height: 740 });
    await open();
    await press(page, "Menu");
    await press(page, "Theme: system");
    await press(page, "Theme: light");
    await page.getByRole("link", { name: "Events", exact: true }).click();
    await page.getByRole("navigation").waitFor({ state: "hidden" });
    await page.reload();
    const scheme = "getComputedStyle(document.documentElement).colorScheme";
    assert.equal(await page.evaluate(scheme), "dark");
  });

  await test("only a server that stays slow is asked less often", async (t) => {
    const { page, open } = t;
    const [shown] = (await node.call("GET", "/v1/nodes")).data;
    await page.clock.install({ time: 0 });
    await page.clock.pauseAt(Date.now());
    // Each response waits for the test, which moves the clock meanwhile.
    await page.addInitScript(`{
      const real = fetch;
      window.waiting = [];
      window.fetch = (url, options) => url.endsWith("/v1/nodes")
        ? new Promise((resolve) => waiting.push(resolve))
        : real(url, options);
    }`);
    const waiting = () => page.evaluate("waiting.length");
    await open("/nodes");
    await page.reload(); // drops the overview's request
    await until("the first request", waiting);

    for (const [step, [tookMs, pauseMs]] of [
      [4000, 5000],
      [1000, 20_000],
      [4000, 20_000],
      [4000, 60_000],
      [0, 5000],
      [4000, 5000],
    ].entries()) {
      const name = `response ${step}`;
      const body = JSON.stringify({ data: [{ ...shown, name }] });
      await page.clock.runFor(tookMs);
      await page.evaluate(`waiting.pop()(Response.json(${body}))`);
      await page.getByText(name).waitFor();
      await page.clock.runFor(pauseMs - 1);
      assert.equal(await waiting(), 0, `too early after ${name}`);
      await page.clock.runFor(1);
      assert.equal(await waiting(), 1, `too late after ${name}`);
    }
  });

  await test("a page that crashes says so", async (t) => {
    const { page, open, problems } = t;
    await page.route("**/v1/nodes", (route) => route.fulfill({ json: {} }));
    await open("/nodes");
    await loaded(page, "This page failed");
    await until("the reported error", () => problems.length);
    await page.close();
    for (const problem of problems.splice(0))
      assert.match(problem, /Cannot read properties of undefined/);
  });

  await test("a failing server is never called fine", async ({
    page,
    open,
  }) => {
    await open();
    await page.getByText("Everything is working").waitFor();
    await page.route("**/v1/**", (route) =>
      route.fulfill({ status: 502, body: "<h1>Bad Gateway</h1>" }),
    );
    await page.getByRole("alert").getByText("status 502").waitFor();
    assert.equal(await page.getByText("Everything is working").count(), 0);
    await expectAccessible(page, "error");
    await page.unroute("**/v1/**");
    await page.getByText("Everything is working").waitFor();

    for (const [route, text] of [
      ["/events/evt_unknown", /not found/i],
      ["/endpoints/%E0", "There is nothing here"],
    ]) {
      await page.goto(`${node.api}/ui/#${route}`);
      await page.getByText(text).waitFor();
    }
  });
});
