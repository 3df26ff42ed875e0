import type { FailoverSummary, MemberView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { recordedParts } from '../../../src/pages/failover/recorded-parts.ts';
import { causeSentence } from '../../../src/shared/failover/failover-summary.tsx';
import { outageText } from '../../../src/shared/failover/outage-text.ts';
import { formatTook } from '../../../src/shared/i18n/format.ts';
import { english } from '../../english.ts';
import { member } from '../ensemble/members.ts';
import { summary } from './failovers.ts';

it.each<[string, Partial<FailoverSummary>]>([
  ['zk-1 stopped answering, and was elected again', { toLeader: 1 }],
  ['zk-1 stopped answering, but nobody was elected', { toLeader: 1, toEpoch: null }],
  ['zk-2 was elected while the ensemble was not observed', { isUnobserved: true }],
])('describes a record as "%s"', (sentence, facts) => {
  const cause = { kind: 'leaderLost', member: 1, text: '' } as const;
  expect(causeSentence({ ...summary, cause, ...facts }, (id) => `zk-${id}`, english)).toBe(sentence);
});

it.each([
  ['412 ms', 412, 380, 444],
  ['about 6,000 ms', 6_000, 1_000, 11_000],
  [`200 ms to ${formatTook(3_600_000, english)}`, 1_800_000, 200, 3_600_000],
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
