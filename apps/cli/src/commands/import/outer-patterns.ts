import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LEFT_OUT_FILE } from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import {
  formatLeftOut,
  type LeftOutLists,
  parseLeftOut,
  patternMatcher,
  patternsBelow,
} from '@vivarium/server';
import { outerDirectories } from './git-checkout.ts';

/**
 * Returns the record of a directory, with the patterns that the directories above it have. An export stores its patterns
 * only at its top, and they also apply to the import of a subdirectory. Returns null if there is nothing to record.
 * @throws StartError
 */
export function recordWithOuterPatterns(dir: string): Buffer | null {
  const own = readRecord(dir);
  const patterns = new Set(own?.excludePatterns);
  // An export never reaches beyond its Git checkout.
  for (const { path, names } of outerDirectories(dir)) {
    const outer = readRecord(path)?.excludePatterns ?? [];
    if (patternMatcher(outer)(names))
      throw new StartError(
        `${dir} is excluded by ${join(path, LEFT_OUT_FILE)}. To deploy it, remove its pattern from that file`,
      );
    for (const each of patternsBelow(outer, names)) patterns.add(each);
  }
  return own === null && patterns.size === 0
    ? null
    : formatLeftOut({ ...own, excludePatterns: [...patterns] });
}

function readRecord(dir: string): LeftOutLists | null {
  const file = join(dir, LEFT_OUT_FILE);
  if (!existsSync(file)) return null;
  const record = parseLeftOut(readFileSync(file));
  if (record === null)
    throw new StartError(
      `${file} lists the znodes that an export left out, but it is corrupt or from a newer release. Restore the file, or upgrade Vivarium`,
    );
  return record;
}
