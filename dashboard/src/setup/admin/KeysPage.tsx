import { KeyRound, Plus } from "lucide";
import type { VNode } from "preact";
import { api, now } from "../../api/client";
import { Badge } from "../../components/Badge";
import { ConfirmButton, DialogButton } from "../../components/Buttons";
import { FilterBar, tenantFilter, useFilters } from "../../components/Filters";
import { Card, Page } from "../../components/Layout";
import { PagedTable } from "../../components/PagedTable";
import { Empty } from "../../components/States";
import { TwoLines } from "../../components/Table";
import { Time } from "../../components/Time";
import { path } from "../../lib/router";
import { TenantLink } from "../parts";
import { KeyDialog } from "./KeyDialog";

interface ApiKey {
  id: string;
  name?: string;
  scopes: string[];
  tenant?: string;
  created_at: string;
  expires_at?: string;
}

const filters = [tenantFilter];

function Expiry({ at }: { at?: string }): VNode {
  if (!at) return <span class="muted">Never</span>;
  if (Date.parse(at) <= now()) return <Badge tone="muted">Expired</Badge>;
  return <Time at={at} />;
}

function Revoke({ id, name }: ApiKey): VNode {
  return (
    <ConfirmButton
      label="Revoke"
      kind="small danger"
      title="Revoke key"
      done="The key was revoked."
      action={() => api("DELETE", path`/v1/api-keys/${id}`)}
    >
      Everything that uses <strong>{name || id}</strong> loses access within 4
      seconds, including you if you signed in with it. This cannot be undone.
    </ConfirmButton>
  );
}

export function KeysPage(): VNode {
  const values = useFilters(filters);
  return (
    <Page
      title="API keys"
      subtitle="Who can publish events, use the API and sign in here."
      actions={
        <DialogButton label="New API key" icon={Plus} kind="primary">
          {(close) => <KeyDialog tenant={values.tenant} close={close} />}
        </DialogButton>
      }
    >
      <Card flush>
        <FilterBar filters={filters} />
        <PagedTable<ApiKey>
          caption="API keys"
          path="/v1/api-keys"
          filters={values}
          rowKey={(row) => row.id}
          columns={[
            {
              title: "Key",
              kind: "main",
              cell: (row) => (
                <TwoLines first={row.name || "Unnamed"} second={row.id} />
              ),
            },
            {
              title: "Scopes",
              cell: (row) =>
                row.scopes.map((scope) => (
                  <span key={scope} class="tag">
                    {scope}
                  </span>
                )),
            },
            {
              title: "Tenant",
              cell: ({ tenant }) =>
                tenant ? <TenantLink id={tenant} /> : "All tenants",
            },
            { title: "Created", cell: (row) => <Time at={row.created_at} /> },
            { title: "Expires", cell: (row) => <Expiry at={row.expires_at} /> },
            {
              title: "Actions",
              kind: "actions",
              cell: (row) => <Revoke {...row} />,
            },
          ]}
          empty={
            <Empty icon={KeyRound} title="No API keys yet">
              You signed in with the key from the node's configuration. Give
              each application and person a key of their own, so that you can
              revoke it alone.
            </Empty>
          }
        />
      </Card>
    </Page>
  );
}
