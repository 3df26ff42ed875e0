import { HEAP_FLAGS } from '../../engine/diagnostic-command.ts';
import { measured } from '../../engine/measured.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutMember } from '../../engine/subjects.ts';
import { envi } from '../../facts/commands.ts';
import { heapsOf } from '../../facts/heaps.ts';
import { mntr } from '../../facts/mntr.ts';
import { localize } from './localize.ts';

export const smallHeap = defineRule({
  id: 'small-heap',
  area: 'data',
  level: 'advice',
  title: localize((t) => t.smallHeap.title),
  when: 'the estimated percentage of a member’s Java heap that the tree needs exceeds the limit',
  limit: 50,
  command: HEAP_FLAGS,
  procedure: 'restart',
  needs: { envi, mntr },
  check({ envi, mntr }, { limit }) {
    const { heaps, gaps, isUnused } = heapsOf(envi, mntr);
    const findings: FindingDraft[] = [];
    let most = 0;
    for (const { member, heap, znodes, data, treeBytes } of heaps) {
      const percent = Math.round((100 * treeBytes) / heap);
      most = Math.max(most, percent);
      if (percent <= limit) continue;
      const texts = localize((t) => t.smallHeap.found({ name: member.name, percent, znodes, data, heap }));
      findings.push({
        ...aboutMember(member),
        value: percent,
        texts,
      });
    }
    return { findings, gaps, isUnused, ...measured(most, limit, '%') };
  },
});
