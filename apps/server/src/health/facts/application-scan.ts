import type { RecognisedApplication } from '@vivarium/contract';
import { LimitedSample } from '../../tree/tree-sample.ts';
import type { Collector } from '../engine/collector.ts';
import { sayCommon } from '../engine/say.ts';
import { applications } from './applications.ts';

/** Reads in one round: from the replica, and from the ensemble. */
const FREE_READS = 50_000;
export const ASKED_READS = 200;
const HURRIED_MS = 2_000;

/** Reads the znodes of one kind of application in turn. One pass may take several rounds. */
interface Scan<T> {
  readonly isBetweenPasses: boolean;
  /** @param recheckedMax how many known problems to read again before the pass continues */
  run(roots: readonly string[], tree: LimitedSample, recheckedMax: number, nowMs: number): Promise<T[]>;
}

interface ScanOptions<T> {
  readonly name: string;
  readonly isOf: (facts: RecognisedApplication['facts']) => boolean;
  readonly everyMs: number;
  /** Does not apply to the replica, whose reads are free. */
  readonly recheckedMax: number;
  readonly create: () => Scan<T>;
}

/** Returns a collector that continues a scan in each round. Its fact is null if the application is not in use. */
export function applicationScan<T>(options: ScanOptions<T>): Collector<readonly T[] | null> {
  const { name, isOf, everyMs, recheckedMax, create } = options;
  return {
    name,
    cost: 'reads',
    open({ source: { tree, transactions } }, follow) {
      const recognised = follow(applications);
      let scan = create();
      let hasPassed = false;
      return {
        everyMs: { rest: everyMs, watched: everyMs, hurried: HURRIED_MS },
        forgetValues() {
          scan = create();
        },
        async read({ nowMs }) {
          const { value: all, gaps = [] } = recognised();
          if (all === undefined) return { gaps };
          const roots = all.flatMap(({ root, facts }) => (isOf(facts) ? root : []));
          if (roots.length === 0) return { value: null };
          const isFree = transactions.replica() !== null;
          const reads = isFree ? FREE_READS : ASKED_READS;
          const sample = new LimitedSample(tree, reads);
          const value = await scan.run(
            roots,
            sample,
            isFree ? Number.POSITIVE_INFINITY : recheckedMax,
            nowMs,
          );
          hasPassed ||= scan.isBetweenPasses;
          const reason = sayCommon((t) => t.scanning(roots.join(', ')));
          return {
            value,
            gaps: hasPassed ? [] : [{ reason, setting: '--tap' }],
            coverage: sayCommon((t) => t.scanned(reads, !sample.isSpent)),
          };
        },
      };
    },
  };
}
