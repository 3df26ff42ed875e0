import Type from 'typebox';
import {
  addEnsembleBody,
  addEnsembleResult,
  editEnsembleBody,
  ensembleHours,
  ensembleList,
  kubeChoices,
  kubeChoicesBody,
  pendingKubeLogin,
  readConnectionBody,
  readConnectionResult,
  removeEnsembleBody,
  savedConnection,
  switchEnsembleBody,
} from '../connections/ensembles.ts';
import { findServedBody, findServedResult } from '../connections/served-ensemble.ts';
import type { RouteTable } from './route.ts';

/** The server's ensembles. If it was started with `vivarium up`, the page can make and change connections. */
export const ensemblesRoutes = {
  'GET /api/server/ensembles': {
    right: 'view',
    isPublic: true,
    response: ensembleList,
  },
  // Each ensemble's chart data for the last hour.
  'GET /api/server/ensembles/hours': { right: 'view', response: ensembleHours },
  // For a command that runs beside `vivarium up`.
  'POST /api/server/ensembles/find': {
    right: 'connections',
    body: findServedBody,
    response: findServedResult,
  },
  'POST /api/server/ensembles/read': {
    right: 'connections',
    body: readConnectionBody,
    response: readConnectionResult,
  },
  'POST /api/server/ensembles/kube': {
    right: 'connections',
    body: kubeChoicesBody,
    response: kubeChoices,
    timeout: 'patient',
  },
  'GET /api/server/ensembles/kube/login': { right: 'connections', response: pendingKubeLogin },
  'POST /api/server/ensembles/kube/login/cancel': {
    right: 'connections',
    body: Type.Object({}),
    response: Type.Object({}),
  },
  'POST /api/server/ensembles/add': {
    right: 'connections',
    body: addEnsembleBody,
    response: addEnsembleResult,
    timeout: 'patient',
  },
  'GET /api/server/ensembles/saved': {
    right: 'connections',
    response: Type.Object({ connections: Type.Array(savedConnection) }),
  },
  'POST /api/server/ensembles/edit': {
    right: 'connections',
    body: editEnsembleBody,
    response: addEnsembleResult,
    timeout: 'patient',
  },
  'POST /api/server/ensembles/switch': {
    right: 'connections',
    body: switchEnsembleBody,
    response: Type.Object({}),
    timeout: 'patient',
  },
  'POST /api/server/ensembles/remove': {
    right: 'connections',
    body: removeEnsembleBody,
    response: Type.Object({}),
  },
} satisfies RouteTable;
