import type { VNode } from "preact";
import { useLoader } from "../../api/resource";
import { api } from "../../api/client";
import type { Health } from "../../api/types";
import { toneOf } from "../../components/Badge";
import { Card, Facts } from "../../components/Layout";
import { Load } from "../../components/States";
import { Time } from "../../components/Time";
import { describeHealthCause } from "../../lib/explanations";
import { humanize } from "../../lib/format";
import { path } from "../../lib/router";

interface Change {
  at: string;
  from: string;
  to: string;
  cause?: string;
  reason?: string;
}

/** Not "healthy": a closed circuit does not mean that events arrive. */
export const circuitStates: Record<string, string> = {
  healthy: "Closed",
  degraded: "Open (degraded)",
  suspended: "Open (suspended)",
};

function describeChange({ from, to }: Change): string {
  if (to === "paused" || to === "disabled") return humanize(to);
  if (from === "paused") return "Resumed";
  if (from === "disabled") return "Enabled";
  return `${circuitStates[from] ?? from} → ${(circuitStates[to] ?? to).toLowerCase()}`;
}

export function CircuitBreaker(props: {
  id: string;
  health: Health & { open?: number };
}): VNode {
  const { id, health } = props;
  const history = useLoader(
    `${id} ${health.since ?? ""} ${health.paused}`,
    (signal) =>
      api<{ data: Change[] }>("GET", path`/v1/endpoints/${id}/health/history`, {
        signal,
      }),
  );
  return (
    <Card title="Circuit breaker">
      <Facts
        items={[
          ["Circuit", circuitStates[health.state]],
          [
            "Next probe",
            health.next_trial_at &&
              (health.open === 0 ? (
                "None until an event is pending"
              ) : (
                <Time due at={health.next_trial_at} />
              )),
          ],
        ]}
      />
      <Load of={history}>
        {({ data }) =>
          data.length ? (
            <ol
              class="timeline history"
              tabIndex={0}
              aria-label="State changes"
            >
              {data.map((change, index) => (
                <li key={index} class={toneOf(change.to)}>
                  <strong>{describeChange(change)}</strong>
                  <small>
                    <Time at={change.at} />
                    {change.cause && ` · ${describeHealthCause(change.cause)}`}
                    {change.reason && ` · ${change.reason}`}
                  </small>
                </li>
              ))}
            </ol>
          ) : (
            <p class="muted">No change of state is recorded.</p>
          )
        }
      </Load>
    </Card>
  );
}
