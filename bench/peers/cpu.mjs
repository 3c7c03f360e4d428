// CPU time in seconds, from /proc.
import { readFileSync, readdirSync } from "node:fs";

const ticksPerSecond = 100; // USER_HZ

/** @param {string} pid */
function statOf(pid) {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, "utf8");
    const fields = text.slice(text.lastIndexOf(")") + 2).split(" ");
    const ticks = fields.slice(11, 15).reduce((sum, n) => sum + Number(n), 0);
    return [{ pid: Number(pid), parent: Number(fields[1]), ticks }];
  } catch {
    return []; // Exited since the directory was listed.
  }
}

/** @param {number[]} pids Counted with their live and reaped children. */
export function processCpu(pids) {
  return readdirSync("/proc")
    .filter((name) => /^\d+$/.test(name))
    .flatMap(statOf)
    .filter(({ pid, parent }) => pids.includes(pid) || pids.includes(parent))
    .reduce((sum, { ticks }) => sum + ticks / ticksPerSecond, 0);
}

export function machineCpu() {
  const fields = readFileSync("/proc/stat", "utf8").split(/\s+/).map(Number);
  const [, user, nice, system, , , irq, softirq, steal] = fields;
  return (user + nice + system + irq + softirq + steal) / ticksPerSecond;
}
