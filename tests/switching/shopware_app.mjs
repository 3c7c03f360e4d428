// An app on Shopware's SDK. It prints its port, logs each request to the file
// `requests`, and responds with the status in the file `status-EVENT_ID`, if any.
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { text } from "node:stream/consumers";

const require = createRequire(new URL("../clients/", import.meta.url));
const { AppServer, InMemoryShopRepository } = require("@shopware-ag/app-server-sdk");

const shops = new InMemoryShopRepository();
await shops.createShop("shop-1", "https://shop.example", process.env.APP_SECRET);
(await shops.getShopById("shop-1")).setRegistrationConfirmed();
const app = new AppServer({ appName: "Erp", appSecret: "unused" }, shops);

const server = createServer(async (request, response) => {
  const { url, method, headers } = request;
  // A request that the SDK rejects ends the process, and so fails the test.
  const { payload } = await app.contextResolver.fromAPI(
    new Request(`http://127.0.0.1${url}`, { method, headers, body: await text(request) }),
  );
  const file = `status-${payload.source.eventId}`;
  const status = existsSync(file) ? Number(readFileSync(file)) : 204;
  appendFileSync("requests", `${JSON.stringify({ url, headers, payload, status })}\n`);
  response.writeHead(status).end();
});
server.listen(0, "127.0.0.1", () => console.log(String(server.address().port)));
