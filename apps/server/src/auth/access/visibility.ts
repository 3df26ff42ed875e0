import type { AclView, JobView } from '@vivarium/contract';
import type { Author } from '../../base/author.ts';
import { noRight } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import { type HashDeps, maySeeHashes, withShownAcl } from './acl-hashes.ts';
import { type Mask, type MoveFilter, wasMasked } from './past-rules.ts';
import type { EnsembleRules } from './rules.ts';

export interface VisibilityDeps extends HashDeps {
  readonly rules: () => EnsembleRules;
}

export type Visibility = ReturnType<typeof visibilityOf>;

/**
 * Says what one person may see of an ensemble. Each answer follows the configuration of that moment.
 * @param since makes `hides` and the checks apply to earlier values, which these moves can have taken below a mask
 */
export function visibilityOf(
  deps: VisibilityDeps,
  who: Principal & Pick<Author, 'onMaskedUse'>,
  since?: MoveFilter,
) {
  const mayReveal = (): boolean => deps.may(who, 'reveal');
  const covers = (mask: Mask, path: string): boolean =>
    since === undefined ? deps.rules()[mask](path) : wasMasked(deps.rules(), mask, path, since);
  return {
    /** Whether a mask is declared for a path, whoever asks. */
    hasMask: (path: string): boolean => deps.rules().hasMask(path),
    /** Whether an earlier value of a path is masked, there or where a move has taken it, whoever asks. */
    hadMask: (path: string): boolean => wasMasked(deps.rules(), 'hasMask', path, since),
    /** Whether a value is hidden from this person. If it is masked and not hidden, their job notes that it uses one. */
    hides(path: string): boolean {
      if (!covers('hasMask', path)) return false;
      if (mayReveal()) who.onMaskedUse?.();
      return !mayReveal();
    },
    mayHideAny: (): boolean => covers('masksBelow', '/') && !mayReveal(),
    /** Returns whether a requested value is masked. If so, call `recordReveal` before sending it. @throws NO_RIGHT */
    permitReveal(path: string): boolean {
      const isMasked = covers('hasMask', path);
      requireReveal(!isMasked || mayReveal());
      return isMasked;
    },
    /** For another user's job. The secrets of applications can be in any subtree, so they count only if it met one. */
    maySeeFindings: ({ usesMasked = true }: Pick<JobView, 'usesMasked'>, path: string): boolean =>
      !covers(usesMasked ? 'masksBelow' : 'masksNamesBelow', path) || mayReveal(),
    showsHashes: (path: string): boolean => maySeeHashes(deps.may, who, path),
    shownAcl: (path: string, acl: readonly AclView[]) => withShownAcl(deps, who, { path, acl }).acl,
  };
}

/** @throws NO_RIGHT unless `isAllowed`, naming the right `reveal` */
export function requireReveal(isAllowed: boolean): void {
  if (!isAllowed) throw noRight('reveal');
}
