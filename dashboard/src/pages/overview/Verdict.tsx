import type { VNode } from "preact";
import type { Resource } from "../../api/resource";
import type { Node } from "../../api/types";
import { Notice } from "../../components/States";
import { plural } from "../../lib/format";
import { href } from "../../lib/router";
import { Freshness } from "../problems/Freshness";
import { countOf, type Problems, useIsCurrent } from "../problems/model";
import { Totals } from "../problems/ProblemList";

function findingsOf(nodes: Node[]): string[] {
  const delivers = (node: Node) =>
    node.state === "active" && node.role !== "api";
  const findings = nodes.some(delivers) ? [] : ["No node is delivering"];
  for (const state of ["silent", "stalled"]) {
    const count = nodes.filter((node) => node.state === state).length;
    if (count) findings.push(`${plural(count, "node")} ${state}`);
  }
  return findings;
}

/** Says in one line whether anything needs attention. */
export function Verdict(props: {
  problems: Resource<Problems>;
  /** Undefined if the key may not list them. */
  nodes?: Node[];
  /** Whether every other request of the page has succeeded. */
  complete: boolean;
  tenant?: string;
}): VNode {
  const { problems, nodes, complete, tenant } = props;
  const { data } = problems;
  const current = useIsCurrent(problems);
  const findings = nodes ? findingsOf(nodes) : [];
  const troubled = data && countOf(data) > 0;
  const severe =
    findings.length || (data && data.totals.blocked + data.totals.failing);
  return (
    <>
      <Freshness of={problems} />
      {troubled || findings.length ? (
        <Notice tone={severe ? "bad" : "warn"} title="Needs attention">
          {findings.length > 0 && (
            <ul class="findings">
              {findings.map((text) => (
                <li key={text}>
                  <a href={href("/nodes")}>{text}</a>
                </li>
              ))}
            </ul>
          )}
          {troubled && <Totals of={data} filters={{ tenant }} />}
        </Notice>
      ) : (
        current &&
        complete && (
          <Notice tone="good" title="Everything is working">
            No endpoint or source has a problem now. Earlier failures stay in{" "}
            <a href={href("/dead-letters", { tenant })}>the dead letters</a>.
          </Notice>
        )
      )}
    </>
  );
}
