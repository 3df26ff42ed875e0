import {
  type DeclaredBackups,
  type DeclaredEnsemble,
  type DeclaredTeam,
  hasWildcards,
} from '@vivarium/config';
import { movedPath } from '@vivarium/jute';
import { isLimited, isOn } from '../auth/access/access-rules.ts';
import { roleGrants } from '../auth/access/roles.ts';
import { seenFrom } from '../base/chroot.ts';
import { isCoveredBy } from '../base/mask-pattern.ts';
import { NO_TWINS } from '../base/team-settings.ts';
import type { ResolvedEnsemble } from '../source/connection/resolve-ensemble.ts';
import { protectedPaths } from '../writes/guard/always-protected.ts';
import { modeInFile } from '../writes/guard/decide-mode.ts';

/** Returns the guards that the configuration puts on an ensemble, as lines for a terminal. */
export function guardLines(team: DeclaredTeam, ensemble: ResolvedEnsemble): string[] {
  const { name, chroot, writes, maskSecrets = true, tls, backups, twins } = ensemble;
  const { mode, least } = modeInFile(ensemble);
  const withChroot = (path: string): string => movedPath(path, '/', chroot ?? '/');
  const approver = writes.approver === 'person' ? 'a second person' : 'a second person or a token';
  const masks = allMasksOf(ensemble, twins);
  const visible = describeVisibleValues(masks);
  const rows = {
    'Safe mode': least === null ? `${mode}, unless changed in the dashboard` : `${mode} (${least.setting})`,
    Chroot: chroot ?? 'none',
    Protected: listed(protectedPaths('/', writes.protect, twins.protect.map(withChroot))),
    Masked: [listed(masks), maskSecrets ? 'application secrets' : ''].filter(Boolean).join(', ') || 'nothing',
    ...(visible !== null && { Visible: visible }),
    Reason: writes.isReasonRequired ? 'required' : 'optional',
    Approval: writes.approval === 'none' ? 'none' : `by ${approver}, for subtrees`,
    Writers: writersOf(team, ensemble).join('; ') || 'nobody',
    TLS: tls === null ? 'off' : tls.checkName ? 'on' : 'on, without checking the certificate name',
    Backups: encryptionOf(backups),
  };
  return [
    `Safeguards for ${name}:`,
    ...Object.entries(rows).map(([head, text]) => `  ${head.padEnd(10)} ${text}`),
  ];
}

export function allMasksOf({ mask, chroot = '/' }: DeclaredEnsemble, twins = NO_TWINS): string[] {
  return [...mask, ...twins.mask.map((path) => movedPath(path, '/', chroot))];
}

/** Names the subtrees of which the masks with a `*` hide only a part; null if there are none. */
export function describeVisibleValues(masks: readonly string[]): string | null {
  const tops = masks
    .filter(hasWildcards)
    .map((each) => each.slice(0, each.indexOf('/*')) || '/')
    .filter((top) => !masks.some((each) => isCoveredBy(top, each)));
  if (tops.length === 0) return null;
  return `all other values in ${listed(tops)}, because * matches only one name. To hide every value there, add ${listed(tops)} to mask.`;
}

/** Quotes unusual paths, so that one with a comma does not look like two. */
function listed(paths: readonly string[]): string {
  return [...new Set(paths)]
    .map((path) => (/^[\p{L}\d/._-]+$/u.test(path) ? path : JSON.stringify(path)))
    .join(', ');
}

function writersOf(team: DeclaredTeam, { name, chroot = '/' }: DeclaredEnsemble): string[] {
  const { local, oidc, proxy } = team.signIn;
  const writers = team.access
    .filter((line) => roleGrants(line.role, 'edit') && isOn(line, team, name))
    .map((line) => {
      const paths = line.below.filter((top) => seenFrom(chroot, top).length > 0);
      const where = paths.length === 0 ? 'nowhere' : `below ${listed(paths)}`;
      return `${line.to.join(', ')} ${isLimited(line) ? where : 'everywhere'}`;
    });
  return local || oidc || proxy ? writers : ['anyone who opens the printed link', ...writers];
}

function encryptionOf(backups: DeclaredBackups | undefined): string {
  if (backups?.isKeyMissing) return 'stopped because the key is empty';
  return backups?.encryptTo?.length ? 'encrypted' : 'not encrypted';
}
