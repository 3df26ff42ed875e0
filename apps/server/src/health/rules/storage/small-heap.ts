import { count, plain } from '@vivarium/base';
import type { Gap } from '../../engine/collector.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutMember } from '../../engine/subjects.ts';
import { envi } from '../../facts/commands.ts';
import { metric, mntr } from '../../facts/mntr.ts';
import { heapBytes, isOurs } from '../../facts/releases.ts';
import { notReported } from '../../facts/status.ts';
import { largerHeap } from '../../fixes/limits.ts';
import { wanting } from '../../fixes/steps.ts';
import { say } from './say.ts';

/** Estimated heap for a znode without its path and data: its objects, and its entries in two hash tables. */
const NODE_BYTES = 300;

export const smallHeap = defineRule({
  id: 'small-heap',
  level: 'advice',
  title: say((t) => t.smallHeap.title),
  when: 'the tree needs a higher percentage of a member’s Java heap than the limit, by estimate',
  limit: 50,
  needs: { envi, mntr },
  check({ envi, mntr }, { limit }) {
    const java = envi.filter(({ value }) => !isOurs(value.get('zookeeper.version')));
    if (java.length === 0) return { isUnused: true };
    const found: FindingDraft[] = [];
    const gaps: Gap[] = [];
    let most = 0;
    for (const { member, value } of java) {
      const metrics = mntr.find((each) => each.member.id === member.id)?.value;
      const heap = heapBytes(value);
      if (heap === null) gaps.push(...notReported('os.memory.max', [member]));
      if (heap === null || metrics === undefined) continue;
      const znodes = metric(metrics, 'znode_count') ?? 0;
      const data = metric(metrics, 'approximate_data_size') ?? 0;
      const needed = data + NODE_BYTES * znodes;
      const percent = Math.round((100 * needed) / heap);
      most = Math.max(most, percent);
      if (percent <= limit) continue;
      const words = say((t) => t.smallHeap.found({ name: member.name, percent, znodes, data, heap }));
      found.push({
        ...aboutMember(member),
        value: percent,
        ...wanting(words, largerHeap(member, Math.max(3 * needed, 1.5 * heap))),
      });
    }
    return { found, gaps, summary: plain(`${count(most)} %`) };
  },
});
