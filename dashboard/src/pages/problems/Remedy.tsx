// The buttons for a condition's `action`.
import { Play, Send } from "lucide";
import type { VNode } from "preact";
import { api } from "../../api/client";
import { useResource } from "../../api/resource";
import { can, useCan, useSession } from "../../api/session";
import type { Condition, Delivery, Endpoint } from "../../api/types";
import {
  ActionButton,
  ConfirmButton,
  DialogButton,
} from "../../components/Buttons";
import { currentPath, path } from "../../lib/router";
import { mayChange } from "../../setup/endpoints/model";
import { LinkButton, useManagesPlatform } from "../../setup/parts";
import { DeliveryActions } from "../deliveries/DeliveryActions";
import { isLocked, Restart } from "../endpoints/Restart";
import { RecoverButton, RecoverDialog } from "../recovery/Recover";
import { type Problem, problemRefreshMs } from "./model";

function Unblock({ id, small }: { id: string; small?: boolean }): VNode | null {
  const { data } = useResource<Delivery>(
    path`/v1/deliveries/${id}`,
    small ? 0 : problemRefreshMs,
  );
  return data ? <DeliveryActions delivery={data} small={small} /> : null;
}

/** Ends the pause that the receiver asked for with Retry-After. */
function SendNow(props: { endpoint: string; kind: string }): VNode | null {
  if (!useCan("manage")) return null;
  return (
    <ActionButton
      label="Send now"
      icon={Send}
      kind={props.kind}
      done="The waiting and missed events are being sent."
      action={() => api("POST", path`/v1/endpoints/${props.endpoint}/recover`)}
    />
  );
}

/** For the actions that endpoints and sources share. */
export function PlatformLink(props: {
  action?: string;
  tenant?: string | null;
  kind: string;
}): VNode | null {
  const { action, tenant, kind } = props;
  const admin = useCan("admin");
  const managesTenants = useManagesPlatform();
  if (action === "check_nodes" && admin && currentPath() !== "/nodes")
    return <LinkButton to="/nodes" label="Show nodes" kind={kind} />;
  if (action === "raise_tenant_limit" && managesTenants && tenant) {
    const to = path`/tenants/${tenant}`;
    return <LinkButton to={to} label="Change the limits" kind={kind} />;
  }
  return null;
}

export function EndpointRemedy(props: {
  endpoint: Endpoint;
  condition: Condition;
  /** In a list of problems. */
  listed?: boolean;
}): VNode | null {
  const { endpoint, condition, listed } = props;
  const { id, health } = endpoint;
  const session = useSession();
  const kind = listed ? "small" : "primary";
  const editable = mayChange(session, endpoint) && !isLocked(session, health);
  const restart = <Restart endpoint={endpoint} health={health} kind={kind} />;
  // The condition follows a change of `health` a moment later.
  switch (condition.action) {
    case "enable":
      if (health.state !== "disabled") return null;
      // Counts what it missed only when asked, not for every row.
      return listed && editable ? (
        <DialogButton label="Enable" icon={Play} kind={kind}>
          {(close) => <RecoverDialog endpoint={id} close={close} />}
        </DialogButton>
      ) : (
        restart
      );
    case "resume":
      return health.paused ? restart : null;
    case "recover": {
      const open = health.state === "degraded" || health.state === "suspended";
      return (
        <>
          {open && restart}
          <RecoverButton endpoint={id} kind={open && !listed ? "" : kind} />
        </>
      );
    }
    case "unblock":
      return condition.blocked_by ? (
        <Unblock id={condition.blocked_by} small={listed} />
      ) : null;
    case "change_settings": {
      const to = path`/endpoints/${id}/edit`;
      return (
        <>
          {condition.cause === "retry_after" && (
            <SendNow endpoint={id} kind={kind} />
          )}
          {can(session, "manage") && (
            <LinkButton to={to} label="Change the settings" kind={kind} />
          )}
        </>
      );
    }
    default:
      return (
        <PlatformLink
          action={condition.action}
          tenant={endpoint.tenant}
          kind={kind}
        />
      );
  }
}

export function SourceRemedy(props: {
  source: Pick<Problem, "id" | "tenant" | "condition">;
  /** In a list of problems. */
  listed?: boolean;
}): VNode | null {
  const { id, tenant, condition } = props.source;
  const kind = props.listed ? "small" : "primary";
  const admin = useCan("admin");
  const page = path`/sources/${id}`;
  switch (condition.action) {
    case "retry_rows":
      return admin ? (
        <ActionButton
          label="Retry the failed rows"
          kind={kind}
          done="The rows will be read again."
          action={() =>
            api("POST", `/v1${page}/retry`, { body: { all: true } })
          }
        />
      ) : null;
    case "acknowledge":
      return admin ? (
        <ConfirmButton
          label="Accept the loss"
          kind={kind}
          title="Accept the loss"
          done="The loss is accepted."
          action={() => api("POST", `/v1${page}/acknowledge`)}
        >
          This clears the problem and its alert. It publishes nothing, so
          recover the missing rows first.
        </ConfirmButton>
      ) : null;
    case "fix_source":
      return props.listed ? (
        <LinkButton to={page} label="Show the source" kind={kind} />
      ) : null;
    default:
      return (
        <PlatformLink action={condition.action} tenant={tenant} kind={kind} />
      );
  }
}
