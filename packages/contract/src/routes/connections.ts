import { clientPorts, reachBody, reachResult } from '../connections/connection.ts';
import { connectionView } from '../connections/data-sources.ts';
import { storageView } from '../connections/storage.ts';
import type { RouteTable } from './route.ts';

/** The dashboard's data sources. */
export const connectionsRoutes = {
  'GET /api/connections': { right: 'view', response: connectionView },
  // The disk space of the data folder.
  'GET /api/connections/storage': { right: 'view', response: storageView },
  // Tests step by step whether ZooKeeper can be used at the given addresses.
  'POST /api/connections/reach': {
    right: 'connections',
    body: reachBody,
    response: reachResult,
    timeout: 'patient',
  },
  // Looks for members at these client ports of the host that their server lines share, and returns the ports that have one.
  'POST /api/connections/ports': { right: 'connections', body: clientPorts, response: clientPorts },
} satisfies RouteTable;
