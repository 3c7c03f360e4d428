import assert from "node:assert/strict";
import { until } from "../node.js";
import { future, idsOf, past, refusal, walk } from "./fixture.js";

export default {
  async "attempts are filtered and counted"({ svix, node, start, major }) {
    const { app, id, native, deliver, send } = await start();
    const api = svix.messageAttempt;
    await node.call("PATCH", native, { retry: { waits: ["1h"] } });
    const silent = await deliver("silent", 0);
    const good = await deliver("good");
    const bad = await deliver("bad", 400);
    await node.call("POST", `${native}/pause`, {});
    const held = (await send("held")).id;
    for (const [options, attempts, messages = attempts] of [
      [{ after: past }, [bad, good, silent], [held, bad, good, silent]],
      [{ status: 0 }, [good]],
      [{ status: 1 }, [], [held, silent]],
      [{ status: 2 }, [bad, silent], [bad]],
      [{ status: 3 }, []],
      [{ eventTypes: ["bad", "silent"] }, [bad, silent]],
      [{ before: past }, []],
      [{ after: future }, []],
    ]) {
      const list = (name) => walk((page) => api[name](app, id, page), options);
      const found = await list("listByEndpoint");
      assert.deepEqual(found.map((one) => one.msgId), attempts);
      assert.deepEqual(idsOf(await list("listAttemptedMessages")), messages);
    }
    for (const [statusCodeClass, type] of [[0, "silent"], [400, "bad"]]) {
      const options = { statusCodeClass, withMsg: true };
      const { data } = await api.listByEndpoint(app, "hook", options);
      assert.deepEqual(data.map((one) => one.msg.eventType), [type]);
    }
    const stats = await until("statistics", async () => {
      const counts = await svix.endpoint.getStats(app, id, { since: past });
      return counts.fail && counts;
    });
    assert.deepEqual([stats.success, stats.fail, stats.pending], [1, 1, 2]);
    if (major === 2) {
      const counts = await svix.endpoint.getAttemptStats(app, id);
      assert.deepEqual(counts, { success: 1, fail: 2, canceled: 0 });
    }
  },

  async "a message has attempts and destinations"({ svix, start }) {
    const hook = await start();
    const { app, id, url, send } = hook;
    hook.status = 400;
    const api = svix.messageAttempt;
    await svix.endpoint.create(app, { url, uid: "off", disabled: true });
    const [message, other] = idsOf([await send(), await send()]);
    const first = async (options) =>
      (await api.listByMsg(app, message, options)).data[0];
    const attempt = await until("an attempt", () =>
      first({ endpointId: "hook", withContent: true }),
    );
    assert.deepEqual(
      [attempt.endpointId, attempt.responseStatusCode, attempt.response],
      [id, 400, "seen"],
    );
    assert.equal((await first({ endpointId: "off" })).status, 4);
    const legacy = await first({ endpointId: "off", expandedStatuses: false });
    assert.equal(legacy.status, 0);
    const destinations = await walk((page) =>
      api.listAttemptedDestinations(app, message, page),
    );
    assert.deepEqual(
      destinations.map((one) => `${one.uid} ${one.statusText}`).sort(),
      ["hook fail", "off canceled"],
    );
    assert.deepEqual(await api.get(app, message, attempt.id), attempt);
    await refusal(404, api.expungeContent(app, other, attempt.id));
    await api.expungeContent(app, message, attempt.id);
    assert.equal((await api.get(app, message, attempt.id)).response, "");
  },
};
