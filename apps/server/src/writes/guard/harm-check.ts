import { type ApplicationInstance, meaningsOf, type OwningApplication } from '@vivarium/applications';
import { changeEffects, type ProposedChange, type ZnodeMeanings } from '@vivarium/contract';
import { isWithin, movedPath } from '@vivarium/jute';
import type { Author } from '../../base/author.ts';
import { apiError } from '../../base/faults.ts';
import type { GuardedWrites } from './guarded-writes.ts';

/**
 * Requires `guard.harmful` for a change that would harm a known application.
 * @throws HARMS_APPLICATION; the errors of `GuardedWrites.permit` and of reading the tree
 */
export type HarmCheck = (paths: readonly string[], change: ProposedChange, author: Author) => Promise<void>;

export function harmCheck(
  writes: GuardedWrites,
  applications: { knownInstances(): Promise<readonly ApplicationInstance[]> },
  enclosing: { readonly chroot: string; owner(): Promise<OwningApplication | null> },
): HarmCheck {
  return async (paths, change, author) => {
    if (author.guard?.harmful === true || paths.length === 0) return;
    const [instances, owner] = await Promise.all([applications.knownInstances(), enclosing.owner()]);
    const harmedBy = async (path: string): Promise<string | undefined> => {
      const inside = harmedRoot(await meaningsOf(path, instances, { within: async () => null }), change);
      if (inside !== undefined || owner === null) return inside;
      const around = await meaningsOf(movedPath(path, '/', enclosing.chroot), [], {
        within: async () => owner,
      });
      return harmedRoot(around, change) === undefined ? undefined : path;
    };
    for (const path of paths) {
      const harmed = await harmedBy(path);
      if (harmed === undefined) continue;
      // Do not ask for a confirmation if the guard will reject the write anyway.
      writes.permit(path, author);
      throw apiError('HARMS_APPLICATION', { about: isWithin(harmed, path) ? harmed : path });
    }
  };
}

function harmedRoot(meanings: ZnodeMeanings, change: ProposedChange): string | undefined {
  return changeEffects(meanings, change).find(({ effect }) => effect.risk === 'harmful')?.meaning.root;
}
