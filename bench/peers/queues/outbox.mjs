// pg-transactional-outbox with its polling listener and unordered messages.
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import outbox from "pg-transactional-outbox";
import { countRows, deliver, postgres } from "../common.mjs";

const batchSize = 400;
const connection = { ...postgres, max: 30 };
export const logger = { ...outbox.getDisabledLogger(), error: console.error };
/** @type {import("pg-transactional-outbox").PollingListenerConfig} */
export const config = {
  outboxOrInbox: "outbox",
  dbListenerConfig: connection,
  dbHandlerConfig: connection,
  settings: {
    dbSchema: "outbox",
    dbTable: "outbox",
    enableMaxAttemptsProtection: false,
    enablePoisonousMessageProtection: false,
    messageCleanupIntervalInMs: 0,
    nextMessagesFunctionSchema: "outbox",
    nextMessagesFunctionName: "next_messages",
    nextMessagesBatchSize: batchSize,
    nextMessagesLockInMs: 15000,
    nextMessagesPollingIntervalInMs: 20,
  },
};
export const layout = {
  outboxOrInbox: config.outboxOrInbox,
  database: "postgres",
  schema: "outbox",
  table: "outbox",
  listenerRole: "postgres",
  nextMessagesSchema: "outbox",
  nextMessagesName: "next_messages",
};

/** @type {import("../common.mjs").Queue["setup"]} */
export async function setup(pool) {
  const producer = await createTable(pool);
  await pool.query(outbox.DatabaseSetup.createPollingFunction(layout));
  await pool.query(outbox.DatabaseSetup.setupPollingIndexes(layout));
  return producer;
}

/** @type {import("../common.mjs").Queue["setup"]} */
export async function createTable(pool) {
  await pool.query("drop schema if exists outbox cascade");
  await pool.query(outbox.DatabaseSetup.dropAndCreateTable(layout));
  const store = outbox.initializeMessageStorage(config, logger);
  /** @param {import("../common.mjs").Event[]} events */
  async function enqueue(events) {
    const client = await pool.connect();
    await client.query("begin");
    for (const payload of events) {
      const message = {
        id: randomUUID(),
        aggregateType: "order",
        aggregateId: payload.key,
        messageType: payload.type,
      };
      await store({ ...message, payload, concurrency: "parallel" }, client);
    }
    await client.query("commit");
    client.release();
  }
  return {
    enqueue,
    enqueueOne: (event) => enqueue([event]),
    remaining: () => countRows(pool, "outbox.outbox where processed_at is null"),
  };
}

export async function work() {
  outbox.initializePollingMessageListener(
    config,
    { handle: (message) => deliver(message.payload) },
    logger,
    {
      // The default starts one message at a time; this refills when half empty.
      batchSizeStrategy: async (busy) =>
        busy > batchSize / 2 ? sleep(1, busy) : batchSize,
    },
  );
}
