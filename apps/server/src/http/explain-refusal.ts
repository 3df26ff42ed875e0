import type { Fault } from '@vivarium/contract';
import type { FastifyRequest } from 'fastify';
import { isAllowed } from '../auth/access/access-rules.ts';
import { helpersFor, pathOf } from '../auth/access/explain.ts';
import type { PeopleStore } from '../auth/access/people.ts';
import { roleFor } from '../auth/access/roles.ts';
import type { TeamSettings } from '../base/team-settings.ts';

const BACKUP_NEXT = 'Ask your Vivarium administrator for an access rule with “backups: true”.';

/** Adds the required role, and the people who have that role, to an error that is about a missing right. */
export function explainRefusal(
  { team, people }: { readonly team: TeamSettings | null; readonly people: PeopleStore | null },
  ensemble: string | null,
  request: FastifyRequest,
  fault: Fault,
): Fault {
  const wanted = fault.details?.right;
  if (wanted === undefined || team === null || people === null || request.principal?.person === undefined)
    return fault;
  const { person } = request.principal;
  const paths = pathsIn(request);
  const refused = paths.find((path) => !isAllowed(team.current(), person, wanted, ensemble, path));
  const needs = { role: roleFor(wanted), ensemble, path: refused ?? paths[0] ?? null, helpers: [] };
  if (ensemble === null) return { ...fault, needs };
  // If the refused path is unknown, or the request has a source too, only a person without limits can surely help.
  const isAboutPath = wanted === 'edit' || isAllowed(team.current(), person, wanted, ensemble, undefined);
  const only = paths.length === 1 ? refused : undefined;
  const question = { right: wanted, ensemble, path: only ?? (isAboutPath ? '/' : undefined) };
  const context = { people: people.all, isHere: people.isHere.bind(people), showsSeen: false };
  const helpers = helpersFor(team.current(), { ...question, path: pathOf(question) }, context);
  const next = wanted === 'backup' ? BACKUP_NEXT : fault.next;
  return { ...fault, next, needs: { ...needs, helpers: helpers.map(({ name }) => name) } };
}

/** Returns the paths that a request is about, beginning with the destination of a copy or a move. */
function pathsIn({ query, body }: FastifyRequest): string[] {
  return [body, query].flatMap((source) => {
    const { path, target } = (source ?? {}) as { readonly path?: unknown; readonly target?: unknown };
    return [target, path].filter((each) => typeof each === 'string');
  });
}
