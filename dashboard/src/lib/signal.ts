import { useLayoutEffect, useState } from "preact/hooks";

/** A value shared between components. */
export class Signal<T> {
  private readonly listeners = new Set<() => void>();

  constructor(private current: T) {}

  get value(): T {
    return this.current;
  }

  set value(next: T) {
    this.current = next;
    for (const listener of [...this.listeners]) listener();
  }

  subscribe(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }
}

/** Returns the signal's value, and renders again when it changes. */
export function useSignal<T>(signal: Signal<T>): T {
  const [, setSeen] = useState(signal.value);
  useLayoutEffect(() => {
    setSeen(signal.value);
    return signal.subscribe(() => setSeen(signal.value));
  }, [signal]);
  return signal.value;
}
