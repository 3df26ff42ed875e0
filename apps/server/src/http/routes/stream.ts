import type { Secrets } from '../../auth/secrets.ts';
import type { Plant } from '../../features/outline/plant/plant.ts';
import type { RecipeRegistry } from '../../features/recipes/recipe-registry.ts';
import type { SessionAliases } from '../../storage/session-aliases.ts';
import type { Hub, PageState } from '../../stream/hub.ts';
import { PageSocket } from '../../stream/page-socket.ts';
import { SocketCount } from '../../stream/socket-count.ts';
import { hideIds } from '../../tree/hide-ids.ts';
import { type JobAccessDeps, maySeeJob } from '../../writes/jobs/job-access.ts';
import type { GuardViewDeps } from '../guard-for.ts';
import { noSession } from '../session/no-session.ts';
import { shownTo } from '../shown-to.ts';
import { implement, type Routes } from './implement.ts';

interface StreamRouteDeps extends GuardViewDeps, JobAccessDeps {
  readonly hub: Hub;
  readonly pageState: () => PageState;
  readonly secrets: Secrets;
  readonly aliases: SessionAliases;
  readonly plant: Plant;
  readonly recipes: RecipeRegistry;
  readonly onOverviewOpened: () => void;
}

export function streamRoutes(deps: StreamRouteDeps): Routes {
  const sockets = new SocketCount();
  const hide = hideIds(deps.aliases);
  return implement('stream', {
    'GET /api/stream': (socket, { sessionSecret: secret, principal }) => {
      if (!sockets.take(secret)) return socket.close(1013, 'too many pages');
      socket.once('close', () => sockets.give(secret));
      new PageSocket({
        socket,
        hub: deps.hub,
        state: deps.pageState,
        admit: (ticket) => deps.secrets.useTicket(ticket, secret),
        noSession: noSession(deps),
        isWelcome: () => deps.secrets.session(secret) !== null,
        person: principal.person?.name,
        hide: () => (deps.may(principal, 'operate') ? null : hide),
        shown: shownTo(deps, principal),
        seesJob: (job) => maySeeJob(deps, principal, job),
        may: (right) => deps.may(principal, right),
        onPlant: () => deps.plant.refresh(),
        onOutline: () => deps.onOverviewOpened(),
        onRecipes: () => deps.recipes.refresh(),
      });
    },
  });
}
