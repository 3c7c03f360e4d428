// Each signature that an endpoint may ask for, checked by the example of the
// documents, which knows nothing of ours but the key that it was given.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import http from "node:http";
import { after, before, test } from "node:test";
import { Webhook } from "standardwebhooks";
import { verifiers } from "../../docs/examples/verify.js";
import { startNode, until } from "./node.js";
import { sdkVerifiers, shopifyHeaders } from "./sdk_verifiers.js";

let node;
const arrivals = new Map();
const receiver = http.createServer(async (request, response) => {
  const chunks = [];
  for await (const chunk of request) chunks.push(chunk);
  arrivals.set(request.url, {
    headers: request.headers,
    body: Buffer.concat(chunks),
  });
  response.writeHead(204).end();
});

before(async () => {
  receiver.listen(0, "127.0.0.1");
  await once(receiver, "listening");
  node = await startNode();
});

after(async () => {
  receiver.close();
  await node?.stop();
});

let made = 0;
async function deliverTo(more, rotation) {
  const name = `/in/${++made}`;
  const endpoint = await node.call("POST", "/v1/endpoints", {
    tenant: "acme",
    url: `http://127.0.0.1:${receiver.address().port}${name}`,
    types: [`t${made}.sent`],
    ...more,
  });
  if (rotation)
    await node.call("POST", `/v1/endpoints/${endpoint.id}/secret/rotate`, rotation);
  await node.call("POST", "/v1/events", {
    tenant: "acme",
    type: `t${made}.sent`,
    payload: { text: "äöü", n: made },
  });
  const arrival = await until("an arrival", () => arrivals.get(name));
  return { endpoint, ...arrival };
}

for (const [signature, verifies] of Object.entries(verifiers))
  test(`"${signature}" is verified, and nothing else in its place`, async () => {
    const { endpoint, headers, body } = await deliverTo({ signature });
    const secret = signature.includes("v1a")
      ? (await node.call("GET", `/v1/endpoints/${endpoint.id}/public-key`))
          .public_key
      : endpoint.secret;
    assert.ok(verifies(headers, body, secret));
    assert.ok(!verifies(headers, Buffer.from("{}"), secret));
    const other = await deliverTo({ signature });
    assert.ok(!verifies(other.headers, other.body, secret));
    if (signature.includes("v1 "))
      new Webhook(endpoint.secret).verify(body.toString(), headers);
    else assert.equal(headers["webhook-signature"], undefined);
  });

test("a secret that a shop and its app share already goes on signing", async () => {
  const secret = "the-old-secret-of-an-app";
  const { headers, body } = await deliverTo({ signature: "shop", secret });
  assert.ok(verifiers.shop(headers, body, secret));
});

const fresh = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

for (const [name, accepts] of Object.entries(sdkVerifiers)) {
  const imported =
    name === "svix"
      ? [`whsec_${"k".repeat(100)}`]
      : ["abc", "It's a Sécret", `whsec_${"A".repeat(43)}`, "whsec_a-b"];

  test(`the SDK of ${name} accepts its preset, unless altered`, async () => {
    for (const given of [undefined, ...imported]) {
      const { endpoint, headers, body } = await deliverTo({
        signature: name,
        secret: given,
        headers: shopifyHeaders,
      });
      const secret = given ?? endpoint.secret;
      assert.equal(endpoint.secret, secret);
      assert.ok(await accepts(headers, `${body}`, secret), secret);
      assert.ok(!(await accepts(headers, `${body} `, secret)));
      assert.ok(!(await accepts(headers, `${body}`, fresh)));
      assert.equal(headers["webhook-signature"], undefined);
    }
  });
}

test("several schemes at once, during a rotation", async () => {
  const { endpoint, headers, body } = await deliverTo(
    { signature: "v1 svix stripe github slack rotation=oldest" },
    { secret: fresh },
  );
  for (const [secret, expected] of [
    [endpoint.secret, ["stripe", "slack", "svix"]],
    [fresh, ["github", "stripe", "svix"]],
  ]) {
    new Webhook(secret).verify(`${body}`, headers);
    for (const [name, accepts] of Object.entries(sdkVerifiers)) {
      const accepted = await accepts(headers, `${body}`, secret);
      assert.equal(accepted, expected.includes(name), name);
    }
  }
});

test("with v1a, svix-signature has the Ed25519 signature", async () => {
  const { endpoint, headers, body } = await deliverTo({ signature: "v1a svix" });
  const key = await node.call("GET", `/v1/endpoints/${endpoint.id}/public-key`);
  const renamed = {};
  for (const part of ["id", "timestamp", "signature"])
    renamed[`webhook-${part}`] = headers[`svix-${part}`];
  assert.match(headers["svix-signature"], /^v1a,\S+$/);
  for (const set of [headers, renamed])
    assert.ok(verifiers["v1 v1a"](set, body, key.public_key));
});

test("the document names each of them", async () => {
  const text = await readFile(
    new URL("../../docs/signatures.md", import.meta.url),
    "utf8",
  );
  for (const signature of Object.keys(verifiers))
    assert.ok(text.includes(`\`${signature}\``), signature);
});
