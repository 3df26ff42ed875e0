import type { NoticeFacts, NoticeView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { en } from '../../../src/pages/overview/events/en.ts';
import { foldNotices } from '../../../src/pages/overview/events/fold-notices.ts';
import { noticeSentence } from '../../../src/pages/overview/events/notice-sentence.ts';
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
