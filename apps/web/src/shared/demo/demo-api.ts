import type { DemoPauseBody, DemoRemoveBody, DemoSwitchBody, ScenarioId } from '@vivarium/contract';
import { get, post } from '../wire/call.ts';

export const demoApi = {
  view: () => get('/api/demo'),
  switch: (body: DemoSwitchBody) => post('/api/demo/switch', body),
  pause: (body: DemoPauseBody) => post('/api/demo/pause', body),
  remove: (body: DemoRemoveBody) => post('/api/demo/remove', body),
  scenario: () => get('/api/demo/scenario'),
  perform: (scenario: ScenarioId) => post('/api/demo/scenario', { scenario }),
};
