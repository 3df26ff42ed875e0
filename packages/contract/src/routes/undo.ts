import { changedValues, changedValuesQuery, ownHistory, ownHistoryQuery } from '../activity/own-changes.ts';
import { undoForecast, undoForecastQuery } from '../jobs/plan.ts';
import { undoBody, undoQuery, undoResult, undoView } from '../writes/guard.ts';
import type { RouteTable } from './route.ts';

/** Previewing and undoing a write, and the history that the undo records hold. */
export const undoRoutes = {
  'GET /api/undo': { right: 'view', isPublic: true, query: undoQuery, response: undoView },
  'GET /api/undo/forecast': {
    right: 'edit',
    query: undoForecastQuery,
    response: undoForecast,
    timeout: 'patient',
  },
  'GET /api/undo/history': {
    right: 'view',
    query: ownHistoryQuery,
    response: ownHistory,
    timeout: 'patient',
  },
  'GET /api/undo/values': {
    right: 'view',
    query: changedValuesQuery,
    response: changedValues,
    timeout: 'patient',
  },
  'POST /api/undo': {
    right: 'edit',
    isPublic: true,
    body: undoBody,
    response: undoResult,
    timeout: 'patient',
  },
} satisfies RouteTable;
