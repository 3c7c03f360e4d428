// Both major versions of Svix's own client against one node.
import assert from "node:assert/strict";
import { test } from "node:test";
import * as svix1 from "svix";
import * as svix2 from "svix2";
import { startNode } from "./node.js";
import applications from "./svix/applications.js";
import attempts from "./svix/attempts.js";
import endpoints from "./svix/endpoints.js";
import eventTypes from "./svix/event_types.js";
import { createFixture, refusal } from "./svix/fixture.js";
import messages from "./svix/messages.js";
import portal from "./svix/portal.js";
import replays from "./svix/replays.js";

const cases = {
  ...applications,
  ...endpoints,
  ...messages,
  ...attempts,
  ...replays,
  ...eventTypes,
  ...portal,
};

// Matches the name of an unsupported method, and the word that its error has.
const unsupported = new RegExp(
  "^(authentication(?!.(appPortalAccess|expireAll|logout))|autoconfig|" +
    "connector|destination|environment|ingest|" +
    "integration|operationalWebhook|statistics|streaming)|" +
    "transformation|poller",
  "i",
);

/** Every method of a client as `{ name, owner, key }`. */
function* methodsOf(owner, prefix = "") {
  const members = Object.getOwnPropertyDescriptors(owner.constructor.prototype);
  for (const [key, member] of Object.entries(members)) {
    if (member.get) yield* methodsOf(owner[key], `${prefix}${key}.`);
    else if (key !== "constructor") yield { name: prefix + key, owner, key };
  }
}

/** Returns the names of the methods, each until a call to it succeeds. */
function trackUntested(methods) {
  const untested = new Set(methods.map(({ name }) => name));
  for (const { name, owner, key } of methods) {
    const original = owner[key];
    owner.constructor.prototype[key] = async function (...values) {
      const result = await original.apply(this, values);
      untested.delete(name);
      return result;
    };
  }
  return untested;
}

async function checkRefused({ name, owner, key }) {
  // Serves as a path parameter and as a request body.
  const anything = { toString: () => "acme", events: [] };
  const error = await refusal(400, owner[key](...Array(4).fill(anything)));
  assert.equal(error.code, "not_supported", name);
  assert.match(error.detail, new RegExp(name.match(unsupported)[0], "i"));
}

test("Svix clients", async (t) => {
  const node = await startNode();
  t.after(node.stop);
  for (const [major, library] of [[1, svix1], [2, svix2]]) {
    const fixture = await createFixture(node, library, major);
    t.after(fixture.close);
    const methods = [...methodsOf(fixture.svix)];
    const missing = methods.filter(({ name }) => unsupported.test(name));
    const untested = trackUntested(methods.filter((m) => !missing.includes(m)));
    t.diagnostic(`${major}.x: ${untested.size} of ${methods.length} supported`);
    for (const [name, run] of Object.entries(cases))
      await t.test(`${major}.x: ${name}`, () => run(fixture));
    await t.test(`${major}.x: every other method is refused`, async () => {
      assert.deepEqual([...untested], []);
      assert.ok(missing.length > 50);
      for (const method of missing) await checkRefused(method);
    });
  }
});
