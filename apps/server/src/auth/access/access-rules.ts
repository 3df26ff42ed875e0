import type { DeclaredAccess, DeclaredTeam } from '@vivarium/config';
import type { Right } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import { seenFrom } from '../../base/chroot.ts';
import type { Authorizer, Person } from '../../base/principal.ts';
import { authorizerForSession } from '../../base/principal.ts';
import type { TeamSettings } from '../../base/team-settings.ts';
import type { PeopleStore } from './people.ts';
import { roleGrants } from './roles.ts';

/** Returns a test whether a name in an access rule's `to:` list is this person's id or group, in any letter case. */
export function matcherOf({ id, groups }: Pick<Person, 'id' | 'groups'>): (name: string) => boolean {
  const names = new Set([id, ...groups.map((group) => `group:${group}`)].map(lowerCase));
  return (name) => names.has(lowerCase(name));
}

/** Keeps signs such as Kelvin (U+212A), whose lower case is that of another letter: they must not match its groups. */
function lowerCase(name: string): string {
  return name.replace(/\p{Lu}/gu, (letter) =>
    letter.toLowerCase().toUpperCase() === letter ? letter.toLowerCase() : letter,
  );
}

/** Returns the access rules that name a person or one of their groups. */
export function getAccessRules({ access }: DeclaredTeam, person: Person): DeclaredAccess[] {
  const matches = matcherOf(person);
  return access.filter(({ to }) => to.some(matches));
}

/**
 * Whether an access rule applies to an ensemble. A null `ensemble` means the server itself, and only rules with `on: *`
 * apply to the server.
 */
export function isOn({ on }: DeclaredAccess, { ensembles }: DeclaredTeam, ensemble: string | null): boolean {
  if (on.includes('*')) return true;
  const declared = ensembles.find(({ name }) => name === ensemble);
  if (declared === undefined) return false;
  return on.includes(declared.name) || (declared.tag !== null && on.includes(`tag:${declared.tag}`));
}

/** Whether an access rule includes a right. Backups hold every secret, so no role includes theirs by itself. */
export function lineGrants(line: DeclaredAccess, right: Right): boolean {
  return roleGrants(line.role, right) && (right !== 'backup' || line.hasBackups === true);
}

/** Whether an access rule has `below`. */
export function isLimited({ below, writesNowhere }: DeclaredAccess): boolean {
  return below.length > 0 || writesNowhere === true;
}

/** Returns the paths to which these rules limit writes; empty if one rule allows writes everywhere, or none allows any. */
export function writeLimits(lines: readonly DeclaredAccess[]): string[] {
  const writing = lines.filter(({ role }) => roleGrants(role, 'edit'));
  return writing.every(isLimited) ? [...new Set(writing.flatMap(({ below }) => below))] : [];
}

/**
 * Whether the `below` of an access rule allows writes at and below `path`. Without a path, `edit` needs any path in the
 * ensemble, and other rights need none.
 */
export function coversPath(
  line: DeclaredAccess,
  { ensembles }: DeclaredTeam,
  right: Right,
  ensemble: string | null,
  path: string | undefined,
): boolean {
  if (!isLimited(line) || (path === undefined && right !== 'edit')) return true;
  const declared = ensembles.find(({ name }) => name === ensemble);
  if (declared === undefined) return path === undefined && line.below.length > 0;
  const tops = line.below.flatMap((top) => seenFrom(declared.chroot ?? '/', top));
  return tops.some((top) => path === undefined || isWithin(path, top));
}

/**
 * Returns a permission check that uses the current access rules of the configuration file. Any signed-in user may view
 * resources that belong to no ensemble. A user who signed in with a URL printed in the terminal has the rights of that
 * URL.
 */
export function authorizerForLines(team: TeamSettings, people?: PeopleStore): Authorizer {
  return (principal, right, ensemble, path) => {
    const { person } = principal;
    if (person === undefined) return authorizerForSession(principal, right, ensemble);
    if (principal.isWelcome?.() === false) return false;
    people?.note(person);
    if (ensemble === null && right === 'view') return true;
    return isAllowed(team.current(), person, right, ensemble, path);
  };
}

/** Whether a person has a right on an ensemble. For a write, the right must also cover `path` and its subtree. */
export function isAllowed(
  team: DeclaredTeam,
  person: Person,
  right: Right,
  ensemble: string | null,
  path: string | undefined,
): boolean {
  return getAccessRules(team, person).some(
    (line) =>
      lineGrants(line, right) && isOn(line, team, ensemble) && coversPath(line, team, right, ensemble, path),
  );
}
