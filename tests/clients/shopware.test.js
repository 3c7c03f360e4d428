// An app built on Shopware's JavaScript SDK receives the profile `shopware`.
import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import { buffer } from "node:stream/consumers";
import { after, before, test } from "node:test";
import { AppServer, InMemoryShopRepository } from "@shopware-ag/app-server-sdk";
import { startNode, until } from "./node.js";

const SECRET = "the-shop-secret-from-registration";
const shops = new InMemoryShopRepository();
const app = new AppServer(
  { appName: "Erp", appSecret: "unused", authorizeCallbackUrl: "/confirm" },
  shops,
);
const results = new Map();
const server = http.createServer(async (request, response) => {
  const { url, method, headers } = request;
  const body = await buffer(request);
  try {
    const { payload } = await app.contextResolver.fromAPI(
      new Request(`http://127.0.0.1${url}`, { method, headers, body }),
    );
    results.set(url, { payload, headers });
    response.writeHead(204).end();
  } catch (error) {
    results.set(url, { error });
    response.writeHead(401).end();
  }
});
let node;

before(async () => {
  await shops.createShop("s1", "https://shop.example", SECRET);
  await once(server.listen(0, "127.0.0.1"), "listening");
  node = await startNode();
});

after(async () => {
  server.close();
  await node?.stop();
});

const data = { event: "product.written", payload: [{ name: "Grüße / 📮" }] };
const source = { url: "https://shop.example", shopId: "s1", appVersion: "1.0" };

async function deliver(name, secret) {
  await node.call("POST", "/v1/endpoints", {
    tenant: "acme",
    url: `http://127.0.0.1:${server.address().port}/${name}`,
    types: [name],
    profile: "shopware",
    secret,
  });
  await node.call("POST", "/v1/events", {
    tenant: "acme",
    type: name,
    id: name,
    payload: { data, source },
  });
  return until("the webhook", () => results.get(`/${name}`));
}

test("the SDK accepts the body with its time, sequence and id", async () => {
  const { payload, headers, error } = await deliver("genuine", SECRET);
  assert.ifError(error);
  const sequence = Number(headers["x-shopware-sequence"]);
  assert.deepEqual(payload, {
    data,
    source: { ...source, eventId: "genuine", sequence },
    timestamp: Number(headers["webhook-timestamp"]),
  });
});

test("the SDK rejects another secret", async () => {
  const { error } = await deliver("other", "the-secret-of-another-shop");
  assert.match(error.message, /signature/i);
});
