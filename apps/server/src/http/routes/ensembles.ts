import type {
  AddEnsembleBody,
  AddEnsembleResult,
  ControlOp,
  EditEnsembleBody,
  EnsembleCard,
  KubeChoices,
  KubeChoicesBody,
  KubeLogin,
  ReadConnectionBody,
  ReadConnectionResult,
  SavedConnection,
  SwitchEnsembleBody,
} from '@vivarium/contract';
import { MINUTE_MS } from '@vivarium/timeline';
import type { FastifyRequest } from 'fastify';
import { apiError } from '../../base/faults.ts';
import type { EnsembleAuthorizer, Principal } from '../../base/principal.ts';
import type { TeamSettings } from '../../base/team-settings.ts';
import { findServed, type ServedConnection } from '../../connections/find-served.ts';
import { KIND_NAMES } from '../../features/applications/views/list.ts';
import { type NotRunningEnsemble, notRunningCard } from '../../health/ensemble-card.ts';
import type { EnsembleSummary } from '../../health/ensemble-summary.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import type { StreamHub } from '../../stream/hub.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, type Routes } from './implement.ts';

interface ListedEnsemble extends ServedConnection {
  readonly summary: EnsembleSummary;
  readonly hub: StreamHub;
  readonly may: EnsembleAuthorizer;
}

interface AddedEnsembles {
  readonly names: readonly string[];
  readonly kubeLogins: { readonly pending: KubeLogin | null; cancel(): void };
  list(): Promise<SavedConnection[]>;
  describe(body: ReadConnectionBody): Promise<ReadConnectionResult>;
  kubeChoices(body: KubeChoicesBody): Promise<KubeChoices>;
  add(body: AddEnsembleBody): Promise<AddEnsembleResult>;
  edit(body: EditEnsembleBody): Promise<AddEnsembleResult>;
  switch(body: SwitchEnsembleBody): Promise<void>;
  remove(name: string): Promise<void>;
}

interface EnsemblesRouteDeps {
  /** Returns the names of the ensembles that a person may see, whether they run or not. */
  readonly visibleNames: (principal: Principal) => readonly string[];
  /** Returns the served ensembles, in the order in which they were started. */
  readonly ensembles: () => readonly { readonly name: string; readonly deps: ListedEnsemble }[];
  readonly notRunning: () => readonly NotRunningEnsemble[];
  /** The ensembles that were added on the page; null if all come from a configuration file. */
  readonly added: () => AddedEnsembles | null;
  readonly team: TeamSettings | null;
  readonly may: EnsembleAuthorizer;
  readonly audit: AuditLog;
  readonly wallMs: () => number;
}

/** Returns the ensembles that a person may see. */
const visibleTo = (deps: EnsemblesRouteDeps, principal: Principal) =>
  deps.ensembles().filter((each) => each.deps.may(principal, 'view'));

/** Returns the name of the only ensemble that a person may see; null if there are more, or none. */
export function onlyEnsemble(deps: EnsemblesRouteDeps, principal: Principal): string | null {
  const [first, second] = visibleTo(deps, principal);
  if (first === undefined || second !== undefined) return null;
  // An ensemble that is disconnected, starts or has failed counts too.
  return deps.visibleNames(principal).some((name) => name !== first.name) ? null : first.name;
}

function cardsFor(deps: EnsemblesRouteDeps, principal: Principal): EnsembleCard[] {
  const running = visibleTo(deps, principal).map(({ deps: { summary, hub, may } }) => {
    const card = summary.card();
    // Only operators see who else has the dashboard open, and only for an unhealthy ensemble.
    const isShown = card.state !== 'well' && may(principal, 'operate');
    return {
      ...card,
      openBy: isShown ? hub.people.filter((name) => name !== principal.person?.name) : [],
      isAdded: deps.added()?.names.includes(summary.name) === true,
    };
  });
  const visible = new Set(deps.visibleNames(principal));
  const others = deps.notRunning().filter(({ name }) => visible.has(name));
  return [...running, ...others.map(notRunningCard)];
}

export const ensemblesRoutes = (deps: EnsemblesRouteDeps): Routes =>
  implementRoutes('ensembles', {
    'GET /api/server/ensembles': ({ principal }) => ({
      nowMs: deps.wallMs(),
      ensembles: cardsFor(deps, principal),
      kinds: KIND_NAMES,
      canAdd: deps.added() !== null && deps.may(principal, 'connections'),
      configFault: deps.may(principal, 'admin') ? (deps.team?.fault ?? null) : null,
      ...(deps.team?.warnings && deps.may(principal, 'admin')
        ? { configWarnings: [...deps.team.warnings] }
        : {}),
    }),
    'GET /api/server/ensembles/hours': async ({ principal }) => {
      const hours = await Promise.all(
        visibleTo(deps, principal).map(
          async ({ name, deps: { summary } }) => [name, await summary.hour()] as const,
        ),
      );
      const toMs = MINUTE_MS * Math.floor(deps.wallMs() / MINUTE_MS);
      return { toMs, hours: Object.fromEntries(hours) };
    },
    'POST /api/server/ensembles/find': ({ body }) => {
      // On a team server, this would let an admin test guesses of the ensembles' passwords.
      if (deps.team !== null) throw apiError('NOT_FOUND');
      return findServed(
        deps.ensembles().map((each) => each.deps),
        body,
      );
    },
    'POST /api/server/ensembles/read': ({ body }) => addedIn(deps).describe(body),
    'POST /api/server/ensembles/kube': ({ body }) => addedIn(deps).kubeChoices(body),
    'GET /api/server/ensembles/kube/login': () => ({ login: deps.added()?.kubeLogins.pending ?? null }),
    'POST /api/server/ensembles/kube/login/cancel': () => {
      addedIn(deps).kubeLogins.cancel();
      return {};
    },
    'POST /api/server/ensembles/add': (request) =>
      recorded(deps, request, 'ensemble add', request.body.title, (all) => all.add(request.body), isSaved),
    'GET /api/server/ensembles/saved': async () => ({ connections: (await deps.added()?.list()) ?? [] }),
    'POST /api/server/ensembles/edit': (request) => {
      const about = `${request.body.name} (${request.body.title})`;
      return recorded(deps, request, 'ensemble edit', about, (added) => added.edit(request.body), isSaved);
    },
    'POST /api/server/ensembles/switch': async (request) => {
      const { name, part, isOn } = request.body;
      const about = `${name} (${part} ${isOn ? 'on' : 'off'})`;
      await recorded(deps, request, 'ensemble edit', about, (added) => added.switch(request.body));
      return {};
    },
    'POST /api/server/ensembles/remove': async (request) => {
      const { name } = request.body;
      await recorded(deps, request, 'ensemble remove', name, (added) => added.remove(name));
      return {};
    },
  });

/**
 * Returns the ensembles that users added in the dashboard.
 * @throws NOT_FOUND if the list of ensembles comes from a configuration file
 */
function addedIn(deps: EnsemblesRouteDeps): AddedEnsembles {
  const added = deps.added();
  if (added === null) throw apiError('NOT_FOUND');
  return added;
}

const isSaved = ({ name }: AddEnsembleResult): boolean => name !== null;

/** Runs `action` and audits it: writes a record before it starts, and the outcome afterwards. */
async function recorded<T>(
  deps: EnsemblesRouteDeps,
  request: FastifyRequest,
  op: ControlOp,
  about: string,
  action: (added: AddedEnsembles) => Promise<T>,
  isDone: (result: T) => boolean = () => true,
): Promise<T> {
  const { audit } = deps;
  const added = addedIn(deps);
  const { who, from } = authorOf(request);
  const record = await audit.beginControl({ who, from, connection: '', op, about, members: [], forMs: null });
  try {
    const result = await action(added);
    await audit.end([[record, isDone(result) ? 'ok' : 'failed']]);
    return result;
  } catch (error) {
    await audit.end([[record, 'failed']]);
    throw error;
  }
}
