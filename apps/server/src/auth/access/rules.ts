import { type DeclaredEnsemble, isProdTag } from '@vivarium/config';
import type { SafeMode } from '@vivarium/contract';
import { isCoveredBy, maskedBelow, overlapsMask } from '../../base/mask-pattern.ts';
import { NO_TWINS, type TeamSettings, type TwinGuards } from '../../base/team-settings.ts';
import type { FileGuards } from '../../source/connection/connected-ensemble.ts';
import type { LaterPaths, Mask, MoveFilter } from './past-rules.ts';

/** Restrictions that the configuration file puts on writing to an ensemble and on reading its values. */
export interface EnsembleRules {
  readonly tag: string | null;
  /** `writes.mode` of a team's file; null if it is not set. */
  readonly declaredMode: SafeMode | null;
  /** The masks among them are already part of the tests below. */
  readonly twins: TwinGuards;
  /** Whether each person must unlock writes separately and state a reason. */
  readonly isPersonal: boolean;
  /** Whether each write needs a reason and a ticket. */
  readonly isReasonRequired: boolean;
  /** Whether writes to whole subtrees need approval by a second person. */
  readonly needsApproval: boolean;
  /** Whether an API token is refused as the second person. */
  readonly isApproverPerson: boolean;
  /** Whether a mask is declared for the value at `path`. */
  readonly hasMask: (path: string) => boolean;
  /** Whether the subtree at `path` can contain a znode whose value is hidden from users. */
  readonly masksBelow: (path: string) => boolean;
  /** Like `masksBelow`, without the secrets of applications, from which no name is ever read. */
  readonly masksNamesBelow: (path: string) => boolean;
  /** The three tests above are for the current tree. `wasMasked` extends them to earlier values with this function. */
  readonly laterPaths: LaterPaths;
  /** Also follows the moves of the other entries for the same ensemble. */
  readonly isMovedByTwins?: (mask: Mask, path: string, since: MoveFilter) => boolean;
}

/** Says whether an application keeps keys or passwords at this path. */
type IsSecret = (path: string) => boolean;

/** Returns PROD for that tag in any letter case, and other tags unchanged. */
function usualTag(tag: string | null): string | null {
  return tag?.trim().toUpperCase() === 'PROD' ? 'PROD' : tag;
}

/** Returns the rules for single-user mode (`vivarium up`), where the user may do everything. */
export function rulesOfOne(written: string | null): EnsembleRules {
  const tag = usualTag(written);
  return {
    tag,
    declaredMode: null,
    twins: NO_TWINS,
    isPersonal: isProdTag(tag),
    isReasonRequired: false,
    needsApproval: false,
    isApproverPerson: false,
    hasMask: () => false,
    masksBelow: () => false,
    masksNamesBelow: () => false,
    laterPaths: () => [],
  };
}

export type MaskSettings = Pick<DeclaredEnsemble, 'mask' | 'maskSecrets' | 'chroot'>;
export type MaskRules = Pick<EnsembleRules, 'hasMask' | 'masksBelow' | 'masksNamesBelow'>;

export function maskRulesOf(declared: MaskSettings, isSecret: IsSecret, twins = NO_TWINS): MaskRules {
  const { mask, maskSecrets = true } = declared;
  const masks = [...mask.flatMap((each) => maskedBelow(declared.chroot ?? '/', each)), ...twins.mask];
  const isListed = (path: string): boolean => masks.some((each) => isCoveredBy(path, each));
  const masksNamesBelow = (path: string): boolean => masks.some((each) => overlapsMask(path, each));
  return {
    hasMask: (path) => isListed(path) || (maskSecrets && isSecret(wholePath(declared, path))),
    // An application can be at any path, so any subtree can hold a secret.
    masksBelow: (path) => maskSecrets || masksNamesBelow(path),
    masksNamesBelow,
  };
}

/** Returns the rules for single-user mode with the safeguards of an entry of `--connect-config`. */
export function rulesOfOneWith(guards: FileGuards, tag: string | null, isSecret: IsSecret): EnsembleRules {
  const { twins } = guards;
  const rules = rulesOfOne(tag);
  const isPersonal = rules.isPersonal || twins.lock !== null;
  return { ...rules, twins, isPersonal, ...maskRulesOf(guards, isSecret, twins) };
}

/** Returns the rules that the configuration file sets for an ensemble. */
export function rulesOf(
  declared: DeclaredEnsemble,
  isSecret: IsSecret = () => false,
  twins = NO_TWINS,
): EnsembleRules {
  const { writes } = declared;
  return {
    tag: usualTag(declared.tag),
    declaredMode: writes.mode,
    twins,
    isPersonal: true,
    isReasonRequired: writes.isReasonRequired,
    needsApproval: writes.approval === 'subtree',
    isApproverPerson: writes.approver === 'person',
    ...maskRulesOf(declared, isSecret, twins),
    laterPaths: () => [],
  };
}

/** Returns an ensemble's rules from the current configuration file; single-user rules if it is not declared there. */
export function rulesNow(
  team: TeamSettings | null,
  name: string,
  tag: string | null,
  isSecret?: IsSecret,
): EnsembleRules {
  const declared = team?.current().ensembles.find((each) => each.name === name);
  return declared === undefined ? rulesOfOne(tag) : rulesOf(declared, isSecret, team?.twinGuardsOf?.(name));
}

/** Prepends the ensemble's chroot to a path, because paths in the configuration file include it. */
function wholePath({ chroot = '' }: MaskSettings, path: string): string {
  return path === '/' && chroot !== '' ? chroot : chroot + path;
}
