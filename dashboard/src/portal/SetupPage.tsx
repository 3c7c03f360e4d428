// From a URL to the first verified request.
import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { useResource } from "../api/resource";
import { useCan, useSession } from "../api/session";
import { Code, Copyable } from "../components/Code";
import { Card, Page } from "../components/Layout";
import { Load, Notice } from "../components/States";
import { href, navigate, path } from "../lib/router";
import { words } from "../lib/words";
import { isLocked } from "../pages/endpoints/Restart";
import { CreateForm } from "../setup/endpoints/EndpointForm";
import { type EndpointDetails, mayChange } from "../setup/endpoints/model";
import { Keys } from "../setup/EndpointSecret";
import { LinkButton, NotAllowed } from "../setup/parts";
import { SampleSender } from "../setup/TestEndpoint";
import { schemeOf } from "./verify/scheme";
import { variableOf } from "./verify/snippets";
import { Verification } from "./verify/Verification";

export const setupSteps = {
  add: {
    title: "Add an endpoint",
    about: "Enter a URL and pick events.",
  },
  secret: { title: "Copy the secret", about: "Store it on your server." },
  verify: {
    title: "Verify requests",
    about: "Paste a few lines of code.",
  },
  sample: { title: "Send a sample", about: "See it arrive at your server." },
};

/** Hands the secret to the next page, which need not ask for it again. */
let created: EndpointDetails | null = null;

function Steps({ done }: { done: number }): VNode {
  return (
    <ol class="steps compact" aria-label="Steps">
      {Object.values(setupSteps).map(({ title }, index) => (
        <li
          key={title}
          class={index < done ? "done" : undefined}
          aria-current={index === done ? "step" : undefined}
        >
          {title}
        </li>
      ))}
    </ol>
  );
}

export function AddEndpointPage(): VNode {
  const next = (endpoint: EndpointDetails) => {
    created = endpoint;
    navigate(path`/endpoints/${endpoint.id}/setup`);
  };
  return (
    <div class="narrow">
      <Page
        title={words.newEndpoint}
        back={{ href: href("/endpoints"), label: "Endpoints" }}
      >
        {useCan("manage") ? (
          <>
            <Steps done={0} />
            <CreateForm onCreated={next} />
          </>
        ) : (
          <NotAllowed />
        )}
      </Page>
    </div>
  );
}

function Step(props: {
  name: keyof typeof setupSteps;
  numbered: boolean;
  children: ComponentChildren;
}): VNode {
  const number = Object.keys(setupSteps).indexOf(props.name) + 1;
  const { title } = setupSteps[props.name];
  return (
    <Card title={props.numbered ? `${number}. ${title}` : title}>
      {props.children}
    </Card>
  );
}

function Secret(props: { endpoint: EndpointDetails; known?: string }): VNode {
  const { endpoint, known } = props;
  const [revealed, setRevealed] = useState(false);
  const allowed = mayChange(useSession(), endpoint);
  const scheme = schemeOf(endpoint);
  const base = path`/v1/endpoints/${endpoint.id}`;
  const variable = <code>{variableOf(scheme)}</code>;
  if (scheme.algorithm === "ed25519")
    return (
      <>
        <p>
          This endpoint's requests are verified with a public key. Put it in
          your server's environment as {variable}.
        </p>
        <Keys from={`${base}/public-key`} label="Public key" />
      </>
    );
  return (
    <>
      <p>
        We sign each request with this endpoint's secret. Put it in your
        server's environment as {variable}, and keep it out of your code.
      </p>
      {known ? (
        <Code raw text={known} label="Signing secret" />
      ) : revealed ? (
        <Keys from={`${base}/secret`} label="Signing secret" />
      ) : allowed ? (
        <div>
          <button onClick={() => setRevealed(true)}>Reveal secret</button>
        </div>
      ) : (
        <p class="muted">
          You cannot see it here. Ask someone who manages this endpoint.
        </p>
      )}
    </>
  );
}

function Setup({ endpoint }: { endpoint: EndpointDetails }): VNode {
  const session = useSession();
  const [secret] = useState(() => {
    const fresh = created?.id === endpoint.id ? created.secret : undefined;
    created = null;
    return fresh;
  });
  const [arrived, setArrived] = useState(false);
  const isNew = secret !== undefined;
  const page = path`/endpoints/${endpoint.id}`;
  return (
    <>
      {isNew && <Steps done={arrived ? 4 : 1} />}
      {isNew && (
        <Notice tone="good" title="Your endpoint was added">
          We send its events from now on.{!arrived && " Three steps are left."}
        </Notice>
      )}
      <Step name="secret" numbered={isNew}>
        <Secret endpoint={endpoint} known={secret} />
      </Step>
      <Step name="verify" numbered={isNew}>
        <Verification endpoint={endpoint} />
      </Step>
      {mayChange(session, endpoint) && !isLocked(session, endpoint.health) && (
        <Step name="sample" numbered={isNew}>
          <SampleSender endpoint={endpoint} onResult={setArrived} />
          <p class="muted">
            Is the URL wrong?{" "}
            <a href={href(`${page}/edit`, { from: "setup" })}>
              Edit the endpoint
            </a>
            .
          </p>
        </Step>
      )}
      <div class="row">
        <LinkButton to={page} label="Done" kind={arrived ? "primary" : ""} />
        {arrived && <span>The sample arrived. Your endpoint is ready.</span>}
      </div>
    </>
  );
}

export function SetupPage({ id }: { id: string }): VNode {
  const resource = useResource<EndpointDetails>(path`/v1/endpoints/${id}`);
  const url = resource.data?.url;
  return (
    <div class="narrow">
      <Page
        title="Set up your server"
        subtitle={url && <Copyable text={url} label="URL" />}
        back={{ href: href(path`/endpoints/${id}`), label: "Endpoint" }}
      >
        <Load of={resource}>{(endpoint) => <Setup endpoint={endpoint} />}</Load>
      </Page>
    </div>
  );
}
