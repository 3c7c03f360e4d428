// Converts between an API object and the text of a form's controls.
import type { ComponentChildren } from "preact";
import { ApiError, type FieldError } from "../../api/client";
import { indentJson, parseJson } from "../../lib/json";

export type Values = Record<string, string>;
export type Body = Record<string, unknown>;

export interface Field {
  /** The member that it edits: "url", or "auth/token" inside an object. */
  name: string;
  label: string;
  /** A line of text by default. */
  kind?:
    | "number"
    | "list"
    | "secret"
    | "check"
    | "prose"
    | "lines"
    | "json"
    | "cards";
  /** Values and their labels, which make it a choice. */
  options?: Record<string, string>;
  suggestions?: string[];
  placeholder?: string;
  hint?: ComponentChildren;
  /** Shown below it, such as a picker. */
  extra?: ComponentChildren;
  required?: boolean;
  /** For a checkbox that starts checked. */
  onByDefault?: boolean;
  /** Takes half of the width. */
  half?: boolean;
  /** Steers the form, and is not part of the request body. */
  local?: boolean;
  /** The title of the folded section that holds it. */
  section?: string;
}

export const shortField = (
  name: string,
  label: string,
  more?: Partial<Field>,
): Field => ({ name, label, half: true, ...more });

export const numberField = (
  name: string,
  label: string,
  placeholder: string,
): Field => shortField(name, label, { kind: "number", placeholder });

/** For conditional entries in a list of fields. */
export const when = (shown: unknown, ...fields: Field[]): Field[] =>
  shown ? fields : [];

export const inSection = (section: string, ...fields: Field[]): Field[] =>
  fields.map((field) => ({ ...field, section }));

/** The top-level member of a field's name. */
export const memberOf = (name: string): string => name.replace(/\/.*/, "");

const invalidFields = (errors: FieldError[]) =>
  new ApiError("The form has errors.", 422, "validation_failed", errors);

/** An error that is shown at the named field, like one from the server. */
export const invalid = (name: string, detail: string): ApiError =>
  invalidFields([{ pointer: `/${name}`, detail }]);

export const splitList = (text = ""): string[] =>
  text.split(/[\s,]+/).filter(Boolean);

/** Indented JSON with exact numbers; empty for undefined. */
export const jsonText = (value: unknown): string =>
  (indentJson(JSON.stringify(value) ?? "") ?? [])
    .map((token) => token.text)
    .join("");

/** The text of each member, and of each member of an object in it. */
export function valuesOf(source: object, prefix = ""): Values {
  const values: Values = {};
  for (const [key, value] of Object.entries(source) as [string, unknown][]) {
    const name = prefix + key;
    const json = JSON.stringify(value);
    if (Array.isArray(value)) values[name] = value.join(", ");
    else if (typeof value === "string") values[name] = value;
    // A number, including an exact one from parseJson, or true.
    else if (/^[-\dt]/.test(json)) values[name] = json;
    else if (value && !prefix)
      Object.assign(values, valuesOf(value, `${name}/`));
  }
  return values;
}

function readNumber(text: string): number {
  const digits = text.replace(/[\s_]/g, "");
  const grouped = /^[1-9]\d{0,2}(,\d{3})+(\.\d+)?$/.test(digits);
  const value = Number(
    grouped ? digits.replaceAll(",", "") : digits.replace(",", "."),
  );
  if (!digits || !Number.isFinite(value)) throw new Error("must be a number");
  return value;
}

export function readJson(text: string): unknown {
  const long = indentJson(text)?.some(
    (token) => token.kind === "number" && token.text.length > 15,
  );
  if (long && !("rawJSON" in JSON))
    throw new Error("has a number that this browser would round; update it");
  try {
    return parseJson(text, true);
  } catch (cause) {
    throw new Error(`is not valid JSON: ${(cause as Error).message}`, {
      cause,
    });
  }
}

/** Undefined for an empty field. */
function readField(field: Field, text: string): unknown {
  if (field.kind === "check") return text === "true";
  if (!text.trim()) {
    if (field.required) throw new Error("is required");
    return undefined;
  }
  if (field.kind === "number") return readNumber(text);
  if (field.kind === "list") return splitList(text);
  if (field.kind === "json") return readJson(text);
  // Spaces can be part of a password.
  return field.kind === "secret" ? text : text.trim();
}

/**
 * The request body for these fields, with `empty` for those without a value.
 * Throws an ApiError that lists every field that cannot be read.
 */
export function bodyOf(fields: Field[], values: Values, empty?: null): Body {
  const body: Body = {};
  const errors: FieldError[] = [];
  for (const field of fields) {
    const [member = "", inner] = field.name.split("/");
    try {
      const read = readField(field, values[field.name] ?? "");
      if (field.local) continue;
      const value = read === undefined ? empty : read;
      body[member] = inner
        ? { ...(body[member] as Body), [inner]: value }
        : value;
    } catch (error) {
      const detail = `${field.label} ${(error as Error).message}.`;
      errors.push({ pointer: `/${field.name}`, detail });
    }
  }
  if (errors.length) throw invalidFields(errors);
  return body;
}

/** The top-level members with a value that differs. */
export function changedMembers(before: Values, after: Values): Set<string> {
  const names = Object.keys({ ...before, ...after });
  return new Set(
    names
      .filter((name) => (before[name] ?? "") !== (after[name] ?? ""))
      .map(memberOf),
  );
}
