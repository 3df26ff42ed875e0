import { describe, expect, it } from 'vitest';
import { markSentence, namesOf } from '../../../src/shared/failover/mark-sentence.ts';
import { english } from '../../english.ts';
import { view } from '../../pages/failover/failovers.ts';

describe('description of a failover event', () => {
  it('names the comparison that decided between two votes', () => {
    const told = view.marks.map((mark) =>
      markSentence(mark, namesOf(view), english, ({ cause }) => cause ?? ''),
    );
    expect(told[3]).toBe(
      'zk-3 receives zk-2’s vote (zk-2, 0x6000019e0, e6). Result on zk-3: the received vote has a higher zxid than this member’s own vote (zk-3, 0x6000019df, e6), so the member changes its vote',
    );
    expect(told[4]).toContain('lower zxid than this member’s own vote (zk-2, 0x6000019e0, e6)');
  });
});
