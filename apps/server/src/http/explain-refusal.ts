import { type Fault, type Right, right } from '@vivarium/contract';
import type { FastifyRequest } from 'fastify';
import { isAllowed } from '../auth/access/access-rules.ts';
import { helpersFor, pathOf } from '../auth/access/explain.ts';
import type { PeopleStore } from '../auth/access/people.ts';
import { roleFor } from '../auth/access/roles.ts';
import { matchesSchema } from '../base/matches-schema.ts';
import type { TeamSettings } from '../base/team-settings.ts';

/** Adds the required role, and the people who have that role, to an error that is about a missing right. */
export function explainRefusal(
  { team, people }: { readonly team: TeamSettings | null; readonly people: PeopleStore | null },
  ensemble: string | null,
  request: FastifyRequest,
  fault: Fault,
): Fault {
  const isAboutRight = ['NO_RIGHT', 'LOCKED'].includes(fault.code) && matchesSchema(right, fault.about);
  if (!isAboutRight || team === null || people === null || request.principal?.person === undefined)
    return fault;
  const wanted = fault.about as Right;
  const needs = { role: roleFor(wanted), ensemble, path: pathIn(request), helpers: [] as string[] };
  if (ensemble === null) return { ...fault, needs };
  const { person } = request.principal;
  // Someone who has the role was refused for the path. If that is unknown, only a person without limits can surely help.
  const hasRole = fault.code === 'NO_RIGHT' && isAllowed(team.current(), person, wanted, ensemble, undefined);
  const isPathKnown = needs.path !== null && !isAllowed(team.current(), person, wanted, ensemble, needs.path);
  const path = hasRole && !isPathKnown ? '/' : (needs.path ?? undefined);
  const question = { right: wanted, ensemble, path };
  const context = { people: people.all, isHere: people.isHere.bind(people), showsSeen: false };
  const helpers = helpersFor(team.current(), { ...question, path: pathOf(question) }, context);
  return { ...fault, needs: { ...needs, helpers: helpers.map(({ name }) => name) } };
}

/** Returns the path that a request is about. */
function pathIn({ query, body }: FastifyRequest): string | null {
  for (const source of [body, query]) {
    const { path } = (source ?? {}) as { readonly path?: unknown };
    if (typeof path === 'string') return path;
  }
  return null;
}
