import { DEFAULT_MAX_BUFFER_BYTES } from '../../../source/ensemble/quorum-observer.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutZnode } from '../../engine/subjects.ts';
import { largeZnodes } from '../../facts/recipes.ts';
import { shellLine } from '../shell-line.ts';
import { say } from './say.ts';

const SHOWN_MAX = 5;

export const largeZnode = defineRule({
  id: 'large-znode',
  level: 'soon',
  title: say((t) => t.largeZnode.title),
  when: 'a znode or the names of its children reach 75 % of `jute.maxbuffer`',
  needs: { largeZnodes },
  check({ largeZnodes }) {
    if (largeZnodes === null) return { isUnused: true };
    const { large, limitBytes: known } = largeZnodes;
    // If a znode's data exceeds the default `jute.maxbuffer`, the limit must have been raised, to an unknown value.
    const accepted = Math.max(0, ...large.filter(({ what }) => what === 'data').map(({ bytes }) => bytes));
    const isHigher = known === null && accepted > DEFAULT_MAX_BUFFER_BYTES;
    const limitBytes = known ?? Math.max(DEFAULT_MAX_BUFFER_BYTES, accepted);
    const assumed = known === null ? ({ isLimitAssumed: true } as const) : {};
    const found = large
      .filter(({ bytes }) => !isHigher || bytes > accepted)
      .slice(0, SHOWN_MAX)
      .map(({ path, what, bytes }): FindingDraft => {
        const size = { path, size: bytes, limit: limitBytes, isAssumed: known === null };
        return {
          ...aboutZnode(path),
          key: what,
          level: bytes > limitBytes ? 'now' : 'soon',
          value: bytes,
          words: say((t) => t.largeZnode[what](size)),
          ...shellLine('stat', path),
          item: () => ({ code: 'largeZnode', path, what, bytes, limitBytes, ...assumed }),
        };
      });
    return { found };
  },
});
