import type { VNode } from "preact";
import { ConditionBadge } from "../../components/Badge";
import { plural } from "../../lib/format";
import { href, withQuery } from "../../lib/router";
import type { Tenant } from "./TenantDialog";

/** The state of the tenant's worst problem, with a link to all of them. */
export function TenantCondition({ tenant }: { tenant: Tenant }): VNode {
  const { problems, affected, more } = tenant.condition;
  const events = `${more ? "at least " : ""}${plural(affected, "event")}`;
  return (
    <span class="row">
      <ConditionBadge condition={tenant.condition} />
      {problems > 0 && (
        <a href={href(withQuery("/problems", { tenant: tenant.id }))}>
          {plural(problems, "problem")}
        </a>
      )}
      {affected > 0 && <span class="muted">{events}</span>}
    </span>
  );
}
