import { readdirSync, readlinkSync } from 'node:fs';
import { nullIf } from '@vivarium/platform';

/** Returns the paths of the files that this process has open and that begin with `prefix`. Needs Linux. */
export function openFilesBelow(prefix: string): string[] {
  return readdirSync('/proc/self/fd').flatMap((descriptor) => {
    try {
      const path = readlinkSync(`/proc/self/fd/${descriptor}`);
      return path.startsWith(prefix) ? [path] : [];
    } catch (error) {
      // The descriptor of the listing itself is closed by now.
      return nullIf('ENOENT')(error) ?? [];
    }
  });
}
