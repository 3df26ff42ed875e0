import Type from 'typebox';
import {
  addEnsembleBody,
  addEnsembleResult,
  ensembleHours,
  ensembleList,
  readConnectionBody,
  readConnectionResult,
  removeEnsembleBody,
} from '../ensembles.ts';
import type { RouteTable } from './route.ts';

/** The server's ensembles. If it was started with `vivarium up`, `add` and `remove` change the list. */
export const ensemblesRoutes = {
  'GET /api/server/ensembles': { right: 'view', response: ensembleList, allowsTrailingSlash: true },
  // Each ensemble's chart data for the last hour.
  'GET /api/server/ensembles/hours': { right: 'view', response: ensembleHours },
  'POST /api/server/ensembles/read': {
    right: 'connections',
    body: readConnectionBody,
    response: readConnectionResult,
  },
  'POST /api/server/ensembles/add': {
    right: 'connections',
    body: addEnsembleBody,
    response: addEnsembleResult,
    timeout: 'patient',
  },
  'POST /api/server/ensembles/remove': {
    right: 'connections',
    body: removeEnsembleBody,
    response: Type.Object({}),
  },
} satisfies RouteTable;
