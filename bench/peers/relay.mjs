// relay.mjs QUEUE
// A worker for `postrider bench relay`, which writes the rows and measures.
// Creates the queue's tables, prints "ready", starts at the first input and
// exits when the input ends.
import pg from "pg";
import { loadQueue, postgres } from "./common.mjs";

const queue = await loadQueue(process.argv[2]);
const pool = new pg.Pool(postgres);
await queue.setup(pool);
await pool.end();
process.stdin.once("data", queue.work).on("end", () => process.exit(0));
console.log("ready");
