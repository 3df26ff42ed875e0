import type { NoticeFacts, NoticeView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { en } from '../../../src/pages/overview/events/en.ts';
import { foldNotices } from '../../../src/pages/overview/events/fold-notices.ts';
import { noneSentence, noticeSentence } from '../../../src/pages/overview/events/notice-sentence.ts';
import { en as actions } from '../../../src/shared/actions/en.ts';
import { translate } from '../../../src/shared/i18n/message.ts';
import { english } from '../../english.ts';

const notice = (atMs: number, facts: NoticeFacts): NoticeView => ({
  id: atMs,
  atMs,
  firstAtMs: atMs,
  count: 1,
  facts,
});
const configured = (atMs: number, path: string) => notice(atMs, { what: 'configured', path, version: 1 });

it('folds a burst of changed configurations into one line, around other events', () => {
  const lines = foldNotices([
    configured(99_000, '/app/config/a'),
    notice(98_000, { what: 'quorumLost' }),
    configured(97_000, '/app/config/b'),
    configured(94_000, '/app/configs/c'),
    configured(2_000, '/app/config/d'),
    configured(1_000, '/app/config/e'),
  ]);
  expect(lines.map((line) => [line.notice.atMs, line.burst])).toEqual([
    [99_000, { size: 3, path: '/app' }],
    [98_000, null],
    [2_000, null],
    [1_000, null],
  ]);
});

it.each([
  ['goAlone', '/$&', 'Job on /$& started without a second person'],
  ['approve', '/', 'Job on / approved'],
  ['unlock', '', 'Writes unlocked'],
  ['protect', '', 'List of protected paths cleared'],
  ['protect', '/a /b', 'Protected paths set to /a /b'],
  ['mode', 'review', 'Safe mode set to “Confirm first”'],
  ['later', 'zk-1', 'Action “later” run on zk-1'],
])('describes the action %s on "%s" in a sentence', (op, about, sentence) => {
  const facts = { what: 'controlled', op, about } as const;
  const [text] = noticeSentence(facts, translate(en), english, () => '', translate(actions));
  expect(text).toBe(`${sentence} via Vivarium`);
});

const sentenceOf = (facts: NoticeFacts) =>
  noticeSentence(facts, translate(en), english, () => '', translate(actions));

it('speaks of a week without events only after a week of watching', () => {
  const week = 7 * 86_400_000;
  expect(noneSentence(0, 60_000, translate(en))).toMatch(/since 19\d\d-.+, when Vivarium began watching/);
  expect(noneSentence(0, week, translate(en))).toBe('No important event was recorded in the last 7 days.');
});

it('names the host and the expiry of a member that left', () => {
  expect(
    sentenceOf({ what: 'left', path: '/workers', name: 'w1', how: 'expired', host: '10.0.0.7' }),
  ).toEqual(['w1 is no longer registered in ZooKeeper', '/workers · 10.0.0.7 · its session expired']);
});

it('describes an election whose leader is unknown', () => {
  expect(sentenceOf({ what: 'elected', name: '', epoch: 4, from: null, gapMs: null })).toEqual([
    'A leader that is not observed was elected',
    'epoch 4',
  ]);
});

const LONG = 'x'.repeat(200);

it.each<NoticeFacts>([
  { what: 'joined', path: '/a', name: LONG },
  { what: 'left', path: '/a', name: LONG },
  { what: 'roleTaken', path: '/a', name: LONG, how: null },
  { what: 'configured', path: `/${LONG}`, version: 1 },
])('shortens a long name in the event "$what"', (facts) => {
  expect(sentenceOf(facts)[0].length).toBeLessThan(80);
});
