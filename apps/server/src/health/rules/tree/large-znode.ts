import { bytes, plain } from '@vivarium/base';
import { LARGE_ZNODE_SHARE } from '@vivarium/contract';
import { memoized } from '../../../base/memoized.ts';
import { DEFAULT_MAX_BUFFER_BYTES } from '../../../source/ensemble/quorum/quorum-observer.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutZnode } from '../../engine/subjects.ts';
import { type LargeZnodes, largeZnodes } from '../../facts/recipes.ts';
import { type TreeWalk, treeWalk } from '../../facts/tree-walk.ts';
import { shellLine } from '../shell-line.ts';
import { localize } from './localize.ts';

/** Returns `jute.maxbuffer`. If it is not reported, it is the default, or at least the largest value that was accepted. */
export function limitOf({ large, limitBytes }: LargeZnodes): number {
  const accepted = large.filter(({ what }) => what === 'data').map(({ bytes }) => bytes);
  return limitBytes ?? Math.max(DEFAULT_MAX_BUFFER_BYTES, ...accepted);
}

const largestValueIn = memoized(({ nodes }: TreeWalk): number =>
  nodes.reduce((most, { stat }) => Math.max(most, stat.dataLength), 0),
);

export const largeZnode = defineRule({
  id: 'large-znode',
  area: 'data',
  level: 'soon',
  title: localize((t) => t.largeZnode.title),
  when: 'a znode’s value or the names of its children reach 75% of `jute.maxbuffer`',
  needs: { largeZnodes },
  uses: { treeWalk },
  check({ largeZnodes, treeWalk: walk }) {
    if (largeZnodes === null) return { isUnused: true };
    const { large, limitBytes: known } = largeZnodes;
    const limitBytes = limitOf(largeZnodes);
    const isHigher = known === null && limitBytes > DEFAULT_MAX_BUFFER_BYTES;
    const findings = large
      .filter(({ bytes }) => known === null || bytes >= LARGE_ZNODE_SHARE * known)
      .filter(({ bytes }) => !isHigher || bytes > limitBytes)
      .map(({ path, what, bytes }): FindingDraft => {
        const size = { path, size: bytes, limit: limitBytes, isAssumed: known === null };
        return {
          ...aboutZnode(path),
          key: what,
          level: bytes > limitBytes ? 'now' : 'soon',
          value: bytes,
          texts: localize((t) => t.largeZnode[what](size)),
          ...shellLine('stat', path),
        };
      });
    const reportedBytes = Math.round(isHigher ? limitBytes : LARGE_ZNODE_SHARE * limitBytes);
    // The walk is older than the sizes, so a value that it found above the limit has shrunk since.
    if (walk === undefined || largestValueIn(walk) >= reportedBytes + Number(isHigher)) return { findings };
    const isExact = walk.isWhole && walk.refused.length === 0;
    return {
      findings,
      summary: localize((t) => t.largeZnode.summary(largestValueIn(walk), isExact)),
      summaryLimit: plain(bytes(reportedBytes)),
    };
  },
});
