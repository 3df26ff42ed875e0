import { useQuery } from '@tanstack/react-query';
import type { ScenarioView } from '@vivarium/contract';
import { runScenarioMutation, scenarioQuery } from '../../shared/api/demo.ts';
import { rereadQuery } from '../../shared/api/query-client.ts';
import { type Submission, useSubmit } from '../../shared/api/use-submit.ts';
import { useFollowedQuery } from '../../shared/stores/followed-query.ts';

/** Returns the running or most recent demo scenario; null if none was run. */
export function useScenario(): ScenarioView | null {
  useFollowedQuery(scenarioQuery, {
    update: (change) => (change.kind === 'scenario' ? change.run : undefined),
  });
  return useQuery(scenarioQuery).data ?? null;
}

/** Starts demo scenarios. It stays pending until `useScenario` has their state. */
export function useRunScenario(): Submission<ScenarioView, ScenarioView['scenario']> {
  return useSubmit({
    ...runScenarioMutation,
    onSuccess: (_run, _scenario, _, { client }) => rereadQuery(client, scenarioQuery),
  });
}
