import type { Activity } from '../../history/activity/open-activity.ts';
import type { SessionAliases } from '../../storage/session-aliases.ts';
import { implement, type Routes } from './implement.ts';

interface ActivityRouteDeps {
  readonly activity: Omit<Activity, 'events'>;
  readonly aliases: SessionAliases;
}

export const activityRoutes = ({ activity, aliases }: ActivityRouteDeps): Routes =>
  implement('activity', {
    'GET /api/activity': ({ query }) => activity.page(query),
    'GET /api/activity/fold': ({ query }) => activity.groups(query),
    'GET /api/activity/writes': ({ query }) => activity.writes(query),
    'POST /api/activity/alias': ({ body }) => ({ alias: aliases.of(BigInt(body.id)) }),
  });
