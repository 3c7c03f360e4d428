// Sending what an endpoint missed, and the times that limit a retry or replay.
import assert from "node:assert/strict";
import { loaded, press, scenario } from "./scenario.js";
import { dashboardSuite, expectAccessible, until } from "./support.js";

await dashboardSuite(async (suite) => {
  const { node, receiver, test } = suite;
  const given = scenario(suite);
  const numbers = (name) =>
    given.requestsTo(name).map(({ body }) => JSON.parse(body).n);
  const deadLetters = async (id) =>
    (await node.call("GET", `/v1/dead-letters?endpoint=${id}`)).data;

  await test("Enable offers to send what was missed", async (t) => {
    const { page, open } = t;
    const { id } = await given.endpoint("off");
    await node.call("POST", `/v1/endpoints/${id}/disable`);
    await given.publishMany("off", 25);
    await open(`/endpoints/${id}`);
    await page.getByRole("button", { name: "Enable" }).first().click();
    const dialog = page.getByRole("dialog");
    await dialog.getByText("25 events were missed").waitFor();
    await dialog.getByText("Only events accepted").click();
    await expectAccessible(page, "recover");
    await press(dialog, "Enable and send 25 events");
    await given.untilReceived("off", 25);
    assert.deepEqual(numbers("off"), [...Array(25).keys()]);
  });

  await test("dead letters refresh and obey until", async ({ page, open }) => {
    const { id } = await given.withDeadLetters("timed", 2);
    await open(`/dead-letters?endpoint=${id}`);
    await loaded(page, "Dead letters");
    const rows = page
      .getByRole("table", { name: "Dead letters", exact: true })
      .getByRole("row", { name: "timed" });
    receiver.respond("/timed", 400);
    await given.publish("timed", { payload: { n: 2 } });
    await until("a third row", async () => (await rows.count()) === 3);
    await page
      .getByRole("table", { name: "by cause" })
      .getByRole("cell", { name: "3", exact: true })
      .waitFor();
    receiver.respond("/timed", 204);

    const [{ ended_at: last }] = await deadLetters(id);
    await page.goto(`${page.url()}&until=${last}`);
    await until("two rows", async () => (await rows.count()) === 2);
    await expectAccessible(page, "dead-letters-until");
    await press(page, "Replay all matching");
    await page.getByRole("dialog").getByLabel("From").fill("2099-01-01T00:00");
    await page.getByText("To must be later than From").waitFor();
    await press(page, "Go back");
    await press(page, "Retry all matching");
    await press(page, "Retry 2 deliveries");
    await given.untilReceived("timed", 5);
    assert.deepEqual(numbers("timed").slice(3).sort(), [0, 1]);
    assert.equal((await deadLetters(id)).length, 1);
  });

  await test("typed times filter deliveries", async ({ page, open }) => {
    await open("/deliveries");
    await page.getByRole("row", { name: "timed" }).first().waitFor();
    await page.getByLabel("Time", { exact: true }).selectOption("custom");
    await page.getByLabel("To", { exact: true }).fill("2001-02-03T04:05:06");
    await page.getByText("No matches").waitFor();
    assert.match(page.url(), /until=2001-02-03T04%3A05%3A06\.000Z/);
    await press(page, "Clear filters");
    await page.getByRole("row", { name: "timed" }).first().waitFor();
  });

  await test("a replayed failure offers no retry", async ({ page, open }) => {
    const { id } = await given.withDeadLetters("mended", 1);
    const [failure] = await deadLetters(id);
    await open(`/deliveries/${failure.id}`);
    const retry = page.getByRole("button", { name: "Retry now" });
    await retry.waitFor();
    await node.call("POST", `/v1/events/${failure.event}/replay`, {});
    await page.getByRole("link", { name: "Replayed successfully" }).waitFor();
    assert.equal(await retry.count(), 0);
    await expectAccessible(page, "replayed");
  });
});
