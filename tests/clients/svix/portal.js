import assert from "node:assert/strict";
import { refusal } from "./fixture.js";

/** The session of a portal token, or null if the token is rejected. */
async function sessionOf(node, { token }) {
  const response = await fetch(`${node.api}/v1/session`, {
    headers: { authorization: `Bearer ${token}` },
  });
  const body = await response.json();
  return response.status === 401 ? null : body;
}

export default {
  async "portal links are full or read-only"({ svix, node, major }) {
    const app = `portal-${major}`;
    const access = (body) => svix.authentication.appPortalAccess(app, body);
    await refusal(404, access({}));
    const link = await access({ application: { name: "New" }, expiry: 7200 });
    assert.equal(link.url, `${node.api}/ui/portal#token=${link.token}`);
    const session = await sessionOf(node, link);
    assert.deepEqual([session.tenant, session.tenant_name], [app, "New"]);
    const all = ["ViewBase", "ManageEndpoint", "CreateAttempts"];
    for (const [body, readOnly] of [
      [{ featureFlags: [], application: { name: "Ignored" } }, false],
      [{ readOnly: true }, true],
      [{ capabilities: ["ViewBase"] }, true],
      [{ capabilities: all }, false],
      [{ capabilities: all, readOnly: true }, true],
    ]) {
      const shown = await sessionOf(node, await access(body));
      assert.deepEqual([shown.read_only, shown.tenant_name], [readOnly, "New"]);
    }
    for (const body of [
      { capabilities: ["ViewBase", "CreateAttempts"] },
      { capabilities: [] },
      { featureFlags: ["beta"] },
      { expiry: 604_801 },
    ]) {
      const { detail } = await refusal(422, access(body));
      assert.ok(detail.includes(Object.keys(body)[0]), detail);
    }
  },

  async "portal links are revoked"({ svix, node, library, start }) {
    const { app } = await start();
    const auth = svix.authentication;
    const links = [];
    for (const sessionId of ["a", "b", "c"])
      links.push(await auth.appPortalAccess(app, { sessionId }));
    const valid = () =>
      Promise.all(links.map(async (link) => !!(await sessionOf(node, link))));

    const customer = new library.Svix(links[0].token, { serverUrl: node.api });
    assert.deepEqual(
      await customer.endpoint.list(app),
      await svix.endpoint.list(app),
    );
    await refusal(403, customer.authentication.appPortalAccess(app, {}));
    await refusal(409, auth.logout());
    await customer.authentication.logout();
    assert.deepEqual(await valid(), [false, true, true]);

    await auth.expireAll(app, { sessionIds: ["b"] });
    const before = (await sessionOf(node, links[2])).expires_at;
    await auth.expireAll(app, { expiry: 600 });
    assert.deepEqual(await valid(), [false, false, true]);
    assert.ok((await sessionOf(node, links[2])).expires_at < before);
    await auth.expireAll(app, {});
    assert.deepEqual(await valid(), [false, false, false]);
  },
};
