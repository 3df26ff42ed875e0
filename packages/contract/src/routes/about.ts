import type { RouteTable } from './route.ts';

/**
 * Information about the server for other programs. People open these routes directly in a browser, so the session
 * cookie alone is accepted. /metrics exposes member names, but no znodes and no data.
 */
export const aboutRoutes = {
  'GET /api/openapi.json': { right: 'view', isPublic: true, gives: 'application/json', proof: 'cookie' },
  'GET /api/docs': { right: 'view', isPublic: true, gives: 'text/html', proof: 'cookie' },
  'GET /metrics': { right: 'view', isPublic: true, gives: 'text/plain', proof: 'cookie' },
} satisfies RouteTable;
