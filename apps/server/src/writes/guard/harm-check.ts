import { type ApplicationInstance, meaningsOf, type OwningApplication } from '@vivarium/applications';
import { changeEffects, type ProposedChange, type ZnodeImpact, type ZnodeMeanings } from '@vivarium/contract';
import { isWithin, movedPath } from '@vivarium/jute';
import type { Author } from '../../base/author.ts';
import { confirmationsOf } from './confirmations.ts';

/**
 * Finds the first of `paths` whose change would harm a known application, unless the author has accepted any harm.
 * See `ChangeFacts.harmed`.
 */
export type HarmCheck = (
  paths: readonly string[],
  change: ProposedChange,
  author: Author,
) => Promise<{ readonly path: string; readonly harmed: string } | undefined>;

export function harmCheck(
  applications: { knownInstances(): Promise<readonly ApplicationInstance[]> },
  enclosing: { readonly chroot: string; owner(): Promise<OwningApplication | null> },
): HarmCheck {
  return async (paths, change, author) => {
    if (author.guard?.harmful === true || paths.length === 0) return undefined;
    const [instances, owner] = await Promise.all([applications.knownInstances(), enclosing.owner()]);
    for (const path of paths) {
      const harmed = harmedBy(path, change, await meaningsOf(path, instances, { within: async () => null }));
      if (harmed !== undefined) return { path, harmed };
      if (owner === null) continue;
      const whole = movedPath(path, '/', enclosing.chroot);
      if (harmedBy(whole, change, await meaningsOf(whole, [], { within: async () => owner })))
        return { path, harmed: path };
    }
    return undefined;
  };
}

/** Adds the confirmations that its changes need to the meanings of a znode. */
export function impactOf(path: string, meanings: ZnodeMeanings): ZnodeImpact {
  const of = (change: ProposedChange) => confirmationsOf({ harmed: harmedBy(path, change, meanings) });
  const confirmations = { delete: of('delete'), save: of('save'), acl: of('acl'), aclBelow: of('aclBelow') };
  return { ...meanings, confirmations };
}

function harmedBy(path: string, change: ProposedChange, meanings: ZnodeMeanings): string | undefined {
  const root = changeEffects(meanings, change).find(({ effect }) => effect.risk === 'harmful')?.meaning.root;
  return root === undefined || isWithin(root, path) ? root : path;
}
