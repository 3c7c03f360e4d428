import type { VNode } from "preact";
import { api } from "../../api/client";
import { type Resource, useLoader } from "../../api/resource";
import type { Endpoint, List } from "../../api/types";
import { TwoLines } from "../../components/Table";
import { href, path, withQuery } from "../../lib/router";

type Named = Pick<Endpoint, "url" | "description">;

export const endpointHref = (id: string): string =>
  href(path`/endpoints/${id}`);

export const endpointTitle = ({ description, url }: Named): string =>
  description || url.replace(/^https?:\/\//, "");

export function EndpointLabel({ endpoint }: { endpoint: Named }): VNode {
  const second = endpoint.description && endpoint.url;
  return <TwoLines first={endpointTitle(endpoint)} second={second} />;
}

const maxIds = 100;
let batch: { ids: Set<string>; result: Promise<List<Endpoint>> } | null = null;

/** The rows of a table share one request. Null if it was deleted. */
async function findEndpoint(id: string): Promise<Endpoint | null> {
  if (!batch || batch.ids.size === maxIds) {
    const ids = new Set<string>();
    const result = Promise.resolve().then(() => {
      batch = null;
      const query = { ids: [...ids].join(), limit: maxIds };
      return api<List<Endpoint>>("GET", withQuery("/v1/endpoints", query));
    });
    batch = { ids, result };
  }
  batch.ids.add(id);
  return (await batch.result).data.find((one) => one.id === id) ?? null;
}

/** Loads it again when `revision` changes. */
export const useEndpoint = (
  id: string,
  revision = "",
): Resource<Endpoint | null> =>
  useLoader(`${id} ${revision}`, () => findEndpoint(id));

/** An endpoint's description or URL, for a row that has only its id. */
export function EndpointName(props: { id: string; link?: boolean }): VNode {
  const { id, link } = props;
  const { data, error } = useEndpoint(id);
  if (data === null)
    return (
      <span class="muted" title={id}>
        Deleted endpoint
      </span>
    );
  const name = (
    <span title={data?.url} aria-busy={!data && !error}>
      {data ? endpointTitle(data) : id}
    </span>
  );
  return link ? <a href={endpointHref(id)}>{name}</a> : name;
}
