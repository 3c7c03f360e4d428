// pg-transactional-outbox with its replication listener and unordered messages.
// Needs wal_level = logical.
import outbox from "pg-transactional-outbox";
import { deliver } from "../common.mjs";
import { config, createTable, logger } from "./outbox.mjs";

const name = "peer";
const concurrency = 40;

/** @type {import("../common.mjs").Queue["setup"]} */
export async function setup(pool) {
  const producer = await createTable(pool);
  await pool.query(
    `create publication ${name} for table outbox.outbox with (publish = 'insert')`,
  );
  await pool.query(
    `select pg_create_logical_replication_slot('${name}', 'pgoutput')`,
  );
  return producer;
}

export async function work() {
  outbox.initializeReplicationMessageListener(
    {
      ...config,
      settings: {
        ...config.settings,
        dbPublication: name,
        dbReplicationSlot: name,
        messageProcessingTimeoutInMs: 60000,
      },
    },
    { handle: (message) => deliver(message.payload) },
    logger,
    {
      // The default handles one message at a time.
      concurrencyStrategy:
        outbox.createReplicationSemaphoreConcurrencyController(concurrency),
    },
  );
}
