import { undoBody, undoQuery, undoResult, undoView } from '../guard.ts';
import type { RouteTable } from './route.ts';

/** Previewing and undoing a write. */
export const undoRoutes = {
  'GET /api/undo': { right: 'view', query: undoQuery, response: undoView },
  'POST /api/undo': { right: 'edit', body: undoBody, response: undoResult },
} satisfies RouteTable;
