// What a platform's customer does without a manual, and the words they meet.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { block, expectError, field, fill } from "./forms.js";
import { loaded, navigate, press, scenario } from "./scenario.js";
import { dashboardSuite, expectAccessible, until } from "./support.js";

const { Webhook } = createRequire(new URL("../clients/", import.meta.url))(
  "standardwebhooks",
);

const operatorWords =
  /\b(circuit|probes?|held|dead.letter\w*|fifo|tenants?|nodes?(?!\.js)|partitions?|backoff|replay\w*|recover\w*|reset|resend|retry (now|all)|postrider|SSRF)\b/gi;

/** Reads the page, its tooltips and its labels, but not code or payloads. */
async function expectCustomerWords(page) {
  await page.waitForFunction(
    () => !globalThis.document.querySelector("[aria-busy=true]"),
  );
  const text = await page.evaluate(`
    [...document.querySelectorAll("title, #app :not(pre, pre *)")].flatMap((element) => [
      ...["title", "aria-label", "placeholder"].map((name) => element.getAttribute(name)),
      ...[...element.childNodes].map((child) => child.nodeValue),
    ]).join(" ")`);
  assert.deepEqual(text.match(operatorWords), null, page.url());
}

/** Opens each dialog of the page, and closes it again. */
async function visitDialogs(page, ...names) {
  for (const name of names) {
    const button = page.getByRole("button", { name, exact: true }).first();
    if (!(await button.count())) continue;
    await button.click();
    await page.getByRole("dialog").waitFor();
    await expectCustomerWords(page);
    await press(page, "Close dialog");
  }
}

await dashboardSuite(
  async (suite) => {
    const { node, receiver, test } = suite;
    const given = scenario(suite);
    const tenantOf = async (id) => {
      await node.call("PUT", `/v1/tenants/${id}`, { name: "Acme Shop" });
      return { tenant: id };
    };
    const open = async (page, { tenant }, body = {}) => {
      const target = `/v1/tenants/${tenant}/portal`;
      await page.goto((await node.call("POST", target, body)).url);
    };
    const sees = (within, text) => within.getByText(text).first().waitFor();
    const row = (page, name) =>
      page
        .getByRole("list", { name: "Problems" })
        .locator(".problem")
        .filter({ has: page.getByRole("link", { name, exact: true }) });
    const idsAt = (name) =>
      given.requestsTo(name).map(({ headers }) => headers["webhook-id"]);

    await node.call("PUT", "/v1/event-types/order.paid", {
      description: "An order was paid.",
      sample: { order: 4711, total: "19.90" },
    });
    await node.call("PUT", "/v1/event-types/order.refunded", {
      description: "An order was refunded, in part or in full.",
    });

    await node.call("PUT", "/v1/event-types/order.created", {});

    // These take a while to be diagnosed, so they start first.
    const troubled = await tenantOf("troubled");
    const inTrouble = async (name, reply, fields = {}, count = 3) => {
      receiver.respond(`/${name}`, reply);
      const made = await given.endpoint(name, { ...troubled, ...fields });
      if (["pause", "disable"].includes(name))
        await node.call("POST", `/v1/endpoints/${made.id}/${name}`);
      await given.publishMany(name, count, troubled.tenant);
      return made;
    };
    const busy = { status: 429, headers: { "retry-after": "3000" } };
    const troubles = [
      [await inTrouble("down", 503, {}, 30), "This endpoint is failing"],
      [await inTrouble("pause", 204), "This endpoint is paused"],
      [await inTrouble("disable", 204), "This endpoint is disabled"],
      [await inTrouble("rejects", 400), "This endpoint is failing"],
      [
        await inTrouble("strict", 500, {
          ordering: "strict",
          retry: "1h attempts=2",
          gap_timeout_seconds: 0,
        }),
        /This endpoint is failing|are blocked/,
      ],
      [await inTrouble("busy", busy), "are delayed"],
    ];

    await test("a new customer gets a verified sample", async ({ page }) => {
      const newcomer = await tenantOf("newcomer");
      await open(page, newcomer, { read_only: true });
      await sees(page, "this link is read-only");
      assert.equal(await page.getByText("Add endpoint").count(), 0);

      await open(page, newcomer);
      await sees(page, "Setting it up takes four steps");
      await expectCustomerWords(page);
      await expectAccessible(page, "portal-welcome");
      await page.getByRole("link", { name: "Add endpoint" }).click();
      for (const URL of ["example/hook", "https//a.test", "me@a.test"]) {
        await fill(page, { URL });
        await press(page, "Add endpoint");
        await expectError(page, "URL", "Enter the full URL, such as https://");
      }
      // The node allows only IPv4 loopback.
      await fill(page, {
        URL: receiver.url("/").replace("127.0.0.1", "[::1]"),
      });
      await press(page, "Add endpoint");
      await expectError(page, "URL", /must be reachable from the internet/);
      await fill(page, { URL: receiver.url("/first") });
      await press(page, "order.created");
      await press(page, "order.paid");
      await expectCustomerWords(page);
      await expectAccessible(page, "portal-add");
      await press(page, "Add endpoint");

      const secret = await block(page, "Signing secret");
      assert.match(await block(page, "Node.js code"), /standardwebhooks/);
      await press(page, "PHP");
      assert.match(await block(page, "PHP code"), /getenv\("WEBHOOK_SECRET"\)/);
      await press(page, "Node.js");
      await until("the type with a sample", async () =>
        (await field(page, "Payload").inputValue()).includes("4711"),
      );
      receiver.respond("/first", 401);
      await press(page, "Send sample");
      await sees(page, "verifies the raw body");
      await expectCustomerWords(page);
      await expectAccessible(page, "portal-setup");

      receiver.respond("/first", 204);
      await press(page, "Send sample");
      await sees(page, "Your endpoint is ready");
      const { body, headers } = given.requestsTo("first").at(-1);
      assert.equal(new Webhook(secret).verify(body, headers).order, 4711);

      await page.getByRole("link", { name: "Done" }).click();
      await sees(page, "This endpoint has no problems");
      await page.getByRole("link", { name: "How to verify requests" }).click();
      await loaded(page, "Set up your server");
      assert.ok(!(await page.innerText("main")).includes(secret));
      await press(page, "Reveal secret");
      assert.equal(await block(page, "Signing secret"), secret);

      await page.getByRole("link", { name: "Edit the endpoint" }).click();
      await fill(page, { Description: "first" });
      await press(page, "Save changes");
      await loaded(page, "Set up your server");
    });

    await test("missed events stay until sent or dismissed", async (t) => {
      const { page } = t;
      const shop = await tenantOf("shop");
      const counts = { orders: 12, invoices: 3, mails: 2, old: 4 };
      for (const [name, count] of Object.entries(counts)) {
        const { id } = await given.withDeadLetters(name, count, shop);
        await given.publish(name, shop);
        await given.untilReceived(name, count + 1);
        await node.call("POST", `/v1/endpoints/${id}/enable`);
      }
      await open(page, shop);
      await sees(page, "You have 21 missed events");
      await page.getByRole("cell", { name: "12 missed" }).waitFor();
      assert.equal(await page.getByText("Everything is working").count(), 0);
      await expectCustomerWords(page);
      await expectAccessible(page, "portal-missed");

      await press(row(page, "old"), "Dismiss");
      await sees(page.getByRole("dialog"), "The 4 missed events of old");
      await press(page, "Dismiss missed events");
      await sees(page, "You have 17 missed events");

      receiver.respond("/mails", 400);
      await press(row(page, "mails"), "Send missed events");
      await press(page, "Send 2 events");
      await sees(page, "2 events are still missed");
      await expectCustomerWords(page);
      await sees(page, "You have 17 missed events");

      receiver.respond("/mails", 204);
      await press(page, "Send all missed events");
      await expectCustomerWords(page);
      await expectAccessible(page, "portal-send");
      await press(page, "Send 17 events");
      await sees(page, "Your events were delivered");
      const sent = idsAt("orders");
      assert.deepEqual(sent.slice(13).sort(), sent.slice(0, 12).sort());
      assert.equal(idsAt("old").length, 5);
      await sees(page, "Everything is working");
      assert.match(page.url(), /#\/endpoints$/);
      await expectAccessible(page, "portal-well");

      receiver.respond("/mails", 400);
      await given.publish("mails", shop);
      await sees(page, "You have 1 missed event");
      await page
        .getByText("Your events were delivered")
        .waitFor({ state: "detached" });
    });

    await test("every kind of trouble is put in a customer's words", async (t) => {
      const { page } = t;
      for (const [{ id, description }, title] of troubles) {
        await open(page, troubled, { page: `/endpoints/${id}` });
        await loaded(page, description);
        await sees(page, title);
        await expectCustomerWords(page);
        if (description === "down")
          await expectAccessible(page, "portal-failing");
        await visitDialogs(
          page,
          "Send missed events",
          "Send events again",
          "Pause",
        );
        await page.locator("a.row-link").last().click();
        await loaded(page, "Delivery");
        await expectCustomerWords(page);
        await visitDialogs(page, "Cancel");
        await page.locator(".facts a").first().click();
        await loaded(page, description);
        await expectCustomerWords(page);
      }
      await visitDialogs(page, "Send again to all");
      for (const [name, title] of [
        ["Events", "Events"],
        ["Event catalog", "Event catalog"],
        ["Endpoints", "Endpoints"],
      ]) {
        await navigate(page, name);
        await loaded(page, title);
        await expectCustomerWords(page);
      }
      await sees(page, "6 endpoints need attention");
      await sees(row(page, "down"), /We keep 30 .*and retry until/);
      await expectAccessible(page, "portal-trouble");
      for (const [route, title] of [
        ["/problems", "Problems"],
        ["/deliveries", "Deliveries"],
        ["/dead-letters", "Failed deliveries"],
        ["/operations", "Sent again"],
        [`/endpoints/${troubles[0][0].id}/edit`, "Edit endpoint"],
      ]) {
        await open(page, troubled, { page: route });
        await loaded(page, title);
        await expectCustomerWords(page);
        await visitDialogs(page, "Send all again");
      }
    });

    await test("the counts of an outage add up", async ({ page }) => {
      await open(page, troubled, { page: "/problems" });
      await until("a banner that accounts for all 45 events", async () => {
        const [, missed, waiting] =
          /You have (\d+) missed events, and (\d+) more are waiting/.exec(
            await page.innerText("main"),
          ) ?? [];
        return Number(missed) + Number(waiting) === 45;
      });
      await sees(row(page, "strict"), "We keep 3 events and retry");
      assert.doesNotMatch(await row(page, "strict").innerText(), /\d missed/);
      await press(row(page, "strict"), "Send missed events");
      await sees(page.getByRole("dialog"), "3 waiting");
      await page.getByRole("button", { name: "Send 3 events" }).waitFor();

      await open(page, troubled, { page: "/problems", read_only: true });
      await sees(row(page, "busy"), "This link is read-only");
    });

    await test("a card counts each event once", async ({ page }) => {
      const mixed = await tenantOf("mixed");
      const fields = { ...mixed, retry: "1h attempts=2" };
      const { id } = await given.withDeadLetters("mixed", 3, fields);
      receiver.respond("/mixed", 500);
      await given.publishMany("mixed", 2, mixed.tenant);
      for (const route of ["/problems", `/endpoints/${id}`]) {
        await open(page, mixed, { page: route });
        const card = page.locator(".trouble");
        await sees(card, /5 missed events since.*still retry 2 of them\./);
        assert.doesNotMatch(await card.innerText(), /keep \d+ event/);
      }
    });

    await test("a date in another year has its year", async ({ page }) => {
      await page.route("**/v1/missed?*", async (route) => {
        const response = await route.fetch();
        const json = await response.json();
        for (const { condition } of json.data)
          condition.missed_kept_until = "2099-03-04T05:06:00.000Z";
        await route.fulfill({ response, json });
      });
      await open(page, troubled, { page: "/problems" });
      await sees(row(page, "rejects"), "until 4 Mar 2099");
      await page.unrouteAll({ behavior: "ignoreErrors" });
    });

    await test("sending to a deleted endpoint ends", async ({ page }) => {
      const leaving = await tenantOf("leaving");
      const { id } = await given.withDeadLetters("leaving", 1, leaving);
      await node.call("POST", `/v1/endpoints/${id}/pause`);
      await open(page, leaving, { page: "/problems" });
      await press(page, "Send missed events");
      await press(page, "Send 1 event");
      const notice = page.getByText(/Sending your events|have not arrived yet/);
      await notice.waitFor();
      await node.call("DELETE", `/v1/endpoints/${id}`);
      await notice.waitFor({ state: "detached" });
      assert.equal(await page.getByRole("alert").count(), 0);
    });

    await test("waiting retries are not dismissed", async (t) => {
      const { page } = t;
      // Three were rejected and three dropped. The others are still retried.
      const expectSix = async () => {
        await sees(page.getByRole("dialog"), "The 6 missed events of");
        await sees(page.getByRole("dialog"), /\d other events? .* retried/);
        await press(page, "Go back");
      };
      await open(page, troubled);
      await press(page.locator(".verdict"), "Dismiss");
      await expectSix();

      await t.open("/missed?tenant=troubled");
      await press(page, "Dismiss all");
      await expectSix();
      const selection = page.getByRole("group", { name: "Selection" });
      await page.getByLabel("Select strict").check();
      await sees(selection, "Send missed events");
      assert.equal(await selection.getByText("Dismiss").count(), 0);
      await page.getByLabel("Select rejects").check();
      await press(selection, "Dismiss");
      await sees(page.getByRole("dialog"), "3 missed events of 1 endpoint");
    });

    await test("sending with new ids is off the main path", async (t) => {
      const { page } = t;
      const [{ id }] = troubles.find(([one]) => one.description === "rejects");
      await open(page, troubled, { page: `/endpoints/${id}` });
      await page.getByRole("button", { name: "Send missed events" }).waitFor();
      const buttons = page.getByRole("button", { name: /^Send/ });
      assert.deepEqual(await buttons.allInnerTexts(), [
        "Send sample",
        "Send missed events",
        "Send events again",
      ]);
      await press(page, "Send events again");
      const dialog = page.getByRole("dialog");
      await sees(dialog, "This creates 0 deliveries");
      await dialog.getByLabel("Deliveries").selectOption("failed");
      await sees(dialog, /creates 3 deliveries.*They are new deliveries/);
      await sees(dialog, "go back and choose Send missed events");
    });

    await test("a fixed server gets its events at once", async ({ page }) => {
      await open(page, troubled, { page: "/problems" });
      for (const [name, count] of [
        ["busy", 3],
        ["down", 30],
      ]) {
        const before = idsAt(name).length;
        receiver.respond(`/${name}`, 204);
        await row(page, name).getByRole("button", { name: /^Send/ }).click();
        if (await page.getByRole("dialog").count())
          await page.getByRole("button", { name: /^Send \d+ event/ }).click();
        await until(
          "all events",
          () => new Set(idsAt(name).slice(before)).size === count,
        );
        await sees(page, "Your events were delivered");
        await row(page, name).waitFor({ state: "detached" });
      }
    });

    await test("our own failure is not the customer's", async ({ page }) => {
      // The diagnosis has tests of its own; this one is about its display.
      await page.route("**/v1/{problems,missed}?*", async (route) => {
        const response = await route.fetch();
        const json = await response.json();
        for (const { condition } of json.data) {
          Object.assign(condition, { fault: "platform", state: "failing" });
          delete condition.missed_since;
        }
        await route.fulfill({ response, json });
      });
      await open(page, troubled);
      await sees(page.locator(".verdict"), "There is a problem on our side");
      await sees(row(page, "rejects"), "On our side");
      assert.doesNotMatch(await page.innerText("main"), /needs? attention/);
      assert.equal(
        await page.getByRole("button", { name: /^Send/ }).count(),
        0,
      );
      await page.unrouteAll({ behavior: "ignoreErrors" });
    });
  },
  { POSTRIDER_PORTAL__NAME: "Sunny Pay", POSTRIDER_PORTAL__COLOR: "#0b7a75" },
);
