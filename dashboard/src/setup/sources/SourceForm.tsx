import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, ApiError } from "../../api/client";
import { useResource } from "../../api/resource";
import { useCan } from "../../api/session";
import { Page } from "../../components/Layout";
import { Load, Notice } from "../../components/States";
import { href, navigate, path, useLocation } from "../../lib/router";
import { unusedPath, useTenantField } from "../form/common";
import {
  type Field,
  inSection,
  numberField,
  shortField,
  type Values,
  valuesOf,
  when,
} from "../form/fields";
import { PageForm } from "../form/Forms";
import { type Saved, toastSaved } from "../form/saved";
import { useForm } from "../form/useForm";
import { ManagedNotice, NotAllowed } from "../parts";
import { type AnySource, providers, type WebhookSource } from "./model";

const sections = {
  Events: "Their type, id and headers",
  Limits: "Rate, body size and clock tolerance",
};

const hmacFields = [
  shortField("signature_header", "Signature header", {
    placeholder: "X-Signature",
  }),
  shortField("signature_prefix", "Text before the signature", {
    placeholder: "None",
  }),
  shortField("algorithm", "Algorithm", {
    options: { sha256: "SHA-256", sha512: "SHA-512", sha1: "SHA-1" },
  }),
  shortField("timestamp_header", "Timestamp header", { placeholder: "None" }),
  {
    name: "signed_content",
    label: "Signed content",
    hint: "By default {body}, or {timestamp}.{body} with a timestamp header.",
  },
];

const byProvider = { placeholder: "The provider's" };
const advancedFields = [
  ...inSection(
    "Events",
    {
      name: "type_prefix",
      label: "Type prefix",
      hint: "The prefix github turns push into github.push.",
    },
    shortField("type_header", "Header with the type", byProvider),
    shortField("type_field", "Or field with the type", byProvider),
    shortField("id_header", "Header with the id", byProvider),
    shortField("id_field", "Or field with the id", byProvider),
    {
      name: "forward_headers",
      label: "More headers to forward",
      kind: "list",
      hint: "Separated by commas.",
    },
  ),
  ...inSection(
    "Limits",
    numberField("rate", "Requests per second and node", "Unlimited"),
    numberField("max_body_bytes", "Largest body in bytes", "The provider's"),
    numberField("tolerance_seconds", "Clock tolerance in seconds", "300"),
  ),
];

const signsUrl = ({ provider = "", signature = "" }: Values): boolean =>
  ["twilio", "square", "hubspot"].includes(provider) ||
  (provider === "hmac" && signature.includes("${url}"));

const secretHints: Record<string, string> = {
  sendgrid: "The verification key of the signed Event Webhook.",
  basic: "The user name and the password, as user:password.",
  token: "The token that the provider sends with each request.",
};

const tokenFields = (values: Values): Field[] => [
  ...when(
    !values.token_parameter,
    shortField("signature_header", "Header with the token", {
      placeholder: "Authorization",
    }),
  ),
  shortField("token_parameter", "Or query parameter", { placeholder: "None" }),
];

const providerFields = (values: Values, stored?: string): Field[] => [
  { name: "provider", label: "Provider", kind: "cards", options: providers },
  ...when(values.provider !== stored, {
    name: "secret",
    label: "Secret",
    kind: "secret",
    required: true,
    hint:
      secretHints[values.provider ?? ""] ??
      "The one that the provider signs with. It is encrypted and never shown again.",
  }),
  ...when(values.provider === "meta", {
    name: "verify_token",
    label: "Verify token",
    required: true,
    hint: "Choose any text and give Meta the same. Only its hash is kept.",
  }),
  ...when(values.provider === "hmac", {
    name: "signature",
    label: "Scheme",
    hint: "Optional, as for an endpoint: header=X-Signature stamp=s. It replaces the separate settings.",
  }),
  ...when(values.provider === "hmac" && !values.signature, ...hmacFields),
  ...when(values.provider === "token", ...tokenFields(values)),
  ...when(signsUrl(values), {
    name: "public_url",
    label: "Public URL",
    hint: "The URL that the provider calls, if a proxy changes the host or path.",
  }),
];

/** Sources have no ETag, and their condition changes without an edit. */
async function unchangedPath(source: WebhookSource): Promise<string> {
  const target = path`/v1/sources/${source.id}`;
  const latest = await api<WebhookSource>("GET", target);
  if (latest.updated_at === source.updated_at) return target;
  throw new ApiError("The source has changed.", 412, "precondition_failed");
}

function WebhookForm(props: { source?: WebhookSource }): VNode {
  const [source] = useState(props.source);
  const tenantField = useTenantField(!source);
  const { tenant = "" } = useLocation().query;
  const defaults = { provider: "github", algorithm: "sha256", tenant };
  const form = useForm({ ...defaults, ...valuesOf(source ?? {}) }, (values) => [
    ...when(!source, {
      name: "id",
      label: "Name",
      placeholder: "github",
      hint: "It becomes part of the URL that the provider posts to.",
      required: true,
      local: true,
      half: tenantField.length > 0,
    }),
    ...tenantField,
    ...providerFields(values, source?.provider),
    ...advancedFields,
  ]);
  const save = async () => {
    const body = { tenant: source?.tenant, ...form.body() };
    const target = await (source
      ? unchangedPath(source)
      : unusedPath("/v1/sources", form.values.id));
    const saved = await api<WebhookSource & Saved>("PUT", target, { body });
    toastSaved("source", saved);
    navigate(path`/sources/${saved.id}`);
  };
  return (
    <PageForm
      form={form}
      sections={sections}
      action={source ? "Save changes" : "Create source"}
      save={save}
      cancel={href(source ? path`/sources/${source.id}` : "/sources")}
    >
      <ManagedNotice of={source} />
    </PageForm>
  );
}

export function NewSourcePage(): VNode {
  return (
    <Page
      title="New webhook source"
      subtitle="Verifies a provider's requests and publishes each as an event."
      back={{ href: href("/sources"), label: "Sources" }}
    >
      {useCan("manage") ? <WebhookForm /> : <NotAllowed />}
    </Page>
  );
}

export function EditSourcePage({ id }: { id: string }): VNode {
  const allowed = useCan("manage");
  const resource = useResource<AnySource>(path`/v1/sources/${id}`);
  return (
    <Page
      title="Edit source"
      back={{ href: href(path`/sources/${id}`), label: id }}
    >
      <Load of={resource}>
        {(source) =>
          source.kind !== "webhook" ? (
            <Notice tone="info">
              An outbox source is changed in the configuration file.
            </Notice>
          ) : allowed ? (
            <WebhookForm source={source} />
          ) : (
            <NotAllowed />
          )
        }
      </Load>
    </Page>
  );
}
