// Turns a payload into the bytes that are delivered.
import { randomUUID } from "node:crypto";
import { types } from "node:util";
import { InputError } from "./errors.js";

/** A payload that is already serialized. Text is sent as UTF-8. */
export class Raw {
  constructor(
    readonly data: Uint8Array | string,
    readonly contentType = "application/json",
  ) {}

  /** Stops a Raw inside another payload from being sent as its fields. */
  toJSON(): never {
    throw new TypeError("Raw must be the whole payload");
  }
}

const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

export function isJson(contentType: string): boolean {
  return /^[^;]*[/+]json *(;|$)/i.test(contentType);
}

/** Such as "Map" or "Null". Unlike instanceof, it works across realms. */
export function kindOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice(8, -1);
}

/** Like JSON.stringify, but writes bigints, and throws where that loses data. */
function stringify(payload: unknown): string {
  let marker: string | undefined;
  function replace(this: Record<string, unknown>, key: string, value: unknown) {
    const original = this[key];
    if (typeof value === "bigint")
      return `${(marker ??= randomUUID())}${value}`;
    if (typeof value === "number" && !Number.isFinite(value))
      throw new TypeError(`found ${value}`);
    if (types.isDate(original) && value === null)
      throw new TypeError("found an invalid Date");
    if (value === undefined && key !== "" && !Array.isArray(this)) return value;
    const kind = kindOf(ArrayBuffer.isView(original) ? original : value);
    if (!/^(Object|Array|String|Number|Boolean|Null)$/.test(kind))
      throw new TypeError(`found ${kind}`);
    return value;
  }
  const text = JSON.stringify(payload, replace);
  return marker ? text.replace(RegExp(`"${marker}(-?\\d+)"`, "g"), "$1") : text;
}

function bytesOf({ data, contentType }: Raw): Buffer {
  if (
    typeof data === "string" ? /\p{Cs}/u.test(data) : !types.isUint8Array(data)
  )
    throw new TypeError("Raw takes bytes or well-formed text");
  const bytes = Buffer.from(data);
  try {
    if (isJson(contentType)) JSON.parse(utf8.decode(bytes));
  } catch {
    // The parser's own message quotes the payload.
    throw new TypeError("Raw has malformed JSON");
  }
  return bytes;
}

export function serialize(payload: unknown): [bytes: Buffer, type: string] {
  try {
    return payload instanceof Raw
      ? [bytesOf(payload), payload.contentType]
      : [Buffer.from(stringify(payload)), "application/json"];
  } catch (error) {
    const { message } = error as Error;
    throw new InputError(
      `payload must be JSON, or Raw with another content type: ${message}`,
    );
  }
}
