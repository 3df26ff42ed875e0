import type { ScenarioView } from '@vivarium/contract';
import { useEffect } from 'react';
import { fetchLastScenario, runScenarioMutation } from '../../shared/api/demo.ts';
import { type Submission, useSubmit } from '../../shared/api/use-submit.ts';
import { createStore, useStore } from '../../shared/store.ts';
import { changes } from '../../shared/stores/changes.ts';

const run = createStore<ScenarioView | null>(null);

function take(next: ScenarioView | null): void {
  const before = run.get();
  // Ignore an HTTP response that is older than the state already received over the WebSocket.
  const isOlder =
    next !== null && before !== null && before.id === next.id && next.facts.length < before.facts.length;
  if (!isOlder) run.set(next);
}

/** Returns the running or most recent demo scenario; null if none was run. */
export function useScenario(): ScenarioView | null {
  useEffect(() => {
    const read = () =>
      void fetchLastScenario().then(
        (last) => take(last.run),
        () => undefined,
      );
    read();
    const stops = [changes.on('scenario', (change) => take(change.run)), changes.onMissed(read)];
    return () => {
      for (const stop of stops) stop();
    };
  }, []);
  return useStore(run, (now) => now);
}

/** Starts demo scenarios, and shows their first state through `useScenario`. */
export function useRunScenario(): Submission<ScenarioView, ScenarioView['scenario']> {
  return useSubmit({ ...runScenarioMutation, onSuccess: take });
}
