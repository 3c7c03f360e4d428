// Small pieces that several set-up pages share.
import { type IconNode, Lock } from "lucide";
import type { ComponentChildren, VNode } from "preact";
import { can, useSession } from "../api/session";
import { Code } from "../components/Code";
import { Dialog } from "../components/Dialog";
import { Icon } from "../components/Icon";
import { Card } from "../components/Layout";
import { Empty, Notice } from "../components/States";
import { href, path } from "../lib/router";

export function LinkButton(props: {
  to: string;
  label: string;
  icon?: IconNode;
  kind?: string;
}): VNode {
  return (
    <a class={`button ${props.kind ?? ""}`} href={href(props.to)}>
      {props.icon && <Icon of={props.icon} />}
      {props.label}
    </a>
  );
}

/** Hands over a secret that was just created. */
export function SecretDialog(props: {
  title: string;
  label: string;
  secret: string;
  close: () => void;
  actions?: ComponentChildren;
  notice?: ComponentChildren;
  children: ComponentChildren;
}): VNode {
  return (
    <Dialog
      title={props.title}
      onClose={props.close}
      onSubmit={props.close}
      footer={
        <>
          {props.actions}
          <button type="submit" class="primary">
            Done
          </button>
        </>
      }
    >
      {props.notice}
      <p>{props.children}</p>
      <Code raw text={props.secret} label={props.label} />
    </Dialog>
  );
}

export function ManagedNotice(props: { of?: { managed?: boolean } }): VNode {
  return (
    <>
      {props.of?.managed && (
        <Notice tone="warn" title="Managed by a configuration file">
          Applying the file reverts changes made here.
        </Notice>
      )}
    </>
  );
}

/** In place of a form whose address was opened without the right to use it. */
export function NotAllowed(): VNode {
  const { portal } = useSession();
  return (
    <Card>
      <Empty icon={Lock} title="You cannot change this">
        {portal
          ? "This link only lets you view it."
          : "It needs an API key with more access."}
      </Empty>
    </Card>
  );
}

export function TenantLink({ id }: { id: string }): VNode {
  const { tenant } = useSession();
  return tenant ? <>{id}</> : <a href={href(path`/tenants/${id}`)}>{id}</a>;
}

/** Event types and tenants belong to the platform, not to one tenant. */
export function useManagesPlatform(): boolean {
  const session = useSession();
  return can(session, "manage") && !session.tenant;
}
