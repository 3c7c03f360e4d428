// Each provider's own verifier, as `(headers, body, secret) => accepted`. They
// only compute; none opens a connection.

import { verify } from "@octokit/webhooks-methods";
import "@shopify/shopify-api/adapters/web-api";
import { ApiVersion, LogSeverity, shopifyApi } from "@shopify/shopify-api";
import bolt from "@slack/bolt";
import Stripe from "stripe";
import { Webhook } from "svix";

/** Shopify's verifier requires these besides the signature. */
export const shopifyHeaders = {
  "X-Shopify-Topic": "orders/create",
  "X-Shopify-Webhook-Id": "1",
  "X-Shopify-Shop-Domain": "shop.example",
  "X-Shopify-API-Version": ApiVersion.January25,
};

function passes(check) {
  try {
    check();
    return true;
  } catch (error) {
    if (/signature/i.test(error.message)) return false;
    throw error;
  }
}

export const sdkVerifiers = {
  github: (headers, body, secret) =>
    verify(secret, body, headers["x-hub-signature-256"]),

  stripe: (headers, body, secret) =>
    passes(() =>
      Stripe.webhooks.constructEvent(body, headers["stripe-signature"], secret),
    ),

  shopify: async (headers, rawBody, secret) => {
    const { webhooks } = shopifyApi({
      apiKey: "key",
      apiSecretKey: secret,
      apiVersion: ApiVersion.January25,
      hostName: "app.example",
      isEmbeddedApp: false,
      logger: { level: LogSeverity.Error },
    });
    const rawRequest = new Request("http://127.0.0.1/", { headers });
    return (await webhooks.validate({ rawBody, rawRequest })).valid;
  },

  slack: (headers, body, signingSecret) =>
    passes(() => bolt.verifySlackRequest({ signingSecret, body, headers })),

  svix: (headers, body, secret) =>
    passes(() => new Webhook(secret).verify(body, headers)),
};
