import type { VNode } from "preact";
import { useSession } from "../../api/session";
import { problemStates } from "../../api/types";
import { ConditionBadge } from "../../components/Badge";
import { Card } from "../../components/Layout";
import { formatCount, plural } from "../../lib/format";
import { href, path, type Query } from "../../lib/router";
import { endpointTitle, useEndpoint } from "../endpoints/EndpointName";
import { ConditionText } from "./ConditionText";
import { countOf, keyOf, type Problem, type Problems } from "./model";
import { EndpointRemedy, SourceRemedy } from "./Remedy";

function ListedEndpointRemedy({ id, condition }: Problem): VNode | null {
  const { data } = useEndpoint(id, `${condition.state} ${condition.cause}`);
  return data ? (
    <EndpointRemedy listed endpoint={data} condition={condition} />
  ) : null;
}

function Item({ problem }: { problem: Problem }): VNode {
  const { kind, id, tenant, url, description, condition } = problem;
  const session = useSession();
  const name =
    kind === "source"
      ? id
      : endpointTitle({ url: url ?? id, description: description ?? "" });
  const about = [
    kind === "source" ? "Source" : description && url,
    !session.tenant && tenant && `Tenant ${tenant}`,
  ];
  return (
    <li class="problem">
      <div class="condition">
        <div class="problem-name">
          <ConditionBadge condition={condition} />
          <a class="row-link" href={href(path`/${`${kind}s`}/${id}`)}>
            {name}
          </a>
          <small>{about.filter(Boolean).join(" · ")}</small>
        </div>
        <ConditionText kind={kind} condition={condition} />
      </div>
      <div class="row">
        {kind === "source" ? (
          <SourceRemedy listed source={problem} />
        ) : (
          <ListedEndpointRemedy {...problem} />
        )}
      </div>
    </li>
  );
}

export function ProblemList({ rows }: { rows: Problem[] }): VNode {
  return (
    <ul class="problems" aria-label="Problems">
      {rows.map((problem) => (
        <Item key={keyOf(problem)} problem={problem} />
      ))}
    </ul>
  );
}

/** The number of problems in each state, linked to their list. */
export function Totals(props: { of: Problems; filters?: Query }): VNode {
  const { totals } = props.of;
  return (
    <ul class="findings" aria-label="Totals">
      {problemStates
        .filter((state) => totals[state] > 0)
        .map((state) => (
          <li key={state}>
            <a href={href("/problems", { ...props.filters, state })}>
              {formatCount(totals[state])} {state}
            </a>
          </li>
        ))}
      {totals.affected > 0 && (
        <li>{plural(totals.affected, "event")} affected</li>
      )}
    </ul>
  );
}

/** For the result of useWorstProblems; nothing if there is no problem. */
export function WorstProblems(props: {
  of: Problems;
  tenant?: string;
}): VNode | null {
  const { of, tenant } = props;
  if (!of.data.length) return null;
  const hidden = countOf(of) - of.data.length;
  return (
    <Card
      flush
      title="Problems"
      actions={
        hidden > 0 && (
          <a href={href("/problems", { tenant })}>
            Show all {formatCount(countOf(of))}
          </a>
        )
      }
    >
      <ProblemList rows={of.data} />
    </Card>
  );
}
