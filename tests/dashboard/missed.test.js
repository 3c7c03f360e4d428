// Missed events, grouped problems and acknowledging, as an operator sees them.
import assert from "node:assert/strict";
import { freePort } from "../clients/node.js";
import { hostile, loaded, navigate, press, scenario } from "./scenario.js";
import { dashboardSuite, expectAccessible, until } from "./support.js";

// Only 127.0.0.2 is reached through the proxy, on whose port nothing listens.
const settings = {
  POSTRIDER_HTTP__PROXY: `http://127.0.0.1:${await freePort()}`,
  POSTRIDER_HTTP__NO_PROXY: "127.0.0.1",
};

await dashboardSuite(async (suite) => {
  const { node, receiver, test } = suite;
  const given = scenario(suite);
  const dialog = (page) => page.getByRole("dialog");
  const problems = (page) =>
    page.getByRole("list", { name: "Problems" }).locator(".problem");
  const row = (page, name) => page.getByRole("row").filter({ hasText: name });
  const notice = (page, text) =>
    page.locator("main .notice").filter({ hasText: text });
  const idsAt = (name) =>
    given.requestsTo(name).map(({ headers }) => headers["webhook-id"]);
  const untilMissed = (events) =>
    until(`${events} missed events`, async () => {
      const { missed } = await node.call("GET", "/v1/overview");
      return missed.events === events;
    });

  /** It has rejected `count` events and accepted a later one. */
  async function workingAgain(name, count, fields) {
    const made = await given.withDeadLetters(name, count, fields);
    await given.publish(name, { tenant: made.tenant });
    await given.untilReceived(name, count + 1);
    // Enabling ends `failing` without waiting for the failures to age.
    await node.call("POST", `/v1/endpoints/${made.id}/enable`);
    return made;
  }

  async function expectSentAgain(name, count, skipped = 1) {
    await given.untilReceived(name, 2 * count + skipped);
    const ids = idsAt(name);
    assert.deepEqual(
      ids.slice(count + skipped).sort(),
      ids.slice(0, count).sort(),
    );
  }

  const names = ["Globex Corp", "Initech", hostile, "Umbrella", "Wonka"];
  for (const [n, name] of names.entries())
    await node.call("PUT", `/v1/tenants/t${n}`, { name });
  await Promise.all([
    workingAgain("orders", 71, { tenant: "t0" }),
    workingAgain("invoices", 9, { tenant: "t0" }),
    workingAgain("crm", 30, { tenant: "t1" }),
    workingAgain("mailer", 20, { tenant: "t2" }),
    workingAgain("ledger", 4, { tenant: "t3" }),
    workingAgain("archive", 1, { tenant: "t4" }),
  ]);
  await untilMissed(135);

  await test("missed events outlast their problem", async ({ page, open }) => {
    await open();
    await notice(page, "135 missed events").getByText("6 endpoints").waitFor();
    await page.getByText("Needs attention").waitFor({ state: "detached" });
    await loaded(page, "Overview");
    assert.equal(await page.getByText("Everything is working").count(), 0);
    await expectAccessible(page, "overview-missed");

    await page.getByRole("link", { name: "Show missed events" }).click();
    await loaded(page, "Missed events");
    const first = page.getByRole("row").nth(1);
    for (const name of [/orders/, "Globex Corp", "71", "OK", /ago/, /^\d{4}-/])
      await first.getByRole("cell", { name }).first().waitFor();
    await row(page, "mailer").getByRole("link", { name: hostile }).waitFor();
    await expectAccessible(page, "missed");

    await navigate(page, "Tenants");
    await row(page, "Globex Corp").getByText("80 missed events").waitFor();
    await expectAccessible(page, "tenants-missed");
  });

  await test("a key that only reads gets no actions", async (t) => {
    const { page, open } = t;
    const { key } = await node.call("POST", "/v1/api-keys", {
      name: "viewer",
      scopes: ["read"],
    });
    await open("/missed", key);
    await row(page, "orders").waitFor();
    await loaded(page, "Missed events");
    assert.equal(await page.getByRole("checkbox").count(), 0);
    const actions = page.getByRole("button", { name: /Send|Dismiss/ });
    assert.equal(await actions.count(), 0);
  });

  await test("a tenant's missed events are sent", async ({ page, open }) => {
    await open("/tenants/t0");
    await page.getByRole("link", { name: "80 missed events" }).waitFor();
    await page.getByRole("region", { name: "Success rate" }).waitFor();
    await loaded(page, "Globex Corp");
    await expectAccessible(page, "tenant-missed");
    await press(page, "Send all missed events");
    await press(dialog(page), "Send 80 missed events");
    await expectSentAgain("orders", 71);
    await expectSentAgain("invoices", 9);
    await untilMissed(55);
    assert.equal(idsAt("crm").length, 31);
  });

  await test("one is dismissed, some are sent, then all", async (t) => {
    const { page, open } = t;
    await open("/missed");
    await press(row(page, "crm"), "Dismiss");
    await dialog(page).getByText("30 missed events").waitFor();
    await expectAccessible(page, "missed-dismiss");
    await press(dialog(page), "Dismiss missed events");
    await row(page, "crm").waitFor({ state: "detached" });

    await page.getByLabel("Select mailer").check();
    await page.getByLabel("Select ledger").check();
    await expectAccessible(page, "missed-selection");
    const selection = page.getByRole("group", { name: "Selection" });
    await press(selection, "Send missed events");
    await press(dialog(page), "Send 24 missed events");
    await expectSentAgain("mailer", 20);
    await expectSentAgain("ledger", 4);
    assert.equal(idsAt("archive").length, 2);

    await press(notice(page, /^1 missed event/), "Send all missed events");
    await press(dialog(page), "Send 1 missed event");
    await expectSentAgain("archive", 1);
    await page.getByText("No missed events").waitFor();
    assert.equal(idsAt("crm").length, 31);
    await navigate(page, "Overview");
    await page.getByText("Everything is working").waitFor();
  });

  await test("one cause is one row, acknowledged and sent", async (t) => {
    const { page, open } = t;
    const shops = Array.from({ length: 14 }, (_, n) => `shop${n}`);
    await Promise.all(
      shops.map((name, n) =>
        given.withDeadLetters(name, 2, { tenant: `t${n % 5}` }),
      ),
    );
    await open();
    const group = problems(page).filter({ hasText: "14 endpoints" });
    await group.getByText("28 missed events").waitFor();
    await group.getByText("and 2 more tenants").waitFor();
    await group.getByText("HTTP 400").waitFor();
    assert.equal(await problems(page).count(), 1);
    await expectAccessible(page, "overview-group");

    await press(group, "Acknowledge");
    await page.getByText("14 problems are acknowledged and not").waitFor();
    await group.getByText("Failing, acknowledged").waitFor();
    assert.doesNotMatch(
      await page.innerText("main"),
      /Needs attention|Everything is working/,
    );
    await expectAccessible(page, "overview-acknowledged");

    await group.getByRole("link", { name: "14 endpoints" }).click();
    const member = problems(page).filter({ hasText: "shop0" });
    await member.getByRole("link", { name: "Globex Corp" }).waitFor();
    assert.equal(await problems(page).count(), 14);
    await press(member, "Unacknowledge");
    await member
      .getByRole("button", { name: "Acknowledge", exact: true })
      .waitFor();
    await expectAccessible(page, "problem-members");
    await navigate(page, "Overview");
    const attention = notice(page, "Needs attention");
    await attention.getByRole("link", { name: "1 failing" }).waitFor();
    await group.getByText("13 of 14 acknowledged").waitFor();

    // Within a tenant, a group has only that tenant's endpoints.
    await open("/problems?tenant=t0");
    await press(problems(page), "Send missed events");
    await press(dialog(page), "Send 6 missed events");
    await untilMissed(22);
    await open("/problems");
    const rest = problems(page).filter({ hasText: "11 endpoints" });
    await press(rest, "Send missed events");
    await press(dialog(page), "Send 22 missed events");
    for (const name of shops) await expectSentAgain(name, 2, 0);
    await page.getByText("No problems").waitFor();
  });

  await test("a fault on our side is one row that names it", async (t) => {
    const { page, open } = t;
    const url = receiver.url("/far").replace("127.0.0.1", "127.0.0.2");
    for (const tenant of ["t0", "t1", "t3"]) {
      await given.endpoint("far", { tenant, url, retry: "1s attempts=100" });
      await given.publish("far", { tenant });
    }
    await open();
    const fault = problems(page).filter({ hasText: "3 endpoints" });
    await fault.getByText("On our side: the forward proxy").waitFor();
    await fault.getByText("Globex Corp, Initech and Umbrella").waitFor();
    assert.equal(await problems(page).count(), 1);
    assert.doesNotMatch(await page.innerText("main"), /Fix the receiver/);
    await expectAccessible(page, "overview-platform-fault");
    await fault.getByRole("link", { name: "Show nodes" }).click();
    await loaded(page, "Nodes");
    await fault.getByText(/forward proxy cannot be used.*\(node /).waitFor();
    assert.equal(await page.getByText("Show nodes").count(), 0);
    await expectAccessible(page, "nodes-platform-fault");
  });

  await test("a sample that fails on our side says so", async (t) => {
    const { page, open } = t;
    const url = receiver.url("/far").replace("127.0.0.1", "127.0.0.2");
    const { id } = await given.endpoint("sample", { tenant: "t4", url });
    const result = async (button) => {
      await press(page, button);
      await press(dialog(page), "Send");
      return dialog(page).getByRole("status").innerText();
    };
    const tested = await node.call("POST", `/v1/endpoints/${id}/test`, {});
    const hasDetail = (text) =>
      text.toLowerCase().includes(tested.detail.toLowerCase());
    await open(`/endpoints/${id}`);
    const operator = await result("Send test");
    assert.match(operator, /Proxy failure.*on our side/s);
    assert.ok(hasDetail(operator), operator);

    const link = await node.call("POST", "/v1/tenants/t4/portal", {
      page: `/endpoints/${id}`,
    });
    await page.goto(link.url);
    const customer = await result("Send sample");
    assert.match(customer, /A problem on our side.*do not need to change/s);
    assert.doesNotMatch(customer, /proxy|127\.0|URL and settings/i);
    assert.ok(!hasDetail(customer), customer);

    // No request can cause this error, so the response is replaced.
    const json = { ...tested, error: "internal" };
    await page.route("**/test", (route) => route.fulfill({ json }));
    await press(page, "Close dialog");
    const internal = await result("Send sample");
    assert.match(internal, /A problem on our side/);
    assert.ok(!hasDetail(internal), internal);
  });
}, settings);
