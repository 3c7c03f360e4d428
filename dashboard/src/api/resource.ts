import { useCallback, useLayoutEffect, useRef, useState } from "preact/hooks";
import { Signal } from "../lib/signal";
import { api, type ApiError, type RequestOptions, toApiError } from "./client";

export interface Resource<T> {
  /** Kept when a later refresh fails. */
  data?: T;
  error?: ApiError;
  reload: () => void;
}

/** Whether pages refresh themselves. */
export const live = new Signal(true);
const changes = new Signal(0);

/** Reloads everything on the page; called after each change. */
export function refreshAll(): void {
  changes.value++;
}

// A request that is slow twice in a row is repeated less often, which bounds the
// load that an open page puts on a struggling database. Once may be a hiccup of
// the network or the browser, and must not leave the page stale.
const idleFactor = 20;
const maxDelayMs = 60_000;

const mayRefresh = () =>
  live.value && !document.hidden && getSelection()?.type !== "Range";

/**
 * Runs `load` whenever `key` changes (null: never), after each change, and
 * then every `refreshMs` while the tab is visible and no text is selected.
 */
export function useLoader<T>(
  key: string | null,
  load: (signal: AbortSignal) => Promise<T>,
  refreshMs = 0,
): Resource<T> {
  type State = { key: string | null; data?: T; error?: ApiError };
  const [state, setState] = useState<State>({ key });
  const latest = useRef({ load, refreshMs, reload: () => {} });
  Object.assign(latest.current, { load, refreshMs });

  useLayoutEffect(() => {
    if (key === null) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let running = new AbortController();
    let previousMs = 0;
    const stop = () => {
      clearTimeout(timer);
      running.abort();
    };
    const tick = () => {
      if (!latest.current.refreshMs) return;
      if (mayRefresh()) void run();
      else timer = setTimeout(tick, 500);
    };
    const run = async () => {
      stop();
      const { signal } = (running = new AbortController());
      const started = performance.now();
      const result = await latest.current.load(signal).then(
        (data) => ({ data, error: undefined }),
        (error: unknown) => ({ error: toApiError(error) }),
      );
      if (signal.aborted) return;
      setState((old) => ({ ...(old.key === key && old), ...result, key }));
      const tookMs = performance.now() - started;
      const delay = Math.min(tookMs, previousMs) * idleFactor;
      previousMs = tookMs;
      timer = setTimeout(
        tick,
        Math.max(latest.current.refreshMs, Math.min(delay, maxDelayMs)),
      );
    };
    const reload = (latest.current.reload = () => void run());
    const unsubscribe = changes.subscribe(reload);
    reload();
    return () => {
      unsubscribe();
      stop();
    };
  }, [key]);

  const reload = useCallback(() => latest.current.reload(), []);
  return state.key === key ? { ...state, reload } : { reload };
}

/** GETs an API path; see useLoader. */
export const useResource = <T>(
  path: string | null,
  refreshMs = 0,
  options?: RequestOptions,
): Resource<T> =>
  useLoader(
    path,
    (signal) => api<T>("GET", path ?? "", { ...options, signal }),
    refreshMs,
  );

export interface Action {
  /** Resolves to whether `work` succeeded, and then refreshes the page. */
  run: (work: () => Promise<unknown>) => Promise<boolean>;
  busy: boolean;
  error?: ApiError;
}

/** The state of a change that the user starts. */
export function useAction(): Action {
  const [state, setState] = useState<Omit<Action, "run">>({ busy: false });
  const running = useRef(false);
  const run = async (work: () => Promise<unknown>) => {
    if (running.current) return false;
    running.current = true;
    setState({ busy: true });
    try {
      await work();
      setState({ busy: false });
      refreshAll();
      return true;
    } catch (error) {
      setState({ busy: false, error: toApiError(error) });
      return false;
    } finally {
      running.current = false;
    }
  };
  return { ...state, run };
}
