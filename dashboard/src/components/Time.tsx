import type { VNode } from "preact";
import { now } from "../api/client";
import { formatRelative } from "../lib/format";
import { Signal, useSignal } from "../lib/signal";
import { stored } from "../lib/storage";

export const utc = new Signal(stored("local", "zone") === "utc");

const seconds = new Signal(0);
setInterval(() => {
  if (!document.hidden && getSelection()?.type !== "Range") seconds.value++;
}, 1000);

/** Renders again every second. */
export const useSeconds = (): number => useSignal(seconds);

/** "2026-03-01 14:05:09", in the chosen time zone. */
export function formatTime(ms: number): string {
  const offsetMs = utc.value ? 0 : new Date(ms).getTimezoneOffset() * 60_000;
  const text = new Date(ms - offsetMs).toISOString().slice(0, 19);
  return text.replace("T", " ") + (utc.value ? " UTC" : "");
}

/** A relative time, with the exact one in its tooltip or beside it. */
export function Time(props: {
  at?: string | null;
  exact?: boolean;
  /** The time of something that has yet to happen, even if it is late. */
  due?: boolean;
}): VNode {
  useSeconds();
  useSignal(utc);
  if (!props.at) return <span class="muted">–</span>;
  const ms = Date.parse(props.at);
  const ahead = (ms - now()) / 1000;
  const relative =
    props.due && ahead < 1 ? "any moment now" : formatRelative(ahead);
  return props.exact ? (
    <span>
      <time dateTime={props.at} title={props.at}>
        {formatTime(ms)}
      </time>{" "}
      <span class="muted nowrap">({relative})</span>
    </span>
  ) : (
    <time dateTime={props.at} title={formatTime(ms)}>
      {relative}
    </time>
  );
}
