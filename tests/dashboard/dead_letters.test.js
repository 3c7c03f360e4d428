// The customer has fixed their server.
import assert from "node:assert/strict";
import { loaded, navigate, press, scenario } from "./scenario.js";
import { dashboardSuite, expectAccessible, until } from "./support.js";

await dashboardSuite(async (suite) => {
  const { node, receiver, test } = suite;
  const given = scenario(suite);
  const ids = (requests) =>
    requests.map(({ headers }) => headers["webhook-id"]).sort();
  const cause = (page, name) =>
    page.getByRole("table", { name: "by cause" }).getByRole("row", { name });

  await test("one cause is retried, the other replayed", async (t) => {
    const { page, open, clicks } = t;
    await given.withDeadLetters("rejected", 4);
    const broken = await given.withDeadLetters("broken", 2, {}, 500);
    await open();
    await navigate(page, "Dead letters");
    await loaded(page, "Dead letters");
    assert.equal(
      await page.getByLabel("Time", { exact: true }).inputValue(),
      "",
    );
    await expectAccessible(page, "dead-letters");
    await press(cause(page, "Rejected (4xx)"), "Retry");
    await page.getByText("4 dead letters match").waitFor();
    await expectAccessible(page, "retry");
    await press(page, "Retry 4 deliveries");
    assert.equal(await clicks(), 3);
    await page.getByText("Done: 4 of 4").waitFor();
    await given.untilReceived("rejected", 8);
    const retried = given.requestsTo("rejected");
    assert.deepEqual(ids(retried.slice(4)), ids(retried.slice(0, 4)));
    assert.equal(await given.deadLetters(broken.id), 2);

    await press(page, "Close");
    await press(cause(page, "Server error (5xx)"), "Replay");
    await press(page, "Replay 2 deliveries");
    await page.getByText("2 of 2").waitFor();
    await expectAccessible(page, "operation");
    await given.untilReceived("broken", 4);
    assert.equal(new Set(ids(given.requestsTo("broken"))).size, 4);
  });

  await test("only what was counted is retried", async ({ page, open }) => {
    const { id } = await given.withDeadLetters("moving", 3);
    await open(`/dead-letters?endpoint=${id}`);
    await press(page, "Retry all matching");
    await page.getByText("3 dead letters match").waitFor();
    const { data } = await node.call("GET", `/v1/dead-letters?endpoint=${id}`);
    await node.call("POST", `/v1/deliveries/${data[0].id}/retry`);
    await given.untilReceived("moving", 4);
    await press(page, "Retry 3 deliveries");
    await page.getByText("The count changed").waitFor();
    await page.getByText("2 dead letters match").waitFor();

    receiver.respond("/moving", 400);
    await given.publish("moving");
    await until("a third", async () => (await given.deadLetters(id)) === 3);
    receiver.respond("/moving", 204);
    await press(page, "Retry 2 deliveries");
    await page.getByText("Done: 2 of 2").waitFor();
    assert.equal(await given.deadLetters(id), 1);
  });

  await test("a disabled endpoint is pointed out", async ({ page, open }) => {
    const { id } = await given.withDeadLetters("off", 1);
    await node.call("POST", `/v1/endpoints/${id}/disable`);
    await open(`/dead-letters?endpoint=${id}&since=any`);
    await press(page, "Retry all matching");
    await page.getByText("its deliveries would be skipped").waitFor();
    await press(page, "Enable");
    await page.getByText("would be skipped").waitFor({ state: "detached" });
    await press(page, "Retry 1 delivery");
    await given.untilReceived("off", 2);
  });

  await test("a long retry can be stopped", async ({ page, open }) => {
    const total = 5200; // more than one request retries
    const { id } = await given.withDeadLetters("many", total);
    await node.call("POST", `/v1/endpoints/${id}/pause`);
    await page.route("**/v1/dead-letters/retry", async (route) => {
      await press(page, "Stop");
      await route.continue();
    });
    await open(`/endpoints/${id}`);
    await page.getByRole("link", { name: /^\d,\d{3}\+$/ }).click();
    await page.getByRole("link", { name: "Count all" }).click();
    await cause(page, "Rejected (4xx)").getByText("5,200").waitFor();
    assert.equal(await page.getByText("Counted since").count(), 0);
    await page.goBack();
    await page.getByText("Counted since").waitFor();
    await press(page, "Retry all matching");
    await press(page, "Retry 5,200 deliveries");
    const report = await page.getByText(/Stopped: .* of 5,200/).textContent();
    const left = await given.deadLetters(id);
    assert.ok(left > 0 && left < total);
    assert.ok(
      report.includes(`${(total - left).toLocaleString("en")} of`),
      report,
    );
  });

  await test("a running replay can be cancelled", async ({ page, open }) => {
    const { id } = await given.withDeadLetters("slow", 40);
    const replay = await node.call("POST", "/v1/replays", {
      filter: { endpoint: id },
      rate_per_second: 0.1,
    });
    await open();
    await navigate(page, "Replays");
    await page.getByText(/\d of 40/).waitFor();
    await expectAccessible(page, "operations");
    await press(page, "Cancel");
    await page.getByRole("table").getByText("Cancelled").waitFor();
    const { state, done } = await node.call(
      "GET",
      `/v1/operations/${replay.id}`,
    );
    assert.equal(state, "cancelled");
    assert.ok(done < 40);
  });
});
