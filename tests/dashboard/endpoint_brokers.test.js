// Creating and editing RabbitMQ, Kafka and SQS endpoints.
import assert from "node:assert/strict";
import { expectError, fill, press, sees } from "./forms.js";
import { expectMembers, submitChanges, submitNew } from "./endpoint_form.js";
import { dashboardSuite, expectAccessible } from "./support.js";

await dashboardSuite(
  async ({ node, receiver, test }) => {
    // No event has their type, so nothing connects to these addresses.
    const host = new URL(receiver.origin).host;
    const login = { "User name": "relay", Password: " pass word " };
    const basic = { type: "basic", username: "relay", password: "********" };
    const brokers = [
      [
        "RabbitMQ",
        { URL: `amqp://${host}/shop`, ...login },
        { url: `amqp://${host}/shop`, auth: basic },
        { exchange: "" },
      ],
      [
        "Kafka",
        {
          Kafka: true,
          URL: `${host}/orders`,
          ...login,
          "SASL mechanism": { option: "SCRAM-SHA-512" },
        },
        { url: `kafka://${host}/orders`, auth: basic },
        { sasl_mechanism: "SCRAM-SHA-512" },
      ],
      [
        "Kafka without a login",
        { URL: `kafka://${host}/orders` },
        { auth: null, target: null },
        {},
      ],
      [
        "SQS",
        {
          "Amazon SQS": true,
          URL: `https://${host}/123456789012/orders`,
          "Access key id": "AKIDEXAMPLE",
          "Secret access key": "hush",
          Region: "eu-west-1",
        },
        { url: `sqs://${host}/123456789012/orders`, max_in_flight: 256 },
        { region: "eu-west-1" },
      ],
    ];
    for (const [name, values, members, target] of brokers)
      await test(`creates an endpoint for ${name}`, async ({ page, open }) => {
        await open("/endpoints/new?tenant=acme");
        await fill(page, { ...values, "Event types": "never.sent" });
        if (name === "RabbitMQ")
          await expectAccessible(page, "endpoint-broker");
        const made = await submitNew(page, node);
        expectMembers(made, members);
        expectMembers(made.target, target);
        await press(page, "Edit");
        await fill(page, { Description: name });
        assert.deepEqual(await submitChanges(page), { description: name });
      });

    await test("names a missing login and a URL of another kind", async ({
      page,
      open,
    }) => {
      await open("/endpoints/new?tenant=acme");
      await fill(page, { RabbitMQ: true, URL: `http://${host}/` });
      await press(page, "Create endpoint");
      await expectError(page, "User name", "is required");
      await fill(page, { "User name": "relay", Password: "hush" });
      await press(page, "Create endpoint");
      await expectError(
        page,
        "URL",
        "For RabbitMQ, enter a URL such as amqp://",
      );
    });

    await test("switches between logins", async ({ page, open }) => {
      await open("/endpoints/new?tenant=acme");
      await fill(page, {
        Kafka: true,
        URL: `${host}/orders`,
        Login: {
          option: "The node's identity, by a grant in its configuration",
        },
        "Event types": "never.sent",
      });
      const { id, auth } = await submitNew(page, node);
      assert.deepEqual(auth, { type: "grant" });
      await sees(page, "no [[grant]]");
      const oauth2 = {
        "Token URL": receiver.origin,
        "Client id": "relay",
        "Client secret": "hush",
      };
      for (const [type, option, values] of [
        ["oauth2", "OAuth 2 client credentials", oauth2],
        ["basic", "A user name by SASL, or none", login],
        ["bearer", "Bearer token", { Token: "hush" }],
      ]) {
        await press(page, "Edit");
        await fill(page, { Login: { option }, ...values });
        if (type === "oauth2") await expectAccessible(page, "endpoint-login");
        await submitChanges(page);
        const stored = await node.call("GET", `/v1/endpoints/${id}`);
        assert.equal(stored.auth.type, type);
      }
    });

    await test("removes a Kafka login with its mechanism", async ({
      page,
      open,
    }) => {
      const { id } = await node.call("POST", "/v1/endpoints", {
        tenant: "acme",
        url: `kafka://${host}/orders`,
        types: ["never.sent"],
        auth: { ...basic, password: "hush" },
        target: { sasl_mechanism: "SCRAM-SHA-256" },
      });
      await open(`/endpoints/${id}/edit`);
      await fill(page, { "User name": "", Password: "" });
      await submitChanges(page);
      expectMembers(await node.call("GET", `/v1/endpoints/${id}`), {
        auth: null,
        target: null,
      });
    });
  },
  { POSTRIDER_GUARD__BROKERS: "127.0.0.0/8" },
);
