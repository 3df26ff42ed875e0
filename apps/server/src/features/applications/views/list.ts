import {
  APPLICATIONS,
  type Application,
  isUnitProblem,
  localize,
  type Process,
  productOf,
} from '@vivarium/applications';
import type { LocalText, RecognisedApplication, RecognisedApplications } from '@vivarium/contract';
import type { ApplicationState } from '../tracker/state.ts';
import { problemsOf } from './problems.ts';
import { summaryOf, unreadOf } from './summary.ts';

/** Most clients of an application that are sent to a page. */
export const CLIENTS_MAX = 200;

/** The product's name of each kind. */
export const KIND_NAMES: Readonly<Record<string, LocalText>> = Object.fromEntries(
  APPLICATIONS.map((each) => [each.kind, productOf(each)]),
);

const rolesOf = ({ texts }: Application): [string, LocalText][] =>
  Object.keys(texts.en.roles).map((role) => [
    role,
    localize((_, language) => texts[language].roles[role]?.label ?? role),
  ]);

/** Of applications that share a role, the first one names it. */
const ROLES = Object.fromEntries(APPLICATIONS.toReversed().flatMap(rolesOf));

/** Returns the sessions of an application, each with its process. It stops adding processes at `limit` sessions. */
export function clientsOf(
  { model }: ApplicationState,
  limit = Number.POSITIVE_INFINITY,
): { session: bigint; process: Process }[] {
  const clients = new Map<bigint, Process>();
  for (const process of model.processes ?? []) {
    if (clients.size >= limit) break;
    for (const session of process.sessions) if (!clients.has(session)) clients.set(session, process);
  }
  return [...clients].map(([session, process]) => ({ session, process }));
}

interface ListFacts {
  readonly atMs: number;
  readonly isPartial: boolean;
  readonly aliasOf: (session: bigint) => string;
}

export function listOf(
  states: readonly ApplicationState[],
  { aliasOf, ...facts }: ListFacts,
): RecognisedApplications {
  const applications = states.map((state): RecognisedApplication => {
    const { id, application, root, certainty, model } = state;
    return {
      id,
      name: productOf(application),
      root,
      summary: summaryOf(state),
      worst: problemsOf(state)[0]?.level ?? null,
      condition: conditionOf(state),
      certainty,
      facts: model.facts,
      clients: clientsOf(state, CLIENTS_MAX).map(({ session, process }) => {
        const { role, path, clientName: name = process.name } = process;
        return { session: aliasOf(session), role, name, path, impact: impactOf(state, process) };
      }),
    };
  });
  const present = Object.fromEntries(states.flatMap(({ application }) => rolesOf(application)));
  return { ...facts, applications, roles: { ...present, ...ROLES }, kinds: KIND_NAMES };
}

function conditionOf(state: ApplicationState): NonNullable<RecognisedApplication['condition']> {
  if (state.isForgotten) return 'retired';
  const hasLostProcess = state.model.processes?.some((process) => process.state === 'gone');
  if (hasLostProcess || state.statuses.some(isUnitProblem)) return 'degraded';
  return unreadOf(state) === null ? 'complete' : 'partlyRead';
}

function impactOf({ application, model }: ApplicationState, { role, name }: Process): LocalText {
  const led = (model.leaders ?? []).filter(({ holder }) => holder.is === 'held' && holder.by === name);
  return localize((t, language) => {
    const { roles, leaders } = application.texts[language];
    const own = roles[role]?.impact;
    return t.sentences([
      ...(own === undefined ? [] : [own]),
      ...led.map((each) => t.leads(leaders?.[each.role] ?? each.role)),
    ]);
  });
}
