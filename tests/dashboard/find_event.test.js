// Where is event X?
import assert from "node:assert/strict";
import {
  hostile,
  loaded,
  navigate,
  press,
  scenario,
  search,
} from "./scenario.js";
import { dashboardSuite, expectAccessible, until } from "./support.js";

await dashboardSuite(async (suite) => {
  const { node, receiver, test } = suite;
  const given = scenario(suite);
  const block = (page, name) => page.getByRole("group", { name, exact: true });

  const numbers = [
    "12345678901234567890123",
    "0.10000000000000000001",
    "1.50",
    "1e400",
  ];
  const payload = `{"numbers":[${numbers}],"note":${JSON.stringify(hostile)}}`;
  const shop = await given.endpoint("order", {
    description: hostile,
    retry: "1h",
  });
  receiver.respond("/order", { status: 503, body: hostile });
  const event = await node.call(
    "POST",
    "/v1/events",
    `{"tenant":"acme","id":"order-17","type":"order","payload":${payload}}`,
  );
  const delivery = await until("the first attempt", async () => {
    const target = "/v1/deliveries?state=retrying&include=attempts";
    return (await node.call("GET", target)).data[0];
  });

  await test("the producer's id leads to the whole story", async (t) => {
    const { page, open, clicks } = t;
    await open();
    await search(page, ' "order-17" ');
    await page.waitForURL(`**/#/events/${event.id}`);
    await loaded(page, "order");
    assert.equal(await clicks(), 1);

    const shown = await block(page, "Payload").textContent();
    for (const number of numbers) assert.ok(shown.includes(number), number);
    assert.equal(JSON.parse(shown).note, hostile);
    await page.getByRole("link", { name: hostile }).waitFor();
    assert.equal(await block(page, "Response body").textContent(), hostile);
    const sent = given.requestsTo("order")[0].headers["webhook-id"];
    await block(page, "Request headers")
      .getByText(`webhook-id: ${sent}`)
      .waitFor();
    await page.getByText(/Next retry .*\(in /).waitFor();
    assert.equal(await page.locator("main img, main script").count(), 0);
    await expectAccessible(page, "event");

    await press(page, "Raw");
    assert.equal(await block(page, "Payload").textContent(), payload);
  });

  await test("every kind of id opens its page", async ({ page, open }) => {
    await open("/events");
    for (const [id, route] of [
      [delivery.id, `deliveries/${delivery.id}`],
      [event.id, `events/${event.id}`],
      [shop.id, `endpoints/${shop.id}`],
      [delivery.attempts_made[0].id, `deliveries/${delivery.id}`],
    ]) {
      await search(page, id);
      await page.waitForURL(`**/#/${route}`);
    }
    await loaded(page, "Delivery");
    await expectAccessible(page, "delivery");
    await search(page, hostile);
    await page.getByText("Nothing has this id").waitFor();

    const traced = await given.publish("unwanted", { correlation_id: "cart-7" });
    for (const [text, where, found] of [
      ["cart-7", "correlation ids", `events/${traced.id}`],
      ["ACME", "tenants", "tenants/acme"],
    ]) {
      await search(page, text);
      await page.getByRole("link", { name: `Search ${where}` }).click();
      await page.locator(`table a[href$="${found}"]`).first().waitFor();
    }
  });

  await test("an id that two tenants use is listed", async ({ page, open }) => {
    await node.call("PUT", "/v1/tenants/globex", { name: "Globex" });
    await given.publish("unwanted", { tenant: "globex", id: "order-17" });
    await open("/search?q=order-17");
    await page.getByRole("cell", { name: "acme" }).waitFor();
    await expectAccessible(page, "search");
    await page.getByRole("cell", { name: "globex" }).click();
    await page
      .getByText("No endpoint's event types and filter matched")
      .waitFor();
  });

  await test("a retry extends the timeline", async ({ page, open }) => {
    await open(`/events/${event.id}`);
    receiver.respond("/order", 204);
    await press(page, "Retry now");
    await page.getByText("Attempt 2").waitFor();
    await page.getByText("Succeeded", { exact: true }).waitFor();
    assert.equal(await page.getByText("Next retry").count(), 0);
  });

  await test("a binary payload downloads unchanged", async ({ page, open }) => {
    const bytes = Buffer.from([0xff, 0xfe, 0, 1]);
    const { id } = await given.publish("blob", {
      payload: undefined,
      content_type: "text/html",
      payload_base64: bytes.toString("base64"),
    });
    await open(`/events/${id}`);
    await page.getByText("4 B of binary data").waitFor();
    const download = page.waitForEvent("download");
    await press(page, "Download");
    const chunks = await (await (await download).createReadStream()).toArray();
    assert.deepEqual(Buffer.concat(chunks), bytes);

    await press(page, "Erase payload");
    await press(page, "Erase permanently");
    await page.getByText(/The payload was erased (now|\d)/).waitFor();
  });

  await test("an expired payload can only be erased", async (t) => {
    const { page, open } = t;
    const { id } = await given.publish("order", {
      payload_lifetime: "delivered",
    });
    await until("the expiry", async () => {
      return (await node.call("GET", `/v1/events/${id}`)).payload_expired_at;
    });
    await open(`/events/${id}`);
    await page.getByText(/The payload expired (now|\d)/).waitFor();
    await page.getByText("Until delivered").waitFor();
    await page.getByText(/not available: .* end of its lifetime/i).waitFor();
    const sends = page.getByRole("button", { name: /Replay|Resend|Retry/ });
    assert.equal(await sends.count(), 0);
    await expectAccessible(page, "event-expired");
    await press(page, "Erase payload");
    await press(page, "Erase permanently");
    await page.getByText(/The payload was erased (now|\d)/).waitFor();
  });

  await test("filters and pages are in the URL", async ({ page, open }) => {
    await given.endpoint("many");
    await given.publishMany("many", 30);
    const rows = (count) =>
      until(
        `${count} rows`,
        async () => (await page.locator("tbody tr").count()) === count,
      );
    await open("/events");
    await page.getByLabel("Event type").fill(" many ");
    await page.keyboard.press("Enter");
    await page.waitForURL("**/#/events?type=many");
    await rows(25);
    await expectAccessible(page, "events");
    await press(page, "Next");
    await rows(5);
    await page.reload();
    await rows(5);
    assert.equal(await page.getByLabel("Event type").inputValue(), "many");
    await press(page, "Previous");
    await rows(25);

    await navigate(page, "Deliveries");
    await loaded(page, "Deliveries");
    await expectAccessible(page, "deliveries");
    await page.getByLabel("State").selectOption("cancelled");
    await page.getByText("No matches").waitFor();
    await page.goBack();
    await rows(25);
    await page.getByLabel("Endpoint").fill("nonsense");
    await page.keyboard.press("Enter");
    await page
      .getByRole("alert")
      .getByText(/endpoint/i)
      .waitFor();

    await navigate(page, "Endpoints");
    await rows(2);
    await expectAccessible(page, "endpoints");
    await page.getByLabel("Search", { exact: true }).fill("MANY");
    await page.keyboard.press("Enter");
    await rows(1);
  });
}, { POSTRIDER_RETENTION__EVERY: "1s" });
