import type { ServerMessage } from '@vivarium/contract';
import type { SignInSecrets } from '../../auth/secrets.ts';
import { faultOf } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import type { RecipeRegistry } from '../../features/recipes/recipe-registry.ts';
import type { SessionAliases } from '../../storage/session-aliases.ts';
import type { PageState, StreamHub } from '../../stream/hub.ts';
import { PageSocket, type PageSocketOptions } from '../../stream/page-socket.ts';
import { SocketCount } from '../../stream/socket-count.ts';
import { hideIds } from '../../tree/hide-ids.ts';
import { type JobAccessDeps, jobShownTo, maySeeJob } from '../../writes/jobs/job-access.ts';
import type { GuardViewDeps } from '../guard-for.ts';
import { noSession } from '../session/no-session.ts';
import { shownTo } from '../shown-to.ts';
import { implementRoutes, type Routes } from './implement.ts';

interface JobStreamDeps extends JobAccessDeps, Pick<GuardViewDeps, 'team'> {
  readonly hub: StreamHub;
  readonly secrets: SignInSecrets;
  readonly aliases: SessionAliases;
}

interface StreamRouteDeps extends GuardViewDeps, JobStreamDeps {
  readonly pageState: () => PageState;
  readonly recipes: RecipeRegistry;
  readonly onOverviewOpened: () => void;
}

type SourceOptions = Pick<PageSocketOptions, 'state' | 'shown' | 'onOutline' | 'onRecipes'>;

export const streamRoutes = (deps: StreamRouteDeps): Routes =>
  routesOf(deps, (principal) => ({
    state: deps.pageState,
    shown: shownTo(deps, principal),
    onOutline: () => deps.onOverviewOpened(),
    onRecipes: () => deps.recipes.refresh(),
  }));

/** The stream of a tree that never changes. It carries only the progress of jobs. */
export const jobStreamRoutes = (deps: JobStreamDeps): Routes =>
  routesOf(deps, () => ({ state: () => ({ jobs: deps.jobs.list() }), shown: (change) => change }));

function routesOf(deps: JobStreamDeps, ofSource: (principal: Principal) => SourceOptions): Routes {
  const sockets = new SocketCount();
  const hide = hideIds(deps.aliases);
  return implementRoutes('stream', {
    'GET /api/stream': (socket, { sessionSecret: secret, principal }) => {
      if (!sockets.take(secret)) {
        socket.send(JSON.stringify({ type: 'refused', fault: faultOf('TOO_MANY') } satisfies ServerMessage));
        return socket.close(1013, 'too many pages');
      }
      socket.once('close', () => sockets.give(secret));
      new PageSocket({
        socket,
        hub: deps.hub,
        ...ofSource(principal),
        admit: (ticket) => deps.secrets.useTicket(ticket, secret),
        noSession: noSession(deps),
        isWelcome: () => deps.secrets.session(secret) !== null,
        person: principal.person?.name,
        hide: () => (deps.may(principal, 'operate') ? null : hide),
        seesJob: (job) => maySeeJob(deps, principal, job),
        shownJob: (job) => jobShownTo(deps, principal, job),
        may: (right) => deps.may(principal, right),
      });
    },
  });
}
