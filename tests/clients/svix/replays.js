import assert from "node:assert/strict";
import pg from "pg";
import { until } from "../node.js";
import { idsOf, past as since, refusal, walk } from "./fixture.js";

const typeOf = ({ body }) => JSON.parse(body).eventType;

export default {
  async "failures are resent and recovered"({ svix, start, finished }) {
    const hook = await start();
    const { app, id, deliver, arrival } = hook;
    const first = await deliver("first", 400);
    await deliver("second", 400);
    hook.status = 200;
    await svix.messageAttempt.resend(app, first, id);
    assert.equal(
      (await arrival(3)).headers["webhook-id"],
      (await arrival(1)).headers["webhook-id"],
    );
    const task = await finished(await svix.endpoint.recover(app, id, { since }));
    assert.equal(task.data.messagesSent, 1);
    assert.equal(typeOf(await arrival(4)), "second");
  },

  async "replays select by history"({ svix, start, finished, types, major }) {
    const hook = await start({ [types]: ["a", "b", "c"] });
    const { app, id, deliver } = hook;
    await deliver("a");
    await deliver("b", 400);
    await deliver("c", 400);
    await hook.send("missed");
    await svix.endpoint.patch(app, id, { [types]: null });
    hook.status = 200;
    const tasks = [];
    for (const [method, filter, expected] of [
      ["bulkReplay", { statusCodeClass: 400, eventTypes: ["a", "b"] }, ["b"]],
      ["bulkReplay", { status: 0 }, ["a", "b"]],
      ["bulkReplay", {}, ["a", "b", "c"]],
      ["replayMissing", {}, ["missed"]],
    ]) {
      hook.arrivals.length = 0;
      const started = await svix.endpoint[method](app, id, { since, ...filter });
      tasks.push(await finished(started));
      await until("the deliveries", async () => {
        return (await svix.endpoint.getStats(app, id)).pending === 0;
      });
      assert.deepEqual(hook.arrivals.map(typeOf).sort(), expected);
    }
    const { data } = await svix.messageAttempt.listAttemptedMessages(app, id);
    assert.equal(data.length, 4);
    for (const bad of [{ status: 1 }, { tag: "a" }, { channel: "a" }])
      await refusal(422, svix.endpoint.bulkReplay(app, id, { since, ...bad }));

    // In 1.x this alias calls list.
    const list = major === 1 ? "listByEndpoint" : "list";
    const listed = await walk((page) => svix.backgroundTask[list](page), {
      task: "endpoint.bulk-replay",
      status: "finished",
      order: "ascending",
    });
    assert.deepEqual(idsOf(listed.slice(-3)), idsOf(tasks.slice(0, 3)));
  },

  async "a replayed old message hides no others"({ svix, node, start }) {
    const { app, id, deliver, arrival } = await start();
    await deliver("recent");
    const db = new pg.Client(node.database);
    await db.connect();
    await db.query(`
      -- The backdated event must not pass for a deleted tenant's.
      delete from postrider.tenant_reuse where tenant = '${app}';
      select postrider.make_partition('event', postrider.utc_day() - 1);
      insert into postrider.event (id, tenant, kind, type, content_type,
                                   deliveries, payload)
      values (postrider.uuid_at(now() - interval '2 hours'), '${app}', 'event',
              'old', 'application/json', 0, '{}')`);
    await db.end();
    await svix.endpoint.replayMissing(app, id, { since: new Date(1000) });
    await arrival(2);
    for (const [bound, type] of [["after", "recent"], ["before", "old"]]) {
      const rows = await walk(
        (page) => svix.messageAttempt.listAttemptedMessages(app, id, page),
        { [bound]: since },
      );
      assert.deepEqual(rows.map((row) => row.eventType), [type]);
    }
  },

  async "a message is resent to a new recipient"({ svix, start, types }) {
    const { app, id, send, arrival } = await start({ [types]: ["other"] });
    await svix.messageAttempt.resend(app, (await send("a")).id, id);
    assert.equal(typeOf(await arrival(1)), "a");
  },
};
