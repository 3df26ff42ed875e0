import { type ApplicationInstance, meaningsOf, type OwningApplication } from '@vivarium/applications';
import { changeEffects, type ProposedChange, type ZnodeImpact, type ZnodeMeanings } from '@vivarium/contract';
import { isWithin, movedPath } from '@vivarium/jute';
import type { Author } from '../../base/author.ts';
import { confirmationsOf } from './confirmations.ts';

/** The existing znodes that a change touches, by the kind of change. */
export type TouchedPaths = { readonly [Change in ProposedChange]?: readonly string[] };

/** Finds the first znode whose change would harm a known application, unless the author has accepted any harm. */
export type HarmCheck = (
  touched: TouchedPaths,
  author: Author,
) => Promise<{ path?: string; harmed?: string }>;

export function harmCheck(
  applications: { knownInstances(): Promise<readonly ApplicationInstance[]> },
  enclosing: { readonly chroot: string; owner(): Promise<OwningApplication | null> },
): HarmCheck {
  return async (touched, author) => {
    const changes = Object.entries(touched).flatMap(([change, paths]) =>
      paths.map((path) => [change as ProposedChange, path] as const),
    );
    if (author.guard?.harmful === true || changes.length === 0) return {};
    const [instances, owner] = await Promise.all([applications.knownInstances(), enclosing.owner()]);
    for (const [change, path] of changes) {
      const harmed = harmedBy(path, change, await meaningsOf(path, instances, { within: async () => null }));
      if (harmed !== undefined) return { path, harmed };
      if (owner === null) continue;
      const whole = movedPath(path, '/', enclosing.chroot);
      if (harmedBy(whole, change, await meaningsOf(whole, [], { within: async () => owner })))
        return { path, harmed: path };
    }
    return {};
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
