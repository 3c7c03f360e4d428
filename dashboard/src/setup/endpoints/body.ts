// Between an endpoint and its form.
import { mask } from "../form/Control";
import {
  type Body,
  changedMembers,
  invalid,
  jsonText,
  memberOf,
  type Values,
  valuesOf,
} from "../form/fields";
import type { Form } from "../form/useForm";
import { authType, defaults } from "./fields";
import {
  completeUrl,
  type EndpointDetails,
  kindOfUrl,
  type TargetKind,
  targets,
} from "./model";

export function valuesOfSettings(settings: Partial<EndpointDetails>): Values {
  const { filter, template, headers = {}, ...plain } = settings;
  return {
    ...defaults,
    ...valuesOf(plain),
    filter: jsonText(filter ?? undefined),
    template: jsonText(template ?? undefined),
    headers: Object.entries(headers)
      .map((pair) => pair.join(": "))
      .join("\n"),
    http2: settings.http2 === false ? "" : "true",
    "batch/on": settings.batch ? "true" : "",
  };
}

export const valuesOfEndpoint = (endpoint: EndpointDetails): Values => ({
  ...valuesOfSettings(endpoint),
  kind: kindOfUrl(endpoint.url),
});

/** By name in lower case. */
function parseHeaders(text = ""): Map<string, [string, string]> {
  const headers = new Map<string, [string, string]>();
  for (const [index, line] of text.split("\n").entries()) {
    if (!line.trim()) continue;
    const [, name, value = ""] = /^\s*([^\s:]+)\s*:(.*)$/.exec(line) ?? [];
    if (!name)
      throw invalid("headers", `Line ${index + 1} must be Name: value.`);
    if (headers.has(name.toLowerCase()))
      throw invalid("headers", `${name} is given twice.`);
    headers.set(name.toLowerCase(), [name, value.trim()]);
  }
  return headers;
}

function headersPatch({ initial, values }: Form): Body {
  const before = parseHeaders(initial.headers);
  const after = parseHeaders(values.headers);
  const patch = new Map<string, string | null>(after.values());
  for (const [key, [name, value]] of after)
    if (value === mask && !before.has(key))
      throw invalid("headers", `Enter the value of ${name}.`);
  for (const [key, [name]] of before)
    if (!after.has(key)) patch.set(name, null);
  return Object.fromEntries(patch);
}

/** Credentials are replaced as a whole, so no masked value may remain. */
function credentials(form: Form, member: string, value: unknown): Body | null {
  for (const { name } of form.fields)
    if (memberOf(name) === member && form.values[name] === mask)
      throw invalid(name, "Enter this again to change the other credentials.");
  const given = Object.entries(value ?? {}).filter(([, one]) => one !== null);
  return given.length ? Object.fromEntries(given) : null;
}

function checkedUrl(typed: string, kind: TargetKind): string {
  const url = completeUrl(typed, kind);
  const { label, example } = targets[kind];
  if (!url) throw invalid("url", `Enter the full URL, such as ${example}.`);
  if (kindOfUrl(url) !== kind)
    throw invalid("url", `For ${label}, enter a URL such as ${example}.`);
  return url;
}

function target(form: Form, kind: TargetKind, value: unknown): Body {
  const settings = { ...(value as Body) };
  if (kind === "amqp") settings.exchange ??= "";
  if (kind === "kafka" && authType(kind, form.values) !== "basic")
    settings.sasl_mechanism = null;
  return settings;
}

/**
 * The members that the user changed, as a JSON merge patch. A new endpoint
 * gets the same, so that defaults and profiles fill in the rest.
 */
export function endpointChanges(form: Form, always: string[]): Body {
  const { values } = form;
  const kind = values.kind as TargetKind;
  const changed = changedMembers(form.initial, values);
  // The SASL mechanism comes and goes with the login.
  if (kind === "kafka" && changed.has("auth")) changed.add("target");
  const read = (member: string, value: unknown): unknown => {
    switch (member) {
      case "url":
        return checkedUrl(value as string, kind);
      case "headers":
        return headersPatch(form);
      case "target":
        return target(form, kind, value);
      case "auth": {
        const type = authType(kind, values);
        return type ? { ...credentials(form, member, value), type } : null;
      }
      case "client_certificate":
        return credentials(form, member, value);
      default:
        return value;
    }
  };
  return Object.fromEntries(
    Object.entries({
      ...(kind === "http" && { batch: null }),
      ...(kind === "kafka" && { target: {} }),
      ...form.body(null),
    })
      .filter(([member]) => changed.has(member) || always.includes(member))
      .map(([member, value]) => [member, read(member, value)]),
  );
}
