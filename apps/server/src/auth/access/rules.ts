import type { DeclaredEnsemble } from '@vivarium/config';
import type { SafeMode } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import type { TeamSettings } from '../../base/team-settings.ts';

/** Tag of an ensemble whose writes are locked until somebody unlocks them. */
export const GUARDED_TAG = 'PROD';

/** Restrictions that the configuration file puts on writing to an ensemble and on reading its values. */
export interface EnsembleRules {
  readonly tag: string | null;
  /**
   * The least strict write protection (`open`, `review` or `locked`) that users may select; null if they may select
   * any.
   */
  readonly least: SafeMode | null;
  /** Whether each person must unlock writes separately and state a reason. */
  readonly isPersonal: boolean;
  /** Whether each write needs a reason and a ticket. */
  readonly isReasonRequired: boolean;
  /** Whether writes to whole subtrees need approval by a second person. */
  readonly needsApproval: boolean;
  /** Whether an API token is refused as the second person. */
  readonly isApproverPerson: boolean;
  /** Whether the value of the znode at `path` is hidden from users. */
  readonly hides: (path: string) => boolean;
  /** Whether the subtree at `path` can contain a znode whose value is hidden from users. */
  readonly hidesBelow: (path: string) => boolean;
}

/** Returns `GUARDED_TAG` for that tag in any letter case, and other tags unchanged. */
function usualTag(tag: string | null): string | null {
  return tag?.trim().toUpperCase() === GUARDED_TAG ? GUARDED_TAG : tag;
}

/** Returns the rules for single-user mode (`vivarium up`), where the user may do everything. */
export function rulesOfOne(written: string | null): EnsembleRules {
  const tag = usualTag(written);
  return {
    tag,
    least: null,
    isPersonal: tag === GUARDED_TAG,
    isReasonRequired: false,
    needsApproval: false,
    isApproverPerson: false,
    hides: () => false,
    hidesBelow: () => false,
  };
}

/** Returns the rules that the configuration file sets for an ensemble. */
export function rulesOf(declared: DeclaredEnsemble): EnsembleRules {
  const { writes, mask } = declared;
  const tag = usualTag(declared.tag);
  const hides = (path: string): boolean =>
    mask.some((top) => isWithin(path, top) || isWithin(wholePath(declared, path), top));
  return {
    tag,
    least: writes.mode ?? (tag === GUARDED_TAG ? 'locked' : null),
    isPersonal: true,
    isReasonRequired: writes.isReasonRequired,
    needsApproval: writes.approval === 'subtree',
    isApproverPerson: writes.approver === 'person',
    hides,
    hidesBelow: (path) =>
      hides(path) || mask.some((top) => isWithin(top, path) || isWithin(top, wholePath(declared, path))),
  };
}

/** Returns an ensemble's rules from the current configuration file; single-user rules if it is not declared there. */
export function rulesNow(team: TeamSettings | null, name: string, tag: string | null): EnsembleRules {
  const declared = team?.current().ensembles.find((each) => each.name === name);
  return declared === undefined ? rulesOfOne(tag) : rulesOf(declared);
}

/** Prepends the ensemble's chroot to a path, because paths in the configuration file include it. */
export function wholePath({ connect }: DeclaredEnsemble, path: string): string {
  const slash = connect.indexOf('/');
  const chroot = slash === -1 ? '' : connect.slice(slash).trim().replace(/\/+$/, '');
  return path === '/' && chroot !== '' ? chroot : chroot + path;
}
