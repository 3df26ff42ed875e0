import { changeEffects, type ProposedChange, type ZnodeMeanings } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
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
  applications: { knownMeanings(path: string): Promise<ZnodeMeanings> },
): HarmCheck {
  return async (paths, change, author) => {
    if (author.guard?.harmful === true) return;
    for (const path of paths) {
      const effects = changeEffects(await applications.knownMeanings(path), change);
      const harmed = effects.find(({ effect }) => effect.risk === 'harmful')?.meaning.root;
      if (harmed === undefined) continue;
      // Do not ask for a confirmation if the guard will reject the write anyway.
      writes.permit(path, author);
      throw apiError('HARMS_APPLICATION', { about: isWithin(harmed, path) ? harmed : path });
    }
  };
}
