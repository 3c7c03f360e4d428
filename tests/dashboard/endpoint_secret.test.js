// Testing an endpoint, and reading and rotating its secrets.
import assert from "node:assert/strict";
import { createHmac } from "node:crypto";
import {
  big,
  block,
  expectMarkupAsText,
  expectWithinThreeClicks,
  field,
  fill,
  markup,
  press,
  sees,
} from "./forms.js";
import { dashboardSuite, expectAccessible, until } from "./support.js";

function isSignedWith({ headers, body }, secret) {
  const key = Buffer.from(secret.slice("whsec_".length), "base64");
  const content = `${headers["webhook-id"]}.${headers["webhook-timestamp"]}.${body}`;
  const signature = createHmac("sha256", key).update(content).digest("base64");
  return headers["webhook-signature"].split(" ").includes(`v1,${signature}`);
}

await dashboardSuite(async ({ node, receiver, test }) => {
  await node.call(
    "PUT",
    "/v1/event-types/order.paid",
    `{"sample":{"id":${big}}}`,
  );
  const endpoint = await node.call("POST", "/v1/endpoints", {
    tenant: "acme",
    url: receiver.url("/hook"),
    types: ["*"],
    description: "Billing",
    signature: "v1 v1a",
  });
  const base = `/v1/endpoints/${endpoint.id}`;
  const visit = async (page) => {
    await press(page, "Endpoints");
    await page.getByRole("link", { name: /^Billing/ }).click();
  };
  const nextRequest = async () => {
    await node.call("POST", `${base}/test`, {});
    return receiver.requests.at(-1);
  };

  await test("sends a test event", async ({ page, open, clicks }) => {
    await open();
    await visit(page);
    await press(page, "Send test");
    await expectWithinThreeClicks(clicks);
    receiver.respond("/hook", { status: 503, body: markup });
    await fill(page, { "Event type": "order.paid" });
    await until("the sample", () => field(page, "Payload").inputValue());
    await press(page, "Send");
    await sees(page, "Failed: status 503");
    await sees(page, "A real delivery would be retried.");
    await expectMarkupAsText(page);
    assert.equal(receiver.requests.at(-1).body, `{"id":${big}}`);
    await expectAccessible(page, "endpoint-test");

    receiver.respond("/hook", 204);
    await fill(page, { Payload: "{" });
    await press(page, "Send");
    await sees(page, "Payload is not valid JSON");
    await fill(page, { Payload: "[1]", "Event type": "other" });
    await press(page, "Send");
    await sees(page, "Delivered: status 204");
    assert.equal(receiver.requests.at(-1).body, "[1]");
  });

  await test("rotates the secret", async ({ page, open, clicks }) => {
    await open();
    await visit(page);
    await press(page, "Rotate secret");
    await expectWithinThreeClicks(clicks);
    await expectAccessible(page, "endpoint-rotate");
    await press(page, "Rotate");
    const second = await block(page, "New secret");
    await press(page, "Done");
    let request = await nextRequest();
    assert.ok(isSignedWith(request, second));
    assert.ok(isSignedWith(request, endpoint.secret));

    const reads = "/v1/audit-log?action=endpoint.secret_shown";
    assert.deepEqual((await node.call("GET", reads)).data, []);
    await press(page, "Reveal secret");
    assert.equal(await block(page, "Signing secret"), second);
    assert.equal(await block(page, "Previous signing secret"), endpoint.secret);
    await expectAccessible(page, "endpoint-secret");

    await press(page, "Hide secret", "Rotate secret");
    await fill(page, {
      "Keep the old one working": { option: "Not at all (it has leaked)" },
    });
    await press(page, "Rotate");
    const third = await block(page, "New secret");
    request = await nextRequest();
    assert.ok(isSignedWith(request, third));
    assert.ok(!isSignedWith(request, second));

    await press(page, "Done", "Rotate secret");
    await fill(page, { Key: { option: "Ed25519 key pair" } });
    await press(page, "Rotate");
    const shown = await block(page, "New public key");
    assert.equal(
      shown,
      (await node.call("GET", `${base}/public-key`)).public_key,
    );
  });

  await test("warns before a rotation without a grace period", async ({
    page,
    open,
  }) => {
    const { id } = await node.call("POST", "/v1/endpoints", {
      tenant: "acme",
      url: receiver.url("/github"),
      types: ["none"],
      signature: "github",
    });
    const warning = "X-Hub-Signature-256 carries only one signature";
    await open(`/endpoints/${id}`);
    await press(page, "Rotate secret");
    await sees(page, warning);
    await expectAccessible(page, "endpoint-rotate-warning");
    await press(page, "Rotate");
    await block(page, "New secret");
    await sees(page, warning);
  });

  await test("a read-only key sees only the public key", async ({
    page,
    open,
  }) => {
    const { key } = await node.call("POST", "/v1/api-keys", {
      scopes: ["read"],
    });
    await open(`/endpoints/${endpoint.id}`, key);
    assert.match(await block(page, "Public key"), /^whpk_/);
    const offered = page.getByRole("button", { name: /secret|Send test/ });
    assert.equal(await offered.count(), 0);
    await page.goto(`${node.api}/ui/#/endpoints/new`);
    await sees(page, "You cannot change this");
  });
});
