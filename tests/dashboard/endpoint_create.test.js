// Creating an HTTP endpoint.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import {
  big,
  block,
  expectError,
  expectWithinThreeClicks,
  field,
  fill,
  markup,
  press,
  rawGet,
  sees,
  unfold,
} from "./forms.js";
import { expectMembers, submitChanges, submitNew } from "./endpoint_form.js";
import { dashboardSuite, expectAccessible } from "./support.js";

const pem = (name) =>
  readFileSync(
    new URL(`../compatibility/release/${name}`, import.meta.url),
    "utf8",
  );
const allSections = [
  "Filter",
  "Authentication",
  "Message",
  "Ordering",
  "Responses",
  "Retries",
  "Limits",
  "Batches",
  "Migration",
];

await dashboardSuite(async ({ node, receiver, test }) => {
  for (const name of ["order.paid", "order.shipped"])
    await node.call("PUT", `/v1/event-types/${name}`, {});
  await node.call(
    "POST",
    "/v1/events",
    `{"tenant":"acme","type":"audit.made","payload":{"account":${big}}}`,
  );
  await test("creates an HTTP endpoint", async ({ page, open, clicks }) => {
    await open();
    await press(page, "Endpoints", "New endpoint");
    await expectWithinThreeClicks(clicks);
    await press(page, "Create endpoint");
    await expectError(page, "URL", "URL is required.");
    await fill(page, {
      URL: ` ${receiver.url("/hook")} `,
      Tenant: "nobody",
      Description: markup,
    });
    await press(page, "order.paid", "Create endpoint");
    await expectError(page, "Tenant", "Does not exist");
    await expectAccessible(page, "endpoint-new");
    await fill(page, { Tenant: "acme" });
    const made = await submitNew(page, node);
    expectMembers(made, {
      url: receiver.url("/hook"),
      types: ["order.paid"],
      description: markup,
      auth: null,
    });
    const { secret } = await node.call(
      "GET",
      `/v1/endpoints/${made.id}/secret`,
    );
    assert.equal(made.secret, secret);
  });

  await test("sets every advanced setting", async ({ page, open }) => {
    await open("/endpoints/new?tenant=acme");
    await unfold(page, ...allSections);
    await fill(page, {
      Pattern: `{"payload": {"account": [9007199254740992]}}`,
    });
    await press(page, "Try it on an event");
    await sees(page, "It does not match");
    await fill(page, { Pattern: `{"payload": {"account": ${big}}}` });
    await press(page, "Try it on an event");
    await page.getByRole("alert").getByText("filter/payload/account").waitFor();
    await fill(page, {
      URL: receiver.url("/hook").replace("http:", "https:"),
      "Event types": "order.* refund.made,",
      Pattern: `{"payload": {"account": [${big}]}}`,
      Method: { option: "User name and password" },
      "User name": "key",
      Password: "hush",
      "Client certificate": pem("test-only-tls.crt"),
      "Private key": pem("test-only-tls.key"),
      "Certificate authority": pem("test-only-tls.crt"),
      "Body format": { option: "Envelope" },
      Signature: "v1 v1a",
      "Custom headers": "X-Env:  a: b \n\nX-Api-Key: hush",
      "Order of deliveries": {
        option: "Strict; a failed event blocks later ones",
      },
      "One stream for each": "json:/order",
      "Order group": "orders",
      "Gap timeout in seconds": "0",
      "Number each stream's deliveries": true,
      "Retry schedule": "soon",
      "Statuses to retry": "429",
      "Success statuses": "302",
      "Retry after any error": true,
      "Requests per second": "2,5",
      "Concurrent requests": "1,000",
      "Timeout in seconds": "7",
      "Offer HTTP/2": false,
      "Send events in batches": true,
      "Events per request": "10",
      "Your id": "mine",
    });
    await press(page, "Try it on an event");
    await sees(page, "It matches");
    assert.match(await block(page, "Payload"), new RegExp(big));
    await expectAccessible(page, "endpoint-advanced");

    await unfold(page, "Retries");
    await press(page, "Create endpoint");
    await expectError(page, "Retry schedule", "is not a retry policy");
    await page.locator("details[open] [aria-invalid=true]:focus").waitFor();
    await fill(page, { "Retry schedule": "5s 1m" });
    const made = await submitNew(page, node);
    expectMembers(made, {
      uid: "mine",
      types: ["order.*", "refund.made"],
      auth: { type: "basic", username: "key", password: "********" },
      format: "envelope",
      signature: "v1 v1a",
      headers: { "X-Env": "a: b", "X-Api-Key": "********" },
      ordering: "strict",
      ordering_key: "json:/order",
      order_group: "orders",
      gap_timeout_seconds: 0,
      stream_sequence: true,
      retry_statuses: "429",
      success_statuses: "302",
      retry_any_error: true,
      ca_certificate: pem("test-only-tls.crt"),
      rate: 2.5,
      max_in_flight: 1000,
      timeout_seconds: 7,
      http2: false,
      batch: { max_events: 10, max_bytes: 1048576, max_wait_ms: 0 },
    });
    assert.match(made.retry, /^5s 1m/);
    assert.match(made.client_certificate.certificate, /BEGIN CERTIFICATE/);
    assert.match(
      (await rawGet(node, `/v1/endpoints/${made.id}`)).text,
      new RegExp(big),
    );

    await press(page, "Edit");
    await unfold(page, "Filter", "Authentication", "Limits", "Batches");
    assert.match(await field(page, "Pattern").inputValue(), new RegExp(big));
    await fill(page, {
      "Client certificate": "",
      "Private key": "",
      "Certificate authority": "",
      "Requests per second": "",
      "Offer HTTP/2": true,
      "Send events in batches": false,
    });
    assert.deepEqual(await submitChanges(page), {
      client_certificate: null,
      ca_certificate: null,
      rate: null,
      http2: true,
      batch: null,
    });
  });
});
