// A redirect's Location is the receiver's text, so it is never a link.
import assert from "node:assert/strict";
import { press, sees } from "./forms.js";
import { dashboardSuite, until } from "./support.js";

await dashboardSuite(async ({ node, receiver, test }) => {
  await test("a redirect's target is shown as text", async ({ page, open }) => {
    const location = receiver.url("/<b>moved</b>");
    const shown = `The redirect to "${location}" was not followed`;
    receiver.respond("/hook", { status: 308, headers: { location } });
    const endpoint = await node.call("POST", "/v1/endpoints", {
      tenant: "acme",
      url: receiver.url("/hook"),
      types: ["*"],
    });
    await node.call("POST", "/v1/events", {
      tenant: "acme",
      type: "order.paid",
      payload: {},
    });
    const attempt = await until(
      "an attempt",
      async () => (await node.call("GET", "/v1/attempts")).data[0],
    );
    const links = page.locator('a[href*="moved"]');
    await open(`/deliveries/${attempt.delivery}`);
    await sees(page, shown);
    assert.equal(await links.count(), 0);

    await page.goto(`${node.api}/ui/#/endpoints/${endpoint.id}`);
    await press(page, "Send test", "Send");
    await sees(page, "Failed: status 308");
    await sees(page, shown);
    assert.equal(await links.count(), 0);
  });
});
