import { mutationOptions } from '@tanstack/react-query';
import type { DemoSwitchBody, ScenarioId } from '@vivarium/contract';
import { get, post } from '../wire/call.ts';

// The WebSocket updates the demo and its scenario, so both are in stores and not in the query cache.

export const fetchDemo = () => get('/api/demo');

export const fetchLastScenario = () => get('/api/demo/scenario');

export const switchDemoMutation = mutationOptions({
  mutationFn: (body: DemoSwitchBody) => post('/api/demo/switch', body),
});

export const pauseDemoMutation = mutationOptions({
  mutationFn: (isPaused: boolean) => post('/api/demo/pause', { isPaused }),
});

export const removeDemoMutation = mutationOptions({
  mutationFn: () => post('/api/demo/remove', { actor: null }),
});

export const runScenarioMutation = mutationOptions({
  mutationFn: (scenario: ScenarioId) => post('/api/demo/scenario', { scenario }),
});
