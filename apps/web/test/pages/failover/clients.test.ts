import type { ClientRecoveryView, FailoverSummary } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { totalCounts } from '../../../src/pages/failover/client-total.ts';
import { en, type FailoverTranslate } from '../../../src/pages/failover/en.ts';
import { explain } from '../../../src/pages/failover/explanation.ts';
import { fittingText, spreadLabels } from '../../../src/pages/failover/fit-labels.ts';
import { outageAfter } from '../../../src/pages/failover/later-outage.ts';
import { clientNotice, isAllClear } from '../../../src/shared/failover/client-verdict.ts';
import { formatTime } from '../../../src/shared/i18n/format.ts';
import { english } from '../../english.ts';
import { summary, whole } from './failovers.ts';

const t: FailoverTranslate = (key, values = {}) => {
  const message = en[key];
  return typeof message === 'string' ? message : message(values);
};
const sentenceOf = (facts: Partial<FailoverSummary>): string[] =>
  explain({ ...whole, summary: { ...summary, ...facts } }, { t: english, tFailover: t, isStuck: false }).map(
    ({ text }) => text,
  );

const RECOVERY: ClientRecoveryView = {
  sinceMs: summary.startedAtMs,
  members: ['zk3'],
  verdict: 'missing',
  before: 30,
  after: 20,
  fluctuation: 1,
  transient: 0,
  unconfirmed: 0,
  hasSilentMember: false,
  backMs: null,
  asOfMs: summary.startedAtMs + 45_600,
  isFinal: false,
};

it.each<[string, Partial<ClientRecoveryView>]>([
  ['10 of 30 clients are missing.', {}],
  ['10 of 30 clients are missing, not counting 12 that just connected.', { unconfirmed: 12 }],
  ['10 of 30 clients are missing from the members that are responding.', { hasSilentMember: true }],
  ['1 of 30 clients had not returned after 45 s.', { after: 29, isFinal: true }],
  [
    '10 of 30 clients had not moved to a responding member after 45 s.',
    { hasSilentMember: true, isFinal: true },
  ],
  ['Waiting for the client count to stabilize: 30 connections before, 20 now.', { verdict: 'counting' }],
  ['About as many clients as before: 30 connections before, 31 after.', { verdict: 'back', after: 31 }],
  [
    'More clients than before, so new clients may be masking missing ones: 30 connections before, 40 after.',
    { verdict: 'more', after: 40 },
  ],
  [
    'Vivarium cannot determine whether all clients have reconnected, but counted 30 connections before, 20 after.',
    { verdict: 'unknown' },
  ],
  [
    '7 connections that were opened shortly before the outage did not return and may have belonged to a short-lived job or to new clients. The number of other clients is about the same as before: 30 connections before, 31 after.',
    { verdict: 'back', after: 31, transient: 7 },
  ],
  [
    '2 connections that were opened shortly before the outage did not return and may have belonged to a short-lived job or to new clients.',
    { verdict: 'back', before: 0, after: 0, transient: 2 },
  ],
  [
    'About as many clients as before: 30 connections before, 29 after. The count recovered late, so new clients may be masking missing ones.',
    { verdict: 'back', after: 29, backMs: RECOVERY.sinceMs + 80_000 },
  ],
  ['No clients were connected.', { verdict: 'back', before: 0, after: 0 }],
])('ends the story of a failover with "%s"', (sentence, facts) => {
  expect(sentenceOf({ clientRecovery: { ...RECOVERY, ...facts } }).at(-1)).toBe(sentence);
});

it.each([
  ['The members had 30 client connections before the outage and up to 31 after.', false],
  ['The members that reported a count had 30 client connections before the outage and up to 31 after.', true],
])('ends a record of an earlier release with "%s"', (sentence, isPartial) => {
  const clients = { before: 30, after: 31, afterTMs: 2_100, untilTMs: 2_100, isPartial };
  expect(sentenceOf({ clients }).at(-1)).toBe(sentence);
});

it.each(['back', 'more', 'missing', 'unknown'] as const)(
  'says until when the verdict "%s" is known if its observation was interrupted',
  (verdict) => {
    const clientRecovery = { ...RECOVERY, verdict, isFinal: true, isInterrupted: true };
    expect(sentenceOf({ clientRecovery }).at(-1)).toContain(
      `(as of ${formatTime(RECOVERY.asOfMs)}; Vivarium stopped before the observation ended)`,
    );
  },
);

it('adds a notice to the headings unless the return of the clients is beyond doubt', () => {
  for (const transient of [0, 1, 8])
    for (const backAfterMs of [5_000, 80_000]) {
      const backMs = RECOVERY.sinceMs + backAfterMs;
      const recovery: ClientRecoveryView = { ...RECOVERY, verdict: 'back', after: 30, transient, backMs };
      expect(clientNotice(recovery, english)?.areMissing).toBe(isAllClear(recovery) ? undefined : false);
    }
  expect(clientNotice({ ...RECOVERY, verdict: 'back', transient: 8 }, english)?.text).toBe(
    '8 recent connections did not return: either a job ended or clients are stranded.',
  );
  expect(clientNotice(RECOVERY, english)).toEqual({
    text: '10 of 30 clients are missing.',
    areMissing: true,
  });
});

it('tells an outage that began after a failover from the one that the failover belongs to', () => {
  const { sinceMs } = RECOVERY;
  const ends = [sinceMs - 1, sinceMs + 1, null];
  expect(ends.map((endedAtMs) => outageAfter({ endedAtMs }, [RECOVERY]))).toEqual([
    RECOVERY,
    undefined,
    undefined,
  ]);
});

it('adds up the clients of members that join at different times, and not while one is unknown', () => {
  const first = [
    { tMs: 0, state: 5 },
    { tMs: 20, state: null },
    { tMs: 30, state: 7 },
  ];
  expect(totalCounts([first, [{ tMs: 10, state: 2 }]]).map(({ state }) => state)).toEqual([5, 7, null, 9]);
});

it('tells an election that was not observed by two times, and without a length', () => {
  expect(sentenceOf({ isUnobserved: true, gapMs: null, gapBoundsMs: { min: 0, max: 42_000 } })).toEqual([
    expect.stringMatching(/between \S+:10 and \S+:11\.$/),
  ]);
});

it('shows a length whole or not at all', () => {
  const measure = (text: string): number => 6 * text.length;
  const label = (fromPx: number, toPx: number) => ({ fromPx, toPx, texts: ['back after 11 s', '11 s'] });
  expect([100, 50, 20].map((px) => fittingText(label(0, px), measure))).toEqual([
    'back after 11 s',
    '11 s',
    undefined,
  ]);
  const spread = spreadLabels([label(0, 4), label(180, 184), label(196, 200)], 200, measure);
  expect(spread.map(({ centrePx }) => centrePx)).toEqual([185, 15]);
});
