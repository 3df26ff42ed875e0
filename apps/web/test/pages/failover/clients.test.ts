import { laterOutageMs, otherOutages } from '@vivarium/base';
import type { ClientRecoveryView, FailoverSummary, MemberOutage } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { totalCounts } from '../../../src/pages/failover/client-total.ts';
import { en, type FailoverTranslate } from '../../../src/pages/failover/en.ts';
import { explain } from '../../../src/pages/failover/explanation.ts';
import { fittingText, spreadLabels } from '../../../src/pages/failover/fit-labels.ts';
import { formatTime } from '../../../src/shared/i18n/format.ts';
import { english } from '../../english.ts';
import { summary, whole } from './failovers.ts';

const t: FailoverTranslate = (key, values = {}) => {
  const message = en[key];
  return typeof message === 'string' ? message : message(values);
};
const sentenceOf = (facts: Partial<FailoverSummary>, context = {}): string[] =>
  explain(
    { ...whole, summary: { ...summary, ...facts } },
    { t: english, tFailover: t, isStuck: false, ...context },
  ).map(({ text }) => text);

const RECOVERY: ClientRecoveryView = {
  sinceMs: summary.startedAtMs,
  members: ['zk3'],
  verdict: 'missing',
  before: 30,
  after: 20,
  fluctuation: 1,
  hasSilentMember: false,
  backMs: null,
  asOfMs: summary.startedAtMs + 45_600,
  isFinal: false,
};

const TIME = formatTime(RECOVERY.asOfMs);

it.each<[string, Partial<ClientRecoveryView>]>([
  ['Client connections: 30 before, 20 now.', {}],
  [`Client connections: 30 before the outage, 25 after (at ${TIME}).`, { after: 25, isFinal: true }],
  ['Client connections: 30 before, 20 (on zk1, zk2) now.', { afterOn: ['zk1', 'zk2'] }],
  ['Client connections: 30 (on zk1) before, 20 now.', { beforeOn: ['zk1'] }],
  ['Client connections: 30 before.', { after: null }],
])('ends the story of a failover with "%s"', (sentence, facts) => {
  expect(sentenceOf({ clientRecovery: { ...RECOVERY, ...facts } }).at(-1)).toBe(sentence);
});

it.each([
  ['The members had 30 client connections before the outage and up to 31 after.', false],
  ['The members that reported a count had 30 client connections before the outage and up to 31 after.', true],
])('ends a record of an earlier release with "%s"', (sentence, isPartial) => {
  const highestClientTotal = { before: 30, after: 31, afterTMs: 2_100, untilTMs: 2_100, isPartial };
  expect(sentenceOf({ highestClientTotal }).at(-1)).toBe(sentence);
});

it.each([29, 30, 31])('does not present %i connections after 30 as a result', (after) => {
  expect(sentenceOf({ clientRecovery: { ...RECOVERY, after } }).join()).not.toContain('connections');
});

it('does not call a count current if its record is no longer updated', () => {
  expect(sentenceOf({ clientRecovery: RECOVERY }, { isFrozen: true }).at(-1)).toContain(
    `20 after (at ${TIME})`,
  );
});

it('does not end with the recorded winner after an election that was missed', () => {
  expect(sentenceOf({}, { isOutdated: true }).at(-1)).toBe(
    'A later election occurred, but Vivarium did not observe it.',
  );
});

it('lists the outages that a record does not name as its cause', () => {
  const { startedAtMs } = summary;
  const record: FailoverSummary = {
    ...summary,
    endedAtMs: startedAtMs + 1_000,
    fromLeader: 3,
    members: [1, 2, 3].map((id) => ({ id, name: `zk${id}` })),
    cause: { kind: 'leaderLost', member: 3, text: '', absent: [{ member: 1, state: 'down', tMs: -60_000 }] },
  };
  const outage = (
    name: string,
    tMs: number,
    forMs: number,
    electionId: number | null = null,
  ): MemberOutage => ({
    id: `${name} ${tMs}`,
    revision: 1,
    startBoundsMs: { min: startedAtMs + tMs, max: startedAtMs + tMs },
    endBoundsMs: null,
    electionId,
    name,
    sinceMs: startedAtMs + tMs,
    untilMs: startedAtMs + tMs + forMs,
    awayMs: forMs,
  });
  const others = [
    outage('zk3', -90_000, 9_000),
    outage('zk1', -60_000, 70_000),
    outage('zk3', 20_000, 9_000),
  ];
  const members = others.toSpliced(2, 0, outage('zk3', -200, 9_000, record.id));
  const listed = otherOutages({ members, missedElections: [] }, { failovers: [record] });
  expect(listed.members).toEqual(others);
  expect(laterOutageMs(record, listed)).toBe(startedAtMs + 20_000);
  expect(laterOutageMs(record, { ...listed, members: others.slice(0, 2) })).toBeNull();
});

it('adds up the clients of members that join at different times, and not while one is unknown', () => {
  const first = [
    { tMs: 0, state: 5 },
    { tMs: 40_000, state: null },
    { tMs: 60_000, state: 7 },
  ];
  expect(totalCounts([first, [{ tMs: 20_000, state: 2 }]]).map(({ state }) => state)).toEqual([
    5,
    7,
    null,
    9,
  ]);
});

it('starts the total only once the members have their first counts', () => {
  const counts = [0, 400, 1_200].map((tMs) => [{ tMs, state: 10 }]);
  expect(totalCounts(counts)).toEqual([{ tMs: 1_200, state: 30 }]);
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
