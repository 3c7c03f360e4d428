// Sets up endpoints and events through the API, and waits for their outcomes.
import { until } from "./support.js";

/** Markup that would run or load something if a page did not show it as text. */
export const hostile = `<img src=x onerror="alert(1)"><script>alert(2)</script>`;

export function scenario({ node, receiver }) {
  /** Subscribes the receiver's path `/name` to the event type `name`. */
  const endpoint = (name, fields = {}) =>
    node.call("POST", "/v1/endpoints", {
      tenant: "acme",
      url: receiver.url(`/${name}`),
      types: [name],
      description: name,
      ...fields,
    });

  const publish = (type, fields = {}) =>
    node.call("POST", "/v1/events", {
      tenant: "acme",
      type,
      payload: {},
      ...fields,
    });

  async function publishMany(type, count, tenant = "acme") {
    for (let left = count; left > 0; left -= 500) {
      const events = Array.from({ length: Math.min(left, 500) }, (_, n) => ({
        tenant,
        type,
        payload: { n },
      }));
      await node.call("POST", "/v1/events/batch", events);
    }
  }

  const health = (id) => node.call("GET", `/v1/endpoints/${id}/health`);

  const deadLetters = async (id) =>
    (await node.call("GET", `/v1/dead-letters/summary?endpoint=${id}`)).count;

  /** An endpoint with `count` dead letters, whose receiver works again. */
  async function withDeadLetters(name, count, fields = {}, status = 400) {
    receiver.respond(`/${name}`, status);
    const made = await endpoint(name, {
      ordering: "none",
      retry: "1s attempts=1",
      ...fields,
    });
    await publishMany(name, count, made.tenant);
    await until(
      "the dead letters",
      async () => (await deadLetters(made.id)) === count,
    );
    receiver.respond(`/${name}`, 204);
    return made;
  }

  const requestsTo = (name) =>
    receiver.requests.filter((request) => request.path === `/${name}`);

  const untilReceived = (name, count) =>
    until(`${count} requests`, () => requestsTo(name).length >= count);

  return {
    endpoint,
    publish,
    publishMany,
    health,
    deadLetters,
    withDeadLetters,
    requestsTo,
    untilReceived,
  };
}

/** Waits for a page with this title and nothing left to load. */
export async function loaded(page, title) {
  await page.getByRole("heading", { level: 1, name: title }).waitFor();
  await page.waitForFunction(
    () => !globalThis.document.querySelector("[aria-busy=true]"),
  );
}

export const navigate = (page, name) =>
  page.getByRole("navigation").getByRole("link", { name, exact: true }).click();

export const press = (within, name) =>
  within.getByRole("button", { name, exact: true }).click();

export async function search(page, text) {
  await page.getByRole("searchbox").click();
  await page.keyboard.insertText(text);
  await page.keyboard.press("Enter");
}
