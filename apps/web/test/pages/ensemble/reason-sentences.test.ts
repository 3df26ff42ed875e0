import { englishReason } from '@vivarium/timeline';
import { describe, expect, it } from 'vitest';
import { en } from '../../../src/pages/ensemble/en.ts';
import { quorumSentence, reasonSentences } from '../../../src/pages/ensemble/reason-sentences.ts';
import type { Explain } from '../../../src/shared/i18n/language.ts';
import { translate } from '../../../src/shared/i18n/message.ts';
import { DOWN, ensemble, lost, member } from './members.ts';

const say = translate(en);

const explain: Explain = englishReason;

describe('explanation of the ensemble’s state', () => {
  it('is empty if everything is well', () => {
    expect(reasonSentences(ensemble(), say, explain)).toEqual([]);
  });

  it('names members that are still syncing, and leaves silence to the table and lag to the findings', () => {
    const members = [
      member(1, { lagTxns: 19 }),
      member(2, { mode: 'leader' }),
      member(3, { thread: 'killed' }),
      member(4, { phase: 'synchronization' }),
      member(5, { ...DOWN, thread: null }),
    ];
    expect(reasonSentences(ensemble({ members }), say, explain)).toEqual([
      'zk-4 is still syncing and does not count toward the quorum yet.',
    ]);
  });

  it('reports a minority, and each cut link once', () => {
    const given = lost();
    expect(quorumSentence(given, say)).toBe(
      'Only 1 voter is reachable; 2 are required to elect a leader or commit a write.',
    );
    const standing = { ...given.standing, cuts: [{ a: 1, b: 2 }] };
    expect(reasonSentences({ ...given, standing }, say, explain)).toEqual([
      '1 link is cut: zk-1 – zk-2. These members cannot reach each other.',
    ]);
    const members = given.members.map((each) => (each.id === 1 ? { ...each, isolated: true } : each));
    expect(reasonSentences({ ...given, members, standing }, say, explain)).toContain(
      'zk-1 is isolated: all its links to other members are cut.',
    );
  });

  it('reports configuration problems', () => {
    const given = ensemble();
    const standing = {
      ...given.standing,
      reasons: [
        { kind: 'evenVoters' as const, voters: 4, seenBy: [1, 2] },
        { kind: 'sidTwice' as const, sid: 3, address: null, seenBy: [1] },
        { kind: 'listsDiffer' as const, by: 2, sid: 3, theirs: null, ours: 'h:1:2', seenBy: [1, 3] },
        {
          kind: 'memberRefused' as const,
          at: '10.0.0.7',
          cause: 'its certificate has expired',
          reason: { code: 'certificateExpired' as const },
          seenBy: [1, 3],
        },
      ],
    };
    expect(reasonSentences({ ...given, standing }, say, explain)).toEqual([
      '4 voters are no safer than 3: either way, the ensemble can lose only 1 voter.',
      'Two servers are using ID 3. Check the myid files.',
      'The configurations disagree about server 3: no server line on zk-2, but h:1:2 on zk-1, zk-3.',
      'No connection between zk-1, zk-3 and the member at 10.0.0.7: its certificate has expired.',
    ]);
  });
});
