import type { VNode } from "preact";
import { useResource } from "../../api/resource";
import { Code, CopyButton } from "../../components/Code";
import { Load } from "../../components/States";
import { formatBytes } from "../../lib/format";
import { path } from "../../lib/router";

interface Body {
  body?: string;
  size: number;
  curl: string | null;
  notes: string[];
}

/** An attempt's body as it was sent, and the command that sends it again. */
export function RequestBody({ attempt }: { attempt: string }): VNode {
  const request = useResource<Body>(path`/v1/attempts/${attempt}/request/body`);
  if (request.error && [404, 409, 410].includes(request.error.status))
    return (
      <p class="muted">The body is not available: {request.error.message}.</p>
    );
  return (
    <Load of={request}>
      {({ body, size, curl, notes }) => (
        <>
          {body ? (
            <Code raw text={body} label="Request body" />
          ) : (
            <p class="muted">
              {size ? `${formatBytes(size)} of binary data.` : "No body."}
            </p>
          )}
          {curl && (
            <span class="copyable">
              Copy as cURL
              <CopyButton text={curl} label="as cURL" />
            </span>
          )}
          {notes.map((note) => (
            <small key={note}>{note}</small>
          ))}
        </>
      )}
    </Load>
  );
}
