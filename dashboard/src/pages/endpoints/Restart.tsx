import { Play, RotateCw } from "lucide";
import type { VNode } from "preact";
import { api } from "../../api/client";
import { can, useSession } from "../../api/session";
import type { Health } from "../../api/types";
import { ActionButton } from "../../components/Buttons";
import { path } from "../../lib/router";

/** Enables, resumes or resets an endpoint, whichever stops its deliveries. */
export function Restart(props: {
  id: string;
  health: Health;
  kind: string;
}): VNode | null {
  const { id, health, kind } = props;
  const session = useSession();
  const disabled = health.state === "disabled";
  const paused = health.paused && !disabled;
  const byOperator = disabled
    ? health.origin === "operator"
    : paused && !health.paused_by_portal;
  if (session.portal && byOperator)
    return <span>Contact support to undo this.</span>;
  if (!can(session, "manage")) return null;
  const [label, done] = disabled
    ? ["Enable", "The endpoint is enabled."]
    : paused
      ? ["Resume", "The endpoint is resumed."]
      : ["Reset circuit breaker", "The circuit breaker is closed."];
  return (
    <ActionButton
      kind={kind}
      icon={disabled || paused ? Play : RotateCw}
      label={label}
      done={done}
      action={() =>
        api("POST", path`/v1/endpoints/${id}/${paused ? "resume" : "enable"}`)
      }
    />
  );
}
