// Probable mistakes that only the whole file shows. They do not stop the start.
import type { DeclaredAccess } from './access.ts';
import { destinationAddress, destinationSecret } from './destination-address.ts';
import type { DeclaredEnsemble } from './ensemble.ts';
import type { DeclaredTeam } from './team.ts';
import type { YamlValue } from './yaml-value.ts';

export function warnAboutTeam(team: DeclaredTeam, at: YamlValue): void {
  const rules = at.key('access').items();
  for (const [index, rule] of team.access.entries()) {
    warnAboutTags(rule, team.ensembles, rules[index]!.key('on'));
    warnAboutChroots(rule, team.ensembles, rules[index]!.key('below'));
  }
  warnAboutLogin(team, at.key('access'));
  warnAboutAccounts(team, at.key('access'));
  warnAboutDestinations(team, at.key('alerts').key('to'));
  at.warnAboutBlanks();
}

const isOn = ({ on }: DeclaredAccess, { name, tag }: DeclaredEnsemble): boolean =>
  on.includes('*') || on.includes(name) || (tag !== null && on.includes(`tag:${tag}`));

/** Warns about ensembles that a rule omits only because of the letter case of their tag. */
function warnAboutTags(rule: DeclaredAccess, ensembles: readonly DeclaredEnsemble[], at: YamlValue): void {
  for (const { name, tag } of ensembles.filter((each) => each.tag !== null && !isOn(rule, each))) {
    const similar = rule.on.find((each) => each.toLowerCase() === `tag:${tag}`.toLowerCase());
    if (similar !== undefined)
      at.warn(`${similar} does not include ${name}, whose tag is ${tag}: tags are case-sensitive`);
  }
}

/** Warns about a path outside a chroot, unless it is for another ensemble and this one has a path of its own. */
function warnAboutChroots(rule: DeclaredAccess, ensembles: readonly DeclaredEnsemble[], at: YamlValue): void {
  const targets = ensembles
    .filter((each) => isOn(rule, each))
    .map(({ name, chroot = '' }) => ({ name, chroot }));
  const overlap = (path: string, chroot: string): boolean =>
    path === '/' || `${path}/`.startsWith(`${chroot}/`) || chroot.startsWith(`${path}/`);
  for (const [index, item] of at.items().entries()) {
    const path = rule.below[index]!;
    const isUsed = targets.some(({ chroot }) => overlap(path, chroot));
    for (const { name, chroot } of targets) {
      if (isUsed && rule.below.some((each) => overlap(each, chroot))) continue;
      item.warn(
        `${path} is outside the chroot of ${name}, so it allows no writes there: use ${chroot}${path}`,
      );
    }
  }
}

function warnAboutLogin({ signIn, access }: DeclaredTeam, at: YamlValue): void {
  if (signIn.local || signIn.oidc !== null || signIn.proxy !== null) return;
  // Tokens need no login.
  if (access.some(({ to }) => to.some((name) => !name.startsWith('token:'))))
    at.warn(
      'no sign-in method is configured, so anyone who opens the printed link has full access: add "login: { local: true }"',
    );
}

/** Warns about local accounts that do not exist. A data folder without accounts is new, or elsewhere. */
function warnAboutAccounts({ access, server }: DeclaredTeam, at: YamlValue): void {
  if (!access.some(({ to }) => to.some((name) => name.startsWith('local:')))) return;
  const accounts = (at.file.accountsIn?.(server.dataDir) ?? []).map((name) => `local:${name}`);
  if (accounts.length === 0) return;
  const isMissing = (name: string): boolean =>
    name.startsWith('local:') && !accounts.includes(name.toLowerCase());
  const admins = [...new Set(access.flatMap(({ role, to }) => (role === 'admin' ? to : [])))];
  const hasNoAdmin = admins.length > 0 && admins.every(isMissing);
  const firstAdmins = access.findIndex(({ role }) => role === 'admin');
  const fix = 'correct the name, or run "vivarium account add"';
  for (const [index, { role, to }] of access.entries()) {
    const place = at.items()[index]!.key('to');
    const missing = to.filter(isMissing);
    if (hasNoAdmin && index === firstAdmins)
      place.warn(`no admin has an account (${admins.join(', ')}), so nobody can sign in as admin: ${fix}`);
    else if (missing.length > 0 && !(hasNoAdmin && role === 'admin'))
      place.warn(`there is no account for ${missing.join(', ')}: ${fix}`);
  }
}

function warnAboutDestinations({ alerts }: DeclaredTeam, at: YamlValue): void {
  for (const [index, destination] of (alerts?.to ?? []).entries()) {
    const parts = [
      [destination.kind, 'address', destinationAddress],
      ['secret', 'secret', destinationSecret],
    ] as const;
    for (const [name, what, read] of parts) {
      try {
        read(destination);
      } catch (error) {
        const { message } = error as Error;
        const cause = message.slice(message.indexOf(': ') + ': '.length);
        const key = at.items()[index]!.key(name);
        key.warn(
          `${cause}, so no alerts will be sent there: specify a file or variable that contains the ${what}`,
        );
      }
    }
  }
}
