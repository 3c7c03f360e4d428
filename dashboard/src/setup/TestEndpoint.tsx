import { FlaskConical } from "lucide";
import type { VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { api } from "../api/client";
import { useResource } from "../api/resource";
import { useSession } from "../api/session";
import type { Endpoint, Health } from "../api/types";
import { DialogButton } from "../components/Buttons";
import { Code } from "../components/Code";
import { Notice, sentence } from "../components/States";
import { describeError } from "../lib/explanations";
import { formatMillis } from "../lib/format";
import { path } from "../lib/router";
import { type EventType, useEventTypes } from "./catalogue/types";
import { mayChange } from "./endpoints/model";
import { jsonText } from "./form/fields";
import { FormDialog } from "./form/Forms";
import { useForm } from "./form/useForm";

interface TestResult {
  outcome: "succeeded" | "failed";
  status_code: number | null;
  error?: string;
  detail?: string;
  would_retry?: boolean;
  duration_ms: number;
  response: { body_excerpt: string };
}

function Result({ result }: { result: TestResult }): VNode {
  const { status_code: status, error, detail, response } = result;
  const succeeded = result.outcome === "succeeded";
  const cause = status
    ? `status ${status}`
    : describeError(error ?? "confirmed by the broker");
  return (
    <>
      <Notice
        role="status"
        tone={succeeded ? "good" : "bad"}
        title={`${succeeded ? "Delivered" : "Failed"}: ${cause}`}
      >
        {detail && <p>{sentence(detail)}</p>}
        It took {formatMillis(result.duration_ms)}.
        {!succeeded &&
          ` A real delivery would ${result.would_retry ? "" : "not "}be retried.`}
      </Notice>
      {response.body_excerpt && (
        <Code text={response.body_excerpt} label="Response body" />
      )}
    </>
  );
}

function TestDialog(props: { id: string; close: () => void }): VNode {
  const types = useEventTypes();
  const form = useForm({}, () => [
    {
      name: "type",
      label: "Event type",
      placeholder: "postrider.test",
      suggestions: types.map(({ name }) => name),
    },
    {
      name: "payload",
      label: "Payload",
      kind: "json",
      hint: "JSON. A known type fills in its sample; empty sends a short test message.",
    },
  ]);
  const type = types.find(({ name }) => name === form.values.type?.trim());
  const { data } = useResource<EventType>(
    type ? path`/v1/event-types/${type.name}` : null,
  );
  const sample = jsonText(data?.sample);
  const filled = useRef("");
  useLayoutEffect(() => {
    // Never over a payload that the user wrote.
    if ((form.values.payload ?? "") === filled.current)
      form.set({ payload: (filled.current = sample) });
  }, [sample]);
  const [result, setResult] = useState<TestResult | null>(null);
  const save = async () => {
    setResult(null);
    const target = path`/v1/endpoints/${props.id}/test`;
    setResult(await api("POST", target, { body: form.body() }));
  };
  return (
    <FormDialog
      form={form}
      title="Send a test event"
      intro="It is signed like a delivery, but it is not stored or retried."
      action={form.busy ? "Sending…" : "Send"}
      save={save}
      close={props.close}
    >
      {result && <Result result={result} />}
    </FormDialog>
  );
}

const stoppedByOperator = (health: Health & { paused_by_portal?: boolean }) =>
  (health.paused && !health.paused_by_portal) ||
  (health.state === "disabled" && health.origin === "operator");

export function TestEndpoint(props: { endpoint: Endpoint }): VNode | null {
  const { endpoint } = props;
  const session = useSession();
  if (!mayChange(session, endpoint)) return null;
  if (session.portal && stoppedByOperator(endpoint.health)) return null;
  return (
    <DialogButton label="Send test" icon={FlaskConical}>
      {(close) => <TestDialog id={endpoint.id} close={close} />}
    </DialogButton>
  );
}
