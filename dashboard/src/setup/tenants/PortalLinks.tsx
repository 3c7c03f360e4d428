import { ExternalLink, Link } from "lucide";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api } from "../../api/client";
import {
  ActionButton,
  ConfirmButton,
  DialogButton,
} from "../../components/Buttons";
import { Icon } from "../../components/Icon";
import { Card } from "../../components/Layout";
import { Time } from "../../components/Time";
import { path } from "../../lib/router";
import type { Field } from "../form/fields";
import { FormDialog } from "../form/Forms";
import { useForm } from "../form/useForm";
import { SecretDialog } from "../parts";

interface PortalLink {
  id: string;
  url: string;
  expires_at: string;
}

const fields: Field[] = [
  {
    name: "expires_in_seconds",
    label: "Valid for",
    kind: "number",
    options: {
      900: "15 minutes",
      3600: "1 hour",
      86400: "1 day",
      604800: "7 days",
    },
  },
  {
    name: "read_only",
    label: "Read-only",
    kind: "check",
    hint: "It cannot change or retry anything, or read secrets.",
  },
];

function LinkDialog(props: { base: string; close: () => void }): VNode {
  const { base, close } = props;
  const form = useForm({ expires_in_seconds: "3600" }, () => fields);
  const [link, setLink] = useState<PortalLink | null>(null);
  const save = async () =>
    setLink(await api("POST", base, { body: form.body() }));
  if (!link)
    return (
      <FormDialog
        form={form}
        title="Create portal link"
        action="Create link"
        save={save}
        close={close}
      />
    );
  return (
    <SecretDialog
      title="Portal link"
      label="Link"
      secret={link.url}
      close={close}
      actions={
        <>
          <ActionButton
            label="Revoke"
            kind="danger"
            done="The link was revoked."
            action={() => api("DELETE", base + path`/${link.id}`).then(close)}
          />
          <a class="button" href={link.url} target="_blank" rel="noreferrer">
            <Icon of={ExternalLink} />
            Open
          </a>
        </>
      }
    >
      Anyone with this link can use the tenant's portal. It is shown only once,
      and expires <Time at={link.expires_at} />.
    </SecretDialog>
  );
}

export function PortalLinks({ tenant }: { tenant: string }): VNode {
  const base = path`/v1/tenants/${tenant}/portal`;
  return (
    <Card title="Customer portal">
      <p class="muted">
        A link lets this customer manage their endpoints, find events and retry
        deliveries, without an account.
      </p>
      <div class="row">
        <DialogButton label="Create portal link" icon={Link} kind="primary">
          {(close) => <LinkDialog base={base} close={close} />}
        </DialogButton>
        <ConfirmButton
          label="Revoke all links"
          kind="danger"
          title="Revoke all links"
          done="The portal links were revoked."
          action={() => api("DELETE", base)}
        >
          Everyone who is using this tenant's portal is signed out at once.
        </ConfirmButton>
      </div>
    </Card>
  );
}
