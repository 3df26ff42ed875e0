import { mutationOptions } from '@tanstack/react-query';
import type { ScenarioId } from '@vivarium/contract';
import { get, post, postMutation } from '../wire/call.ts';

// The WebSocket updates the demo and its scenario, so both are in stores and not in the query cache.

export const fetchDemo = () => get('/api/demo');

export const fetchLastScenario = () => get('/api/demo/scenario');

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
