import type { VNode } from "preact";
import { useLoader } from "../../api/resource";
import { api } from "../../api/client";
import type { Health } from "../../api/types";
import { toneOf } from "../../components/Badge";
import { Card } from "../../components/Layout";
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

export function BreakerHistory(props: { id: string; health: Health }): VNode {
  const { id, health } = props;
  const history = useLoader(
    `${id} ${health.since ?? ""} ${health.paused}`,
    (signal) =>
      api<{ data: Change[] }>("GET", path`/v1/endpoints/${id}/health/history`, {
        signal,
      }),
  );
  return (
    <Card title="Circuit breaker history">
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
                  <strong>
                    {humanize(change.from)} → {change.to}
                  </strong>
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
