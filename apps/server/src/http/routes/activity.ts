import type { EnsembleAuthorizer } from '../../base/principal.ts';
import type { Activity } from '../../history/activity/open-activity.ts';
import type { SessionAliases } from '../../storage/session-aliases.ts';
import { implementRoutes, type Routes } from './implement.ts';

interface ActivityRouteDeps {
  readonly activity: Omit<Activity, 'events'>;
  readonly aliases: SessionAliases;
  readonly may: EnsembleAuthorizer;
}

export const activityRoutes = ({ activity, aliases, may }: ActivityRouteDeps): Routes =>
  implementRoutes('activity', {
    'GET /api/activity': ({ query, principal }) => {
      // Without the right `audit`, the list of changes lacks other people's edits, so they stay among the events.
      if (may(principal, 'audit')) return activity.page(query);
      const { others, ...listingAll } = query;
      return activity.page(others === undefined ? listingAll : { ...listingAll, othersThan: principal.who });
    },
    'GET /api/activity/latest': ({ query, principal }) => {
      const { others: _, ...listingAll } = query;
      return activity.latest(may(principal, 'audit') ? query : listingAll);
    },
    'GET /api/activity/outages': () => activity.outages(),
    'GET /api/activity/fold': ({ query }) => activity.groups(query),
    'GET /api/activity/writes': ({ query }) => activity.writes(query),
    'POST /api/activity/alias': ({ body }) => ({ alias: aliases.of(BigInt(body.id)) }),
  });
