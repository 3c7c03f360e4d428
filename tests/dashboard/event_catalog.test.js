// The event catalog as customers read it, and its export.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { block, field, fill, press, sees } from "./forms.js";
import { dashboardSuite, expectAccessible, until } from "./support.js";

// The validator that openapi-typescript uses.
const redocly = createRequire(new URL("../clients/", import.meta.url))(
  "@redocly/openapi-core",
);

const description = `Sent when an order is **paid** in full. See [the guide](https://example.com/guide).

## What to do

1. Look up the order by \`id\`.
2. Ship it &amp; reply with 2xx.

| Status | Meaning |
|---|---|
| \`paid\` | We have the money |`;

const hostile = `[a](javascript:alert(1)) [b](JaVa&#115;cript:alert(1)) [c](data:text/html,x)
[d](//example.com) [e](/v1/keys) <vbscript:x> [f][ref] [write](mailto:help@example.com)
![tracker](https://example.com/pixel.png) <img src=x onerror=alert(1)>

[ref]: javascript:alert(1)

<script>alert(1)</script><b id="injected">bold</b>

${"> ".repeat(400)}deep ${"[".repeat(300)}`;

const kind = (name, properties) => ({
  type: "object",
  required: ["type"],
  properties: { type: { const: name }, ...properties },
});

const schema = {
  $schema: "http://json-schema.org/draft-07/schema#",
  allOf: [{ $ref: "#/definitions/Base" }, { required: ["status"] }],
  properties: {
    status: { $ref: "#/definitions/Status" },
    paid_at: { type: "string", format: "date-time" },
    note: { anyOf: [{ type: "string", maxLength: 80 }, { type: "null" }] },
    lines: { type: "array", items: { $ref: "#/definitions/Line" } },
    method: {
      oneOf: [
        kind("card", { last4: { type: "string", pattern: "^\\d{4}$" } }),
        kind("bank", { iban: { type: "string", deprecated: true } }),
      ],
    },
  },
  definitions: {
    Base: {
      required: ["id"],
      properties: { id: { type: "integer", description: "The order's *own* id." } },
    },
    Status: { enum: ["paid", "refunded"] },
    Line: {
      type: "object",
      properties: {
        sku: { type: "string" },
        parts: { type: "array", items: { $ref: "#/definitions/Line" } },
      },
    },
  },
  examples: [{ id: 4711, status: "paid" }],
};

/** Has 2^40 paths through its references. */
const explosive = {
  $ref: "#/$defs/d0",
  $defs: Object.fromEntries(
    Array.from({ length: 41 }, (_, n) => {
      const next = n < 40 ? { $ref: `#/$defs/d${n + 1}` } : {};
      const properties = { a: next, b: { items: next }, c: next };
      return [`d${n}`, { properties, description: `*${"long ".repeat(199)}text*` }];
    }),
  ),
};

await dashboardSuite(async ({ node, receiver, test }) => {
  const put = (name, body) => node.call("PUT", `/v1/event-types/${name}`, body);
  await put("order.paid", { description, schema, group: "Orders" });
  await put("order.settled", {
    description: "Use `order.paid` instead.",
    group: "orders",
    deprecated: true,
  });
  await put("user.joined", {
    description: "A user has signed up.",
    group: "Users",
    schema: { properties: { email: { type: "string", format: "email" } } },
  });
  await put("secret.launch", { group: "Unreleased", hidden: true });
  await put("hostile", { description: hostile, schema: explosive });
  const endpoint = await node.call("POST", "/v1/endpoints", {
    tenant: "acme",
    url: receiver.url("/hook"),
    types: ["user.*"],
  });
  const { token } = await node.call("POST", "/v1/tenants/acme/portal", {});
  const listed = (page) => page.locator(".type-list a").allTextContents();
  const counted = (page, text) =>
    page.getByRole("status").getByText(text, { exact: true }).waitFor();

  await test("a customer finds and reads a type", async ({ page, open }) => {
    await open("/event-types", token);
    await counted(page, "4 event types");
    assert.deepEqual(await page.locator("main h2").allTextContents(), ["Orders", "Users", "Other"]);
    await sees(page, "Sent when an order is paid in full. See the guide.");
    await expectAccessible(page, "catalog");
    await fill(page, { "Search event types": " FULL  orders " });
    await counted(page, "1 event type");
    await press(page, "order.paid");
    await sees(page, "Ship it & reply with 2xx.");
    assert.equal(await page.locator(".markdown strong").textContent(), "paid");
    const rows = await page.getByRole("list", { name: "Fields" }).locator("> li").allInnerTexts();
    assert.deepEqual(rows.map((row) => row.replace(/\s+/g, " ").trim()), [
      'status string required One of "paid" "refunded"',
      "paid_at string (date-time)",
      "note string or null Maximum length 80",
      "lines array of object",
      "lines[].sku string",
      "lines[].parts array of object Same fields as lines[]",
      "method object",
      'method.type string required Only when type is "card" Always "card"',
      'method.last4 string Only when type is "card" Pattern ^\\d{4}$',
      'method.type string required Only when type is "bank" Always "bank"',
      'method.iban string Deprecated Only when type is "bank"',
      "id integer required The order's own id.",
    ]);
    assert.deepEqual(JSON.parse(await block(page, "Sample")), schema.examples[0]);
    await expectAccessible(page, "catalog-type");
    await page.goBack();
    await counted(page, "1 event type");
  });

  await test("hostile text and schemas do no harm", async ({ page, open }) => {
    await open("/event-types/hostile", token);
    await sees(page, '<script>alert(1)</script><b id="injected">bold</b>');
    await sees(page, "tracker <img src=x onerror=alert(1)>");
    const links = await page.locator(".markdown a").evaluateAll((all) => all.map((a) => a.href));
    assert.deepEqual(links, ["mailto:help@example.com"]);
    assert.equal(await page.locator(".markdown :is(img, script, b)").count(), 0);
    await sees(page, "This list is incomplete.");
    assert.equal(await page.locator(".field-list > li").count(), 300);
    // Only the first 40,000 characters of descriptions are parsed.
    assert.equal(await page.locator(".field-list em").count(), 39);
  });

  await test("a test sends the sample that it shows", async ({ page, open }) => {
    await open(`/endpoints/${endpoint.id}`, token);
    await press(page, "Send sample");
    const shown = await until("the sample", () => field(page, "Payload").inputValue());
    assert.deepEqual(await field(page, "Event type").locator("option").allTextContents(), [
      "user.joined", "hostile", "order.paid", "order.settled",
    ]);
    await press(page, "Send");
    await sees(page, "Delivered: status");
    assert.deepEqual(JSON.parse(shown), { email: "user1@example.com" });
    assert.deepEqual(JSON.parse(receiver.requests.at(-1).body), JSON.parse(shown));
    await expectAccessible(page, "catalog-test");
  });

  await test("the operator changes and exports it", async ({ page, open }) => {
    await open("/event-types/user.joined/edit");
    await fill(page, { Group: "", "Hide from customers": true });
    await press(page, "Save changes");
    await sees(page, "Hidden from customers");
    assert.equal((await node.call("GET", "/v1/event-types/user.joined")).group, undefined);
    await press(page, "Event types");
    await counted(page, "5 event types");
    await expectAccessible(page, "catalog-operator");
    const saved = page.waitForEvent("download");
    await press(page, "Export OpenAPI");
    const source = await readFile(await (await saved).path(), "utf8");
    assert.deepEqual(Object.keys(JSON.parse(source).webhooks), ["hostile", "order.paid", "order.settled"]);
    const config = await redocly.createConfig({
      rules: { struct: "error", "no-unresolved-refs": "error" },
    });
    const problems = await redocly.lintFromString({ source, config });
    assert.deepEqual(problems.map(({ message }) => message), []);
  });

  await test("a thousand types are searched", async ({ page, open }) => {
    for (let n = 0; n < 995; n += 5)
      await Promise.all([0, 1, 2, 3, 4].map((k) => put(`bulk.t${n + k}`, { group: `Group ${k}` })));
    await open("/event-types");
    await counted(page, "1,000 event types");
    assert.equal((await listed(page)).length, 100);
    await press(page, "Show more");
    await sees(page, "Showing 200 of 1,000");
    await fill(page, { Group: { option: "Orders" } });
    await counted(page, "2 event types");
    await fill(page, { Group: { option: "All groups" }, "Search event types": "signed up" });
    await counted(page, "1 event type");
    assert.deepEqual(await listed(page), ["user.joined"]);
  });
});
