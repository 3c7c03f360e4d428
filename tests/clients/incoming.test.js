// Each provider's own package signs the request, or confirms the test's
// signature, before a node gets it.
import assert from "node:assert/strict";
import { createHmac, createSign, generateKeyPairSync } from "node:crypto";
import { createRequire } from "node:module";
import { after, before, test } from "node:test";

import { sign } from "@octokit/webhooks-methods";
import sendgrid from "@sendgrid/eventwebhook";
import "@shopify/shopify-api/adapters/web-api";
import { ApiVersion, LogSeverity, shopifyApi } from "@shopify/shopify-api";
import bolt from "@slack/bolt";
import { Webhook } from "standardwebhooks";
import Stripe from "stripe";
import { Webhook as SvixWebhook } from "svix";
import twilio from "twilio";

import { startNode } from "./node.js";

const secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
const form = { "content-type": "application/x-www-form-urlencoded" };
let node;

before(async () => {
  node = await startNode();
});
after(() => node.stop());

const now = () => Math.floor(Date.now() / 1000);

/** Each source has a tenant of its own name. */
async function create(id, provider, more = {}) {
  await node.call("PUT", `/v1/tenants/${id}`, {});
  await node.call("PUT", `/v1/sources/${id}`, {
    tenant: id,
    provider,
    secret,
    ...more,
  });
}

async function post(target, body, headers) {
  const response = await fetch(`${node.api}/in/${target}`, {
    method: "POST",
    headers: { "content-type": "application/json", ...headers },
    body,
  });
  const type = response.headers.get("content-type");
  return { status: response.status, type, text: await response.text() };
}

/** Sends it altered, and then twice as it is. Returns the last response. */
async function send(target, body, headers) {
  assert.equal((await post(target, `${body}1`, headers)).status, 401);
  assert.equal((await post(target, body, headers)).status, 200);
  const again = await post(target, body, headers);
  assert.equal(again.status, 200);
  return again;
}

async function expectTypes(id, types) {
  const page = await node.call("GET", `/v1/events?tenant=${id}`);
  assert.deepEqual(page.data.map((event) => event.type).sort(), types);
}

test("GitHub", async () => {
  await create("github", "github");
  const body = '{"action":"opened","title":"héllo 👋"}';
  await send("github", body, {
    "x-hub-signature-256": await sign(secret, body),
    "x-github-event": "pull_request",
    "x-github-delivery": "72d3162e-cc78-11e3-81ab-4c9367dc0958",
  });
  await expectTypes("github", ["pull_request"]);
});

test("Stripe", async () => {
  await create("stripe", "stripe");
  const payload = '{\n  "id": "evt_1",\n  "type": "invoice.paid"\n}';
  const signed = (timestamp) => ({
    "stripe-signature": Stripe.webhooks.generateTestHeaderString({
      payload,
      secret,
      timestamp,
    }),
  });
  await send("stripe", payload, signed(now()));
  assert.equal((await post("stripe", payload, signed(now() - 400))).status, 401);
  await expectTypes("stripe", ["invoice.paid"]);
});

test("Shopify", async () => {
  await create("shopify", "shopify");
  const rawBody = '{"id":820982911946154508,"note":"é"}';
  const headers = {
    "x-shopify-hmac-sha256": createHmac("sha256", secret)
      .update(rawBody)
      .digest("base64"),
    "x-shopify-topic": "orders/create",
    "x-shopify-webhook-id": "b54557e4-bdd9-4b37-8a5f-bf7d70bcd043",
    "x-shopify-shop-domain": "shop.myshopify.com",
    "x-shopify-api-version": ApiVersion.January25,
  };
  const { webhooks } = shopifyApi({
    apiKey: "key",
    apiSecretKey: secret,
    apiVersion: ApiVersion.January25,
    hostName: "app.example",
    isEmbeddedApp: false,
    logger: { level: LogSeverity.Error },
  });
  const unprefixed = {
    ...Object.fromEntries(
      Object.entries(headers).map(([name, value]) => [name.slice(2), value]),
    ),
    "shopify-topic": "Product",
    "shopify-action": "update",
    "shopify-webhook-id": "another",
    "shopify-event-id": "1",
  };
  for (const sent of [headers, unprefixed]) {
    const rawRequest = new Request(node.api, { method: "POST", headers: sent });
    const result = await webhooks.validate({ rawBody, rawRequest });
    assert.ok(result.valid);
    assert.equal(result.action, sent["shopify-action"]);
    await send("shopify", rawBody, sent);
  }
  await expectTypes("shopify", ["orders.create", "product.update"]);
});

test("Meta", async () => {
  // The package does not export the function that its server verifies with.
  const entry = createRequire(import.meta.url).resolve("whatsapp");
  const { generateXHub256Sig } = createRequire(entry)("./utils.js");
  await create("meta", "meta", { verify_token: "word" });
  const body = '{"object":"whatsapp_business_account","text":"\\u00e9 é"}';
  await send("meta", body, {
    "x-hub-signature-256": `sha256=${generateXHub256Sig(body, secret)}`,
  });
  await expectTypes("meta", ["whatsapp_business_account"]);
});

function slackHeaders(body) {
  const timestamp = now();
  const mac = createHmac("sha256", secret).update(`v0:${timestamp}:${body}`);
  const headers = {
    "x-slack-request-timestamp": timestamp,
    "x-slack-signature": `v0=${mac.digest("hex")}`,
  };
  bolt.verifySlackRequest({ signingSecret: secret, body, headers });
  return headers;
}

test("Slack", async () => {
  await create("slack", "slack");
  const check = '{"type":"url_verification","challenge":"3eZ\\"brw"}';
  const answer = await send("slack", check, slackHeaders(check));
  assert.deepEqual(JSON.parse(answer.text), { challenge: '3eZ"brw' });
  assert.equal((await post("slack", "ssl_check=1&token=x", form)).status, 200);

  const event = JSON.stringify({
    type: "event_callback",
    event_id: "Ev1",
    event: { type: "app_mention" },
  });
  await send("slack", event, slackHeaders(event));
  const retry = { ...slackHeaders(event), "x-slack-retry-num": "1" };
  assert.equal((await post("slack", event, retry)).status, 200);
  for (const fields of [
    { command: "/deploy", text: "ssl_check=1", trigger_id: "1.2" },
    { payload: '{"type":"block_actions","trigger_id":"1.3"}' },
  ]) {
    const body = new URLSearchParams(fields).toString();
    const { text } = await send("slack", body, {
      ...form,
      ...slackHeaders(body),
    });
    assert.equal(text, "");
  }
  await expectTypes("slack", ["app_mention", "block_actions", "slash_command"]);
});

test("Twilio", async () => {
  await create("twilio", "twilio");
  await create("proxied", "twilio", { public_url: "https://h.example/sms" });
  const signed = (url, fields) => ({
    "x-twilio-signature": twilio.getExpectedTwilioSignature(secret, url, fields),
    "i-twilio-idempotency-token": "token-1",
  });
  const fields = {
    To: "+1 555",
    body: "é & ü",
    Body: "",
    MessageStatus: "delivered",
    Media: ["b", "a"],
  };
  const body =
    "To=%2B1+555&body=%C3%A9+%26+%C3%BC&Body=&Media=b" +
    "&MessageStatus=delivered&Media=a";
  const forwarded = { "x-forwarded-host": "h.example" };
  for (const [target, url, more] of [
    ["twilio?a=1", `${node.api}/in/twilio?a=1`],
    ["twilio", "https://127.0.0.1/in/twilio"],
    ["twilio", "https://h.example:443/in/twilio", forwarded],
    ["proxied?a=%20", "https://h.example/sms?a=%20"],
    ["proxied", "https://h.example:443/sms"],
  ]) {
    const headers = { ...form, ...signed(url, fields), ...more };
    const { type, text } = await send(target, body, headers);
    assert.equal(type, "text/xml");
    assert.equal(text, new twilio.twiml.MessagingResponse().toString());
  }
  const elsewhere = signed(`${node.api}/in/proxied`, fields);
  assert.equal(
    (await post("proxied", body, { ...form, ...elsewhere })).status,
    401,
  );

  const json = '{"type":"com.twilio.messaging.message.sent"}';
  const target = `twilio?bodySHA256=${twilio.getExpectedBodyHash(json)}`;
  const second = { "i-twilio-idempotency-token": "token-2" };
  await send(target, json, {
    ...signed(`${node.api}/in/${target}`, {}),
    ...second,
  });
  const urlOnly = signed(`${node.api}/in/twilio`, {});
  assert.equal((await post("twilio", json, urlOnly)).status, 401);
  await expectTypes("twilio", [
    "com.twilio.messaging.message.sent",
    "message.delivered",
  ]);
});

test("SendGrid", async () => {
  const pair = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const key = pair.publicKey
    .export({ type: "spki", format: "der" })
    .toString("base64");
  await create("sendgrid", "sendgrid", { secret: key });
  const [body, time] = ['[{"event":"open"}]\r\n', "1600112502"];
  const signature = createSign("sha256")
    .update(time + body)
    .sign(pair.privateKey, "base64");
  const sdk = new sendgrid.EventWebhook();
  const publicKey = sdk.convertPublicKeyToECDSA(key);
  assert.ok(sdk.verifySignature(publicKey, body, signature, time));
  await send("sendgrid", body, {
    [sendgrid.EventWebhookHeader.SIGNATURE()]: signature,
    [sendgrid.EventWebhookHeader.TIMESTAMP()]: time,
  });
  await expectTypes("sendgrid", ["batch"]);
});

test("Standard Webhooks and Svix", async () => {
  await create("standard", "standard");
  await create("bare", "standard", { secret: secret.replace("whsec_", "") });
  const body = '{"type":"user.created"}';
  for (const [family, Signer] of [
    ["webhook", Webhook],
    ["svix", SvixWebhook],
  ]) {
    const [id, time] = [`msg_${family}`, now()];
    const signature = new Signer(secret).sign(id, new Date(time * 1000), body);
    for (const source of ["standard", "bare"])
      await send(source, body, {
        [`${family}-id`]: id,
        [`${family}-timestamp`]: time,
        [`${family}-signature`]: `v1a,AAAA v1,AAAA ${signature}`,
      });
  }
  await expectTypes("standard", ["user.created", "user.created"]);
});
