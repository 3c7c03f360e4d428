// API keys and the audit log.
import assert from "node:assert/strict";
import {
  block,
  expectError,
  expectMarkupAsText,
  expectWithinThreeClicks,
  field,
  fill,
  markup,
  press,
  sees,
  untilStatus,
} from "./forms.js";
import { dashboardSuite, expectAccessible } from "./support.js";

await dashboardSuite(async ({ node, test }) => {
  await test("creates and revokes a key", async ({ page, open, clicks }) => {
    await open();
    await press(page, "API keys", "New API key");
    await expectWithinThreeClicks(clicks);
    await press(page, "Create key");
    await expectError(page, "ingest", "Choose at least one scope.");
    await fill(page, {
      Name: markup,
      ingest: true,
      read: true,
      Tenant: "acme",
      Expires: { option: "In 30 days" },
    });
    await expectAccessible(page, "key-new");
    await press(page, "Create key");
    const key = await block(page, "API key");
    await press(page, "Done");
    await expectMarkupAsText(page);
    assert.ok(!(await page.content()).includes(key));
    await expectAccessible(page, "keys");
    await untilStatus(node, "/v1/tenants/acme", 200, key);
    const [made] = (await node.call("GET", "/v1/api-keys")).data;
    assert.deepEqual([made.scopes, made.tenant], [["ingest", "read"], "acme"]);
    const days =
      (Date.parse(made.expires_at) - Date.parse(made.created_at)) / 86_400_000;
    assert.equal(Math.round(days), 30);

    await press(page, "Revoke", "Revoke key");
    await sees(page, "No API keys yet");
    await untilStatus(node, "/v1/tenants/acme", 401, key);
  });

  await test("filters the audit log", async ({ page, open, clicks }) => {
    await node.call("PUT", "/v1/tenants/audited", { name: "Before" });
    await node.call("PATCH", "/v1/tenants/audited", { name: markup });
    await open();
    await press(page, "Audit log");
    await expectWithinThreeClicks(clicks);
    await sees(page, "tenant.created");
    await expectAccessible(page, "audit-log");
    for (const [label, value] of [
      ["Tenant", "audited"],
      ["Action", "tenant.changed"],
    ]) {
      await field(page, label).fill(value);
      await field(page, label).press("Enter");
    }
    await page.waitForURL(/tenant=audited&action=tenant.changed/);
    await page.reload();
    await press(page, "Details");
    assert.equal(await page.locator("tbody tr").count(), 1);
    assert.equal(JSON.parse(await block(page, "Before")).name, "Before");
    assert.equal(JSON.parse(await block(page, "After")).name, markup);
    await expectAccessible(page, "audit-entry");
  });
});
