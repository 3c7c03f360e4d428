// Incoming webhook sources, and the failed rows of an outbox source.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHmac } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import {
  block,
  expectError,
  expectMarkupAsText,
  expectWithinThreeClicks,
  fill,
  markup,
  press,
  sees,
  unfold,
  untilStatus,
} from "./forms.js";
import { dashboardSuite, expectAccessible, until } from "./support.js";

const folder = mkdtempSync(path.join(tmpdir(), "postrider-sources-"));
process.on("exit", () => rmSync(folder, { recursive: true }));
const config = path.join(folder, "postrider.toml");
writeFileSync(config, "");

async function post(url, secret) {
  const signature = createHmac("sha256", secret).update("{}").digest("hex");
  const headers = {
    "x-hub-signature-256": `sha256=${signature}`,
    "x-github-event": "push",
  };
  return (await fetch(url, { method: "POST", headers, body: "{}" })).status;
}

await dashboardSuite(
  async ({ node, test }) => {
    const stored = (id) => node.call("GET", `/v1/sources/${id}`);
    const secrets = ["the first secret", "the second secret"];

    await test("manages a webhook source", async ({ page, open, clicks }) => {
      await open();
      await press(page, "Sources");
      await sees(page, "No sources yet");
      await press(page, "New webhook source");
      await expectWithinThreeClicks(clicks);
      await unfold(page, "Events");
      await fill(page, {
        Name: "no spaces",
        Tenant: "acme",
        Secret: secrets[0],
        "Type prefix": "github",
      });
      await press(page, "Create source");
      await expectError(page, "Name", "letters, digits");
      await expectAccessible(page, "source-new");
      await fill(page, { Name: "new" });
      await press(page, "Create source");
      const url = await block(page, "Source URL");
      assert.equal(await post(url, secrets[0]), 200);
      assert.equal(await post(url, secrets[1]), 401);
      const events = await node.call("GET", "/v1/events?tenant=acme");
      assert.equal(events.data[0].type, "github.push");

      await press(page, "Rotate secret");
      await fill(page, { "New secret": secrets[1] });
      await press(page, "Rotate");
      await sees(page, "The old secret is also accepted");
      await sees(page, "Bad signature");
      await expectAccessible(page, "source-webhook");
      for (const secret of secrets) assert.equal(await post(url, secret), 200);
      await press(page, "Revoke it now", "Revoke the old secret");
      await until(
        "the revocation",
        async () => (await post(url, secrets[0])) === 401,
      );
      await page.getByRole("dialog").waitFor({ state: "detached" });

      await press(page, "Edit");
      await unfold(page, "Limits");
      await fill(page, { "Requests per second and node": "50" });
      // A condition that changes while the form is open is no conflict.
      const withNewCondition = async (route) => {
        const json = await stored("new");
        json.condition.since = new Date().toISOString();
        await route.fulfill({ json });
      };
      await page.route("**/v1/sources/new", withNewCondition, { times: 1 });
      await press(page, "Save changes");
      await sees(page, "50/s per node");
      assert.equal((await stored("new")).type_prefix, "github");
      assert.equal(await post(url, secrets[1]), 200);

      await press(page, "Delete", "Delete source");
      await untilStatus(node, "/v1/sources/new", 404);
    });

    await test("asks for a provider's own fields", async ({ page, open }) => {
      await open("/sources");
      await press(page, "New webhook source");
      await fill(page, {
        Name: "own",
        Tenant: "acme",
        Meta: true,
        Secret: secrets[0],
        "Verify token": "word",
      });
      await press(page, "Create source");
      const url = await block(page, "Source URL");
      await press(page, "Edit");
      await unfold(page, "Limits");
      await fill(page, { "Largest body in bytes": "30000000" });
      await press(page, "Save changes");
      await sees(page, "incoming.max_body");
      const query = "hub.mode=subscribe&hub.verify_token=word&hub.challenge=7";
      assert.equal(await (await fetch(`${url}?${query}`)).text(), "7");

      await press(page, "Edit");
      await fill(page, {
        Square: true,
        Secret: secrets[1],
        "Public URL": url,
      });
      await expectAccessible(page, "source-provider");
      await press(page, "Save changes");
      await block(page, "Source URL");
      assert.equal((await stored("own")).public_url, url);
      await press(page, "Delete", "Delete source");
      await untilStatus(node, "/v1/sources/own", 404);
    });

    await test("never replaces another source", async ({ page, open }) => {
      const source = { tenant: "acme", provider: "stripe", secret: secrets[0] };
      await node.call("PUT", "/v1/sources/billing", source);
      const { key } = await node.call("POST", "/v1/api-keys", {
        scopes: ["manage"],
        tenant: "acme",
      });
      await open("/sources/~new", key);
      await fill(page, {
        Name: "billing",
        "Other HMAC": true,
        Secret: secrets[1],
        "Signature header": "X-Mac",
        Algorithm: { option: "SHA-512" },
      });
      await press(page, "Create source");
      await expectError(page, "Name", "billing already exists.");
      await fill(page, { Name: "crm" });
      await press(page, "Create source");
      await sees(page, "/in/crm");
      await press(page, "Edit");
      assert.equal((await stored("billing")).provider, "stripe");
      assert.equal((await stored("crm")).algorithm, "sha512");

      await fill(page, { "Signature header": "X-Other" });
      await node.call("PUT", "/v1/sources/crm", {
        ...(await stored("crm")),
        rate: 1,
      });
      await press(page, "Save changes");
      await sees(page, "Someone else has changed this");
      assert.equal((await stored("crm")).signature_header, "X-Mac");
    });

    await test("retries and discards outbox rows", async ({ page, open }) => {
      const sql = (statement) =>
        execFileSync("psql", [
          "-XqAt",
          "-d",
          node.database,
          "-c",
          statement,
        ]).toString();
      sql(`create table public.outbox (id text primary key, type text,
           aggregateid text, payload text, published_at timestamptz);
         insert into public.outbox (id, type, payload)
         values ('17', 'order.paid', '{'), ('${markup}', 'order.paid', '{')`);
      writeFileSync(
        config,
        `[[source]]
      name = "shop"
      kind = "postgresql-outbox"
      url = "${node.database}"
      table = "public.outbox"
      tenant = "acme"`,
      );
      await node.call("POST", "/v1/config/reload");
      await untilStatus(node, "/v1/sources/shop", 200);
      await until(
        "both failures",
        async () => (await stored("shop")).failed_rows === 2,
      );

      await open("/sources");
      await sees(page, "PostgreSQL outbox");
      await expectAccessible(page, "sources");
      await page.getByRole("link", { name: /^shop/ }).click();
      await expectMarkupAsText(page);
      await expectAccessible(page, "source-outbox");

      sql("update public.outbox set payload = '{}' where id = '17'");
      const row = page
        .getByRole("row")
        .filter({ has: page.getByText("17", { exact: true }) });
      await row.getByRole("button", { name: "Retry" }).click();
      await row.waitFor({ state: "detached" });
      await press(page, "Discard all", "Discard all failed rows");
      await sees(page, "No failed rows");
      assert.equal(sql("select count(published_at) from public.outbox"), "2\n");
      const events = await node.call("GET", "/v1/events?type=order.paid");
      assert.equal(events.data.length, 1);
    });
  },
  { POSTRIDER_CONFIG: config },
);
