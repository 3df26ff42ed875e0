import { mutationOptions, queryOptions } from '@tanstack/react-query';
import type { ScenarioId } from '@vivarium/contract';
import { get, post, postMutation } from '../http/call.ts';

export const demoQuery = queryOptions({ queryKey: ['demo'], queryFn: () => get('/api/demo') });

/** The running or most recent scenario; null if none was run. */
export const scenarioQuery = queryOptions({
  queryKey: ['scenario'],
  queryFn: async () => (await get('/api/demo/scenario')).run,
});

export const switchDemoMutation = postMutation('/api/demo/switch');

export const pauseDemoMutation = mutationOptions({
  mutationFn: (isPaused: boolean) => post('/api/demo/pause', { isPaused }),
});

export const removeDemoMutation = mutationOptions({
  mutationFn: () => post('/api/demo/remove', { actor: null }),
});

export const runScenarioMutation = mutationOptions({
  mutationFn: (scenario: ScenarioId) => post('/api/demo/scenario', { scenario }),
});
