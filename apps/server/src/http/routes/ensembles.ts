import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import {
  addEnsembleBody,
  addEnsembleResult,
  ensembleHours,
  ensembleList,
  removeEnsembleBody,
} from '@vivarium/contract';
import type { FastifyRequest } from 'fastify';
import Type from 'typebox';
import { refuse } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import { PATIENT_TIMEOUT_MS } from '../../base/timeouts.ts';
import type { HomeDeps } from '../../main/deps.ts';
import type { AddedEnsembles } from '../../main/ensembles/added-ensembles.ts';
import { authorOf } from './author-of.ts';

const MINUTE_MS = 60_000;

/** Returns the ensembles that a person may see. */
const visibleTo = (deps: HomeDeps, principal: Principal) =>
  deps.ensembles().filter((each) => each.deps.may(principal, 'view'));

/** Returns the name of the only ensemble that a person may see; null if there are more, or none. */
export function onlyEnsemble(deps: HomeDeps, principal: Principal): string | null {
  const [first, second] = visibleTo(deps, principal);
  return first === undefined || second !== undefined ? null : first.name;
}

/**
 * Routes below /api/server/ensembles. `/` lists the ensembles, and `/hours` returns each ensemble's chart data for the
 * last hour. If the dashboard was started with `vivarium up`, `/add` and `/remove` change the list.
 */
export const ensemblesRoutes =
  (deps: HomeDeps): FastifyPluginAsyncTypebox =>
  async (app) => {
    const config = { right: 'view' } as const;
    app.get('/', { config, schema: { response: { 200: ensembleList } } }, async ({ principal }) => ({
      nowMs: deps.wallMs(),
      ensembles: visibleTo(deps, principal).map((each) => {
        const { summary, hub, may } = each.deps;
        const card = summary.card();
        // Only operators see who else has the dashboard open, and only for an unhealthy ensemble.
        const isShown = card.state !== 'well' && may(principal, 'operate');
        return {
          ...card,
          openBy: isShown ? hub.people.filter((name) => name !== principal.person?.name) : [],
          isAdded: deps.added()?.has(summary.name) === true,
        };
      }),
      canAdd: deps.added() !== null && deps.may(principal, 'connections'),
      configFault: deps.may(principal, 'admin') ? (deps.team?.fault ?? null) : null,
    }));
    app.get('/hours', { config, schema: { response: { 200: ensembleHours } } }, async ({ principal }) => {
      const hours = await Promise.all(
        visibleTo(deps, principal).map(
          async ({ name, deps: { summary } }) => [name, await summary.hour()] as const,
        ),
      );
      const toMs = MINUTE_MS * Math.floor(deps.wallMs() / MINUTE_MS);
      return { toMs, hours: Object.fromEntries(hours) };
    });
    const changes = { right: 'connections' } as const;
    app.post(
      '/add',
      {
        config: changes,
        handlerTimeout: PATIENT_TIMEOUT_MS,
        schema: { body: addEnsembleBody, response: { 200: addEnsembleResult } },
      },
      async (request) => {
        const added = addedIn(deps);
        return recorded(deps, request, 'ensemble add', request.body.title, () => added.add(request.body));
      },
    );
    app.post(
      '/remove',
      { config: changes, schema: { body: removeEnsembleBody, response: { 200: Type.Object({}) } } },
      async (request) => {
        const { name } = request.body;
        const added = addedIn(deps);
        await recorded(deps, request, 'ensemble remove', name, () => added.remove(name));
        return {};
      },
    );
  };

/**
 * Returns the ensembles that users added in the dashboard.
 * @throws NOT_FOUND if the list of ensembles comes from a configuration file
 */
function addedIn(deps: HomeDeps): AddedEnsembles {
  const added = deps.added();
  if (added === null) throw refuse('NOT_FOUND');
  return added;
}

/** Runs `act` and audits it: writes a record before it starts, and the outcome afterwards. */
async function recorded<T>(
  { audit }: HomeDeps,
  request: FastifyRequest,
  op: string,
  about: string,
  act: () => Promise<T>,
): Promise<T> {
  const { who, from } = authorOf(request);
  const record = await audit.beginControl({ who, from, connection: '', op, about, members: [], forMs: null });
  try {
    const result = await act();
    await audit.end([[record, 'ok']]).catch(() => undefined);
    return result;
  } catch (error) {
    await audit.end([[record, 'failed']]).catch(() => undefined);
    throw error;
  }
}
