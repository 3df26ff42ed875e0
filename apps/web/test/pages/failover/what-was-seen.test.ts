import type { FailoverSummary, MemberView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { recordedParts } from '../../../src/pages/failover/recorded-parts.ts';
import { causeSentence } from '../../../src/shared/failover/cause-sentence.ts';
import { outageText } from '../../../src/shared/failover/outage-text.ts';
import { formatTook } from '../../../src/shared/i18n/format.ts';
import { english } from '../../english.ts';
import { member } from '../ensemble/members.ts';
import { summary } from './failovers.ts';

const QUORUM_LOST: FailoverSummary['cause'] = { kind: 'quorumLost', member: null, members: [1, 2], text: '' };

it.each<[string, Partial<FailoverSummary>]>([
  ['zk-1 stopped answering, and was elected again', { toLeader: 1 }],
  ['zk-1 stopped answering, but nobody was elected', { toLeader: 1, toEpoch: null }],
  ['zk-1 and zk-2 stopped, and the quorum was lost', { cause: QUORUM_LOST, toLeader: null }],
  [
    'zk-1 and zk-2 stopped, and the quorum was lost until zk-3 became leader',
    { cause: QUORUM_LOST, toLeader: 3 },
  ],
  ['zk-1 lost its followers, zk-2 became leader', { cause: { kind: 'leaderDeposed', member: 1, text: '' } }],
  ['zk-2 was elected while the ensemble was not observed', { isUnobserved: true }],
])('describes a record as "%s"', (sentence, facts) => {
  const cause = { kind: 'leaderLost', member: 1, text: '' } as const;
  expect(causeSentence({ ...summary, cause, ...facts }, (id) => `zk-${id}`, english)).toBe(sentence);
});

it.each([
  ['412 ms', 412, 380, 444],
  ['about 6,000 ms', 6_000, 5_600, 6_400],
  [`200 ms to ${formatTook(3_600_000, english)}`, 1_800_000, 200, 3_600_000],
  ['9.6 s to 14.7 s', 12_000, 9_664, 14_610],
  ['at most 40.0 s', null, 0, 40_000],
])('states an outage only as exactly as it is known: %s', (text, gapMs, min, max) => {
  expect(outageText({ ...summary, gapMs, gapBoundsMs: { min, max } }, english)).toBe(text);
});

it('promises only what the connection can record of an election', () => {
  const parts = (facts: Partial<MemberView>, state: 'on' | 'failed' = 'failed') =>
    recordedParts([member(1), member(2), member(3, facts)], [{ name: 'election-probe', state }]);
  expect(parts({})).toEqual(['leader', 'outage']);
  expect(parts({ figures: {} }, 'on')).toEqual(['leader', 'outage', 'figures', 'votes']);
  expect(parts({ figures: {}, version: '3.5.10' })).toEqual(['leader', 'outage']);
  expect(parts({ state: 'unknown' })).toEqual(['epoch']);
});
