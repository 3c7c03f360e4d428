// Verifies the signature schemes other than Standard Webhooks v1, using only
// Node built-ins. Each key is a value of the endpoint's `signature` field.
// `headers` as Node gives them, `body` as a Buffer, unchanged.
import { createHmac, createPublicKey, timingSafeEqual, verify } from "node:crypto";

const same = (a = "", b = "") =>
  a.length === b.length && timingSafeEqual(Buffer.from(a), Buffer.from(b));

const hmac = (digest, secret, ...parts) => {
  const mac = createHmac(digest, secret);
  for (const part of parts) mac.update(part);
  return mac;
};

/** How far a signed time may be from ours, in seconds. */
const tolerance = 300;
const isFresh = (seconds) => Math.abs(Date.now() / 1000 - seconds) <= tolerance;

export const verifiers = {
  /** `secret` is `public_key` of GET /v1/endpoints/{id}/public-key. */
  "v1 v1a": (headers, body, secret) => {
    const key = createPublicKey({
      format: "jwk",
      key: {
        kty: "OKP",
        crv: "Ed25519",
        x: Buffer.from(secret.slice("whpk_".length), "base64").toString("base64url"),
      },
    });
    const time = headers["webhook-timestamp"];
    const signed = Buffer.concat([
      Buffer.from(`${headers["webhook-id"]}.${time}.`),
      body,
    ]);
    return (
      isFresh(time) &&
      headers["webhook-signature"]
        .split(" ")
        .filter((entry) => entry.startsWith("v1a,"))
        .some((entry) =>
          verify(null, signed, key, Buffer.from(entry.slice(4), "base64")),
        )
    );
  },

  "header=X-Hub-Signature-256 prefix=sha256=": (headers, body, secret) =>
    same(
      headers["x-hub-signature-256"],
      `sha256=${hmac("sha256", secret, body).digest("hex")}`,
    ),

  "header=X-Hmac base64": (headers, body, secret) =>
    same(headers["x-hmac"], hmac("sha256", secret, body).digest("base64")),

  "header=X-Hmac sha512": (headers, body, secret) =>
    same(headers["x-hmac"], hmac("sha512", secret, body).digest("hex")),

  "header=X-Signature stamp=s": (headers, body, secret) => {
    const [time, ...entries] = (headers["x-signature"] ?? "").split(",");
    const seconds = time.slice("t=".length);
    const expected = hmac("sha256", secret, `${seconds}.`, body).digest("hex");
    return (
      isFresh(seconds) && entries.some((entry) => same(entry, `v1=${expected}`))
    );
  },

  shop: (headers, body, secret) =>
    same(
      headers["shopware-shop-signature"],
      hmac("sha256", secret, body).digest("hex"),
    ),
};
