import {
  demoPauseBody,
  demoRemoveBody,
  demoSwitchBody,
  demoView,
  lastScenario,
  scenarioBody,
  scenarioView,
} from '../connections/demo.ts';
import type { RouteTable } from './route.ts';

/** The demo clients and scenarios of an embedded ensemble. */
export const demoRoutes = {
  'GET /api/demo': { right: 'view', response: demoView, isOnFirstScreen: true },
  'POST /api/demo/switch': { right: 'operate', body: demoSwitchBody, response: demoView },
  'POST /api/demo/pause': { right: 'operate', body: demoPauseBody, response: demoView },
  'POST /api/demo/remove': { right: 'operate', body: demoRemoveBody, response: demoView },
  'GET /api/demo/scenario': { right: 'view', response: lastScenario },
  'POST /api/demo/scenario': { right: 'operate', body: scenarioBody, response: scenarioView },
} satisfies RouteTable;
