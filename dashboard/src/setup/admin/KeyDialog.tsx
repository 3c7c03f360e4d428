import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, now } from "../../api/client";
import { useTenantField } from "../form/common";
import { type Field, invalid } from "../form/fields";
import { FormDialog } from "../form/Forms";
import { useForm } from "../form/useForm";
import { SecretDialog } from "../parts";

const scopes = {
  ingest: "Publishes events.",
  read: "Reads everything but secrets, and can open this dashboard.",
  manage: "Also changes endpoints and sources, reads secrets and retries.",
  admin: "Does everything, including keys, nodes and the audit log.",
};

const scopeFields = Object.entries(scopes).map(([scope, hint]): Field => ({
  name: `scopes/${scope}`,
  label: scope,
  kind: "check",
  local: true,
  hint,
}));

const expiryField: Field = {
  name: "days",
  label: "Expires",
  half: true,
  local: true,
  options: {
    1: "In 1 day",
    30: "In 30 days",
    90: "In 90 days",
    365: "In 1 year",
    "": "Never",
  },
};

export function KeyDialog(props: {
  tenant?: string;
  close: () => void;
}): VNode {
  const tenantField = useTenantField().map((field) => ({
    ...field,
    required: false,
    placeholder: "All tenants",
  }));
  const form = useForm({ tenant: props.tenant ?? "" }, () => [
    { name: "name", label: "Name", placeholder: "Who or what will use it" },
    ...scopeFields,
    expiryField,
    ...tenantField,
  ]);
  const [key, setKey] = useState<string | null>(null);
  const save = async () => {
    const { values } = form;
    const chosen = Object.keys(scopes).filter((one) => values[`scopes/${one}`]);
    if (!chosen.length) throw invalid("scopes", "Choose at least one scope.");
    const lifetimeMs = Number(values.days ?? 0) * 86_400_000;
    const body = {
      ...form.body(),
      scopes: chosen,
      ...(lifetimeMs > 0 && { expires_at: new Date(now() + lifetimeMs) }),
    };
    setKey((await api<{ key: string }>("POST", "/v1/api-keys", { body })).key);
  };
  return key ? (
    <SecretDialog
      title="API key created"
      label="API key"
      secret={key}
      close={props.close}
    >
      Copy it now. Only its hash is stored, so it cannot be shown again.
    </SecretDialog>
  ) : (
    <FormDialog
      form={form}
      title="New API key"
      action="Create key"
      save={save}
      close={props.close}
    />
  );
}
