import { Clock } from "lucide";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { ApiError } from "../api/client";
import { Card } from "../components/Layout";
import { Empty, ErrorNotice } from "../components/States";
import { cleanToken, setToken } from "./credentials";

export function SignIn({ error }: { error?: ApiError }): VNode {
  const [key, setKey] = useState("");
  const [remember, setRemember] = useState(false);
  const submit = (event: Event) => {
    event.preventDefault();
    setToken(cleanToken(key), remember);
  };
  return (
    <main class="sign-in">
      <div class="brand">
        <img src="icon.svg" alt="" />
        Postrider
      </div>
      <Card>
        <form class="stack" onSubmit={submit}>
          <h1>Sign in</h1>
          <ErrorNotice error={error} />
          <label class="choice">
            API key
            <input
              type="password"
              autocomplete="current-password"
              required
              autofocus
              value={key}
              onInput={(event) => setKey(event.currentTarget.value)}
            />
          </label>
          <label class="check">
            <input
              type="checkbox"
              checked={remember}
              onChange={(event) => setRemember(event.currentTarget.checked)}
            />
            Stay signed in on this device
          </label>
          <button type="submit" class="primary">
            Sign in
          </button>
          <p class="muted">
            Use the key from <code>api.key_file</code>, or create one with{" "}
            <code class="nowrap">postrider keys create</code>. It needs at least
            the <code>read</code> scope.
          </p>
        </form>
      </Card>
    </main>
  );
}

export function LinkExpired(): VNode {
  return (
    <main class="sign-in">
      <h1 class="visually-hidden">Webhooks</h1>
      <Card>
        <Empty icon={Clock} title="This link is no longer valid">
          It has expired or was revoked. Go back to the application that sent
          you here, and open your webhook settings again.
        </Empty>
      </Card>
    </main>
  );
}
