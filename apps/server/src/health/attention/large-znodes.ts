import type { SubtreeCounts } from '@vivarium/observe';
import { DEFAULT_MAX_BUFFER_BYTES } from '../../source/ensemble/quorum-observer.ts';
import type { Check } from './check.ts';

const SHOWN_MAX = 5;

/**
 * Finds znodes whose data or list of children is close to ZooKeeper's size limit.
 * @param limitBytes `jute.maxbuffer` of embedded members; null for external members, which do not report it
 */
export function largeZnodeCheck(
  counted: () => Pick<SubtreeCounts, 'ready' | 'large'> | null,
  limitBytes: number | null,
): Check {
  return {
    everyMs: 5_000,
    // Run only while a page shows the result, because the first run scans the whole tree.
    needsPage: () => true,
    async run() {
      const counts = counted();
      await counts?.ready();
      const large = counts?.large() ?? [];
      // If a znode's data exceeds the default `jute.maxbuffer`, the limit must have been raised, to an unknown value.
      const accepted = Math.max(0, ...large.filter(({ what }) => what === 'data').map(({ bytes }) => bytes));
      const isHigher = limitBytes === null && accepted > DEFAULT_MAX_BUFFER_BYTES;
      return large
        .filter(({ bytes }) => !isHigher || bytes > accepted)
        .slice(0, SHOWN_MAX)
        .map(({ path, what, bytes }) => ({
          code: 'largeZnode',
          path,
          what,
          bytes,
          limitBytes: limitBytes ?? Math.max(DEFAULT_MAX_BUFFER_BYTES, accepted),
          ...(limitBytes === null ? { isLimitAssumed: true } : {}),
        }));
    },
  };
}
