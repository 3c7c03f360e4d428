// A worker process. Loads its modules first, so that this is not timed.
import { once } from "node:events";
import { loadQueue } from "./common.mjs";

process.on("disconnect", () => process.exit(0));
const queue = await loadQueue(process.argv[2]);
process.send?.("ready");
await once(process, "message");
await queue.work();
process.send?.("working");
