// Events, and the one encoding of them that both SQL and HTTP send.
import { types } from "node:util";
import { InputError } from "./errors.js";
import { kindOf, serialize } from "./payload.js";

/** A number must be a safe integer. */
export type Id = string | number | bigint;

export interface Event {
  /** Optional only over HTTP, with a tenant's API key. */
  tenant?: Id;
  type: string;
  /** JSON-encoded, even a string, unless it is `Raw`. */
  payload: unknown;
  key?: Id;
  kind?: "event" | "command";
  endpointIds?: readonly Id[];
  orderingKey?: Id;
  headers?: Record<string, string>;
  correlationId?: Id;
  producer?: string;
  schemaVersion?: Id;
  traceparent?: string;
  occurredAt?: Date;
  deliverAt?: Date;
  expiresAt?: Date;
  /** "delivered", or a duration such as "7d". */
  payloadLifetime?: string;
}

export interface Published {
  /** A UUID from SQL and `evt_…` over HTTP. The API takes both. */
  id: string;
  duplicate: boolean;
  deliveries: number;
}

type Encoded = Record<string, string | object> & { key?: string };
type Encoder = (field: string, value: unknown) => string | object;

export function textOf(field: string, value: unknown): string {
  if (typeof value === "bigint" || Number.isSafeInteger(value))
    return String(value);
  if (typeof value !== "string") {
    const found = typeof value === "number" ? value : kindOf(value);
    throw new InputError(
      `${field} must be a string, a safe integer or a bigint, not ${found}`,
    );
  }
  if (/[\0\p{Cs}]/u.test(value))
    throw new InputError(`${field} contains NUL or an unpaired surrogate`);
  return value;
}

function time(field: string, value: unknown): string {
  if (types.isDate(value) && /^(?!0000)\d{4}-/.test(value.toJSON()))
    return value.toISOString();
  throw new InputError(`${field} must be a Date in the years 1 to 9999`);
}

function lifetime(field: string, value: unknown): string {
  // In SQL, an empty one would mean none.
  if (typeof value === "string" && value) return textOf(field, value);
  throw new InputError(
    `${field} must be "delivered" or a duration such as "7d"`,
  );
}

function ids(field: string, value: unknown): string[] {
  if (!Array.isArray(value) || value.length === 0)
    throw new InputError(`${field} must be an array of at least one id`);
  return Array.from(value, (item) => textOf(field, item));
}

function entriesOf(field: string, value: unknown): [string, unknown][] {
  if (kindOf(value) === "Object") return Object.entries(value as object);
  throw new InputError(`${field} must be an object, not ${kindOf(value)}`);
}

function headers(field: string, value: unknown): Record<string, string> {
  return Object.fromEntries(
    entriesOf(field, value).map(([name, text]) => [
      textOf(field, name),
      textOf(field, text),
    ]),
  );
}

const encoders: Record<Exclude<keyof Event, "payload">, Encoder> = {
  tenant: textOf,
  type: textOf,
  key: textOf,
  kind: textOf,
  endpointIds: ids,
  orderingKey: textOf,
  headers,
  correlationId: textOf,
  producer: textOf,
  schemaVersion: textOf,
  traceparent: textOf,
  occurredAt: time,
  deliverAt: time,
  expiresAt: time,
  payloadLifetime: lifetime,
};

/** The fields that are set. The server checks their syntax and sizes. */
export function encode(event: Event): Encoded {
  for (const [field] of entriesOf("an event", event))
    if (field !== "payload" && !Object.hasOwn(encoders, field))
      throw new InputError(`an event has no field ${field}`);
  const [bytes, contentType] = serialize(event.payload);
  const fields: Encoded = {
    payload_base64: bytes.toString("base64"),
    content_type: textOf("contentType", contentType),
  };
  for (const [field, encoder] of Object.entries(encoders)) {
    const value = event[field as keyof Event];
    const name = field.replace(/[A-Z]/g, "_$&").toLowerCase();
    if (value != null || field === "type") fields[name] = encoder(field, value);
  }
  return fields;
}
