import type { VNode } from "preact";
import { live, type Resource } from "../../api/resource";
import { useSession } from "../../api/session";
import { Notice, sentence } from "../../components/States";
import { Time } from "../../components/Time";
import { useSignal } from "../../lib/signal";
import { type Problems, useIsCurrent } from "./model";

/** Warns if the conditions on the page may no longer be true. */
export function Freshness({ of }: { of: Resource<Problems> }): VNode | null {
  const { portal } = useSession();
  const refreshing = useSignal(live);
  const { data, error, reload } = of;
  if (useIsCurrent(of) || (!data && !error)) return null;
  const advice = !refreshing
    ? "Updates of this page are paused."
    : !portal && "If this lasts, check the nodes and the database.";
  return (
    <Notice
      tone={error ? "bad" : "warn"}
      role={error ? "alert" : "status"}
      title="The current status is unknown"
      actions={<button onClick={reload}>Try again</button>}
    >
      {error ? (
        sentence(error.message)
      ) : data?.checked_at ? (
        <>
          Conditions were last checked <Time at={data.checked_at} />. {advice}
        </>
      ) : (
        <>Conditions have not been checked yet. {advice}</>
      )}
    </Notice>
  );
}
