import { CircleCheck } from "lucide";
import type { VNode } from "preact";
import { useSession } from "../../api/session";
import { problemStates } from "../../api/types";
import {
  type Filter,
  FilterBar,
  optionsOf,
  tenantFilter,
  useFilters,
} from "../../components/Filters";
import { Card, Page } from "../../components/Layout";
import { Paged } from "../../components/PagedTable";
import { Empty } from "../../components/States";
import { Freshness } from "./Freshness";
import {
  countOf,
  type Problem,
  problemRefreshMs,
  useIsCurrent,
  useTotals,
} from "./model";
import { ProblemList, Totals } from "./ProblemList";

const stateFilter: Filter = {
  name: "state",
  label: "Condition",
  options: optionsOf(problemStates),
};
const kindFilter: Filter = {
  name: "kind",
  label: "Kind",
  options: optionsOf(["endpoint", "source"]),
};

export function ProblemsPage(): VNode {
  const { portal } = useSession();
  const filters = portal
    ? [stateFilter]
    : [stateFilter, kindFilter, tenantFilter];
  const values = useFilters(filters);
  const scope = { tenant: values.tenant, kind: values.kind };
  const totals = useTotals(scope);
  const current = useIsCurrent(totals);
  const subjects = portal ? "Endpoints" : "Endpoints and sources";
  return (
    <Page
      title="Problems"
      subtitle={`${subjects} that need attention, worst first.`}
    >
      <Freshness of={totals} />
      <Card flush>
        <FilterBar filters={filters} />
        {totals.data && countOf(totals.data) > 0 && (
          <div class="filter-note">
            <Totals of={totals.data} filters={scope} />
          </div>
        )}
        <Paged<Problem>
          path="/v1/problems"
          filters={values}
          refreshMs={problemRefreshMs}
          empty={
            current ? (
              <Empty icon={CircleCheck} title="No problems" />
            ) : (
              <Empty title="No problem is recorded" />
            )
          }
        >
          {(rows) => <ProblemList rows={rows} />}
        </Paged>
      </Card>
    </Page>
  );
}
