import type { DeclaredTeam, TeamSource } from '@vivarium/config';
import type { AccessStep, Right } from '@vivarium/contract';
import { explainDecision, rowsOf } from '../auth/access/explain.ts';
import { type KnownPerson, readPeople } from '../auth/access/people.ts';
import type { Person } from '../base/principal.ts';
import { readTeamFile } from './team-file.ts';

export interface AccessQuestion {
  /** The configuration file, or the variables that stand for it. */
  readonly file: TeamSource;
  /** The person's id, such as `local:ada` or `user:ada@example.com`. The prefix up to the colon may be omitted. */
  readonly user: string;
  /** Groups to assume in addition to those that the user had at their last sign-in. */
  readonly groups: readonly string[];
  readonly right?: Right;
  /** Name of the ensemble to check access for. Defaults to the first one in the configuration. */
  readonly ensemble?: string;
  readonly path?: string;
}

/**
 * Explains in English whether a user has a right, based on the configuration file and the user's known groups. If the
 * question names no right, lists everything that the user may do.
 *
 * @throws ConfigError for a mistake in the file
 */
export async function explainAccess(
  question: AccessQuestion,
): Promise<{ readonly lines: string[]; readonly isAllowed: boolean }> {
  const team = await readTeamFile(question.file);
  const people = await readPeople(team.server.dataDir);
  const person = personOf(team, people, question);
  const { right, path } = question;
  const ensemble = question.ensemble ?? team.ensembles[0]?.name ?? '';
  const names = team.ensembles.map(({ name }) => name);
  if (!names.includes(ensemble))
    return {
      lines: [`Unknown ensemble ${ensemble}. Available ensembles: ${names.join(', ')}`],
      isAllowed: false,
    };
  const groups = person.groups.length === 0 ? 'no known groups' : `groups ${person.groups.join(', ')}`;
  const who = `${person.id}, ${groups}`;
  if (right === undefined) return { lines: [who, ...rightsOf(team, person)], isAllowed: true };
  const context = { people, isHere: () => false, showsSeen: false };
  const decision = explainDecision(team, person, { right, ensemble, path }, context);
  const where = path === undefined ? ensemble : `${ensemble} at ${path}`;
  const verdict = decision.isAllowed ? 'yes' : 'no';
  const helpers = decision.helpers.map(({ id, role }) => `${id} (${role})`).join(', ');
  return {
    lines: [
      who,
      `${right} in ${where}: ${verdict}`,
      ...decision.steps.map((step) => `  ${step.isMet ? 'yes' : 'no '}  ${textOf(step, ensemble, right)}`),
      ...(decision.isAllowed ? [] : [`Who can: ${helpers === '' ? 'nobody' : helpers}`]),
    ],
    isAllowed: decision.isAllowed,
  };
}

function personOf(
  { access }: DeclaredTeam,
  people: readonly KnownPerson[],
  { user, groups }: AccessQuestion,
): Person {
  const isMeant = (id: string): boolean =>
    [id, id.slice(id.indexOf(':') + 1)].some((each) => each.toLowerCase() === user.toLowerCase());
  const found = people.find(({ id }) => isMeant(id));
  const named = access.flatMap(({ to }) => to).find((id) => !id.startsWith('group:') && isMeant(id));
  const id = found?.id ?? named ?? (user.includes(':') ? user : `user:${user}`);
  return { id, name: found?.name ?? user, groups: [...new Set([...(found?.groups ?? []), ...groups])] };
}

function rightsOf(team: DeclaredTeam, person: Person): string[] {
  return rowsOf(team, person).map(({ ensembles, role, rights, below, through }) => {
    const names = ensembles.map(({ name }) => name).join(', ');
    if (role === null) return `${names}: nothing`;
    const limit = below.length === 0 ? '' : `; writes below ${below.join(', ')}`;
    return `${names}: ${role} through ${through.join(', ')} (${rights.join(', ')}${limit})`;
  });
}

function textOf(step: AccessStep, ensemble: string, right: string): string {
  switch (step.kind) {
    case 'name':
      return step.name === null ? 'no rule matches this user or their groups' : `matched as ${step.name}`;
    case 'line':
      return step.line === null
        ? `no rule grants a role in ${ensemble}`
        : `${step.role} in ${ensemble} by line ${step.line}`;
    case 'role':
      return `requires the ${step.role} role${right === 'backup' ? ' and backups: true in the same rule' : ''}`;
    case 'path':
      return step.below.length === 0
        ? 'below lists no paths'
        : `writes are limited to ${step.below.join(', ')}`;
  }
}
