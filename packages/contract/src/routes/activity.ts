import {
  activityPage,
  activityQuery,
  activityWrites,
  aliasBody,
  aliasResult,
  foldGroups,
  foldQuery,
  writesQuery,
} from '../activity/activity.ts';
import { latestEvents, latestQuery } from '../activity/latest-events.ts';
import { outageClients, outageClientsQuery } from '../failover/outage-clients.ts';
import { outageList } from '../failover/outages.ts';
import type { RouteTable } from './route.ts';

/** Routes of the activity list. */
export const activityRoutes = {
  'GET /api/activity': {
    right: 'view',
    query: activityQuery,
    response: activityPage,
  },
  // The newest entries of the record of events, with repeats folded.
  'GET /api/activity/latest': {
    right: 'view',
    query: latestQuery,
    response: latestEvents,
    isOnFirstScreen: true,
  },
  // The latest outages of members, and the elections that took place while Vivarium was not running.
  'GET /api/activity/outages': { right: 'view', response: outageList },
  // The sessions that ended around an outage, and the locks, leaders and processes that changed.
  'GET /api/activity/clients': { right: 'view', query: outageClientsQuery, response: outageClients },
  'GET /api/activity/fold': { right: 'view', query: foldQuery, response: foldGroups },
  'GET /api/activity/writes': { right: 'view', query: writesQuery, response: activityWrites },
  // Converts a session id, in the format of client logs, to the alias that the dashboard shows in its place. The
  // route is a POST to keep the id out of URLs.
  'POST /api/activity/alias': { right: 'view', body: aliasBody, response: aliasResult },
} satisfies RouteTable;
