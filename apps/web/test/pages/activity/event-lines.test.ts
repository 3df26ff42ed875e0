import type { NoticeFacts } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { en as actions } from '../../../src/shared/actions/en.ts';
import { en } from '../../../src/shared/activity/en.ts';
import { type EntryTexts, entryLine, type SingleEntry } from '../../../src/shared/activity/entry-line.ts';
import { zh } from '../../../src/shared/activity/zh.ts';
import { en as demo } from '../../../src/shared/demo/en.ts';
import { translate } from '../../../src/shared/i18n/message.ts';
import { english } from '../../english.ts';

const texts = {
  at: translate(en),
  t: english,
  language: 'en',
  actions: translate(actions),
  demo: translate(demo),
  shorten: (text) => text,
} as EntryTexts;

function wordsOf(entry: SingleEntry): [string, string] {
  const { text, name, detail } = entryLine(entry, texts);
  return [text.split('\0').join(name), detail];
}

const sentenceOf = (facts: NoticeFacts) =>
  wordsOf({
    kind: 'event',
    atMs: 1,
    about: 'writes',
    facts,
    who: null,
    failover: null,
    job: null,
    writes: null,
  });

it.each([
  [{ op: 'setData', path: '/a', isBelow: false }, '/a changed', '3 times in 20 s'],
  [{ op: null, path: '/queue', isBelow: true }, '3 changes in /queue', 'within 20 s'],
  [
    { op: 'delete', path: null, isBelow: true },
    '3 more changes across the tree (too many to list)',
    'within 20 s',
  ],
] as const)('describes the changes %j by other clients', (facts, text, detail) => {
  expect(wordsOf({ kind: 'znode', count: 3, firstAtMs: 0, atMs: 20_000, ...facts })).toEqual([text, detail]);
});

it.each([
  [1, 'within 1 s'],
  [1_981, 'within 2 s'],
  [59_001, 'within 1 min'],
  [3_601_000, 'within 1 h 1 min'],
  [86_401_000, 'within 1 d 1 h'],
])('never states a limit below the %i ms that changes took', (atMs, detail) => {
  const facts = { op: null, path: '/queue', isBelow: true };
  expect(wordsOf({ kind: 'znode', count: 3, firstAtMs: 0, atMs, ...facts })[1]).toBe(detail);
});

it.each([
  ['goAlone', '/$&', 'Job on /$& started without approval'],
  ['approve', '/', 'Job on / approved'],
  ['unlock', '', 'Writes unlocked'],
  ['protect', '', 'List of protected paths cleared'],
  ['protect', '/a /b', 'Protected paths set to /a /b'],
  ['mode', 'review', 'Safe mode set to “Confirm first”'],
  ['demo on', 'smallSolr', 'Demo workload “Solr with three nodes” started'],
  ['demo off', 'smallSolr/solr-1', 'Demo workload “Solr with three nodes / solr-1” stopped'],
  ['demo on', 'later', 'Demo workload “later” started'],
  ['later', 'zk-1', 'Action “later” run on zk-1'],
])('describes the action %s on "%s" in a sentence', (op, about, sentence) => {
  expect(sentenceOf({ what: 'controlled', op, about })[0]).toBe(sentence);
});

it.each([
  ['joined', null],
  ['leader', null],
  ['unitsMoved', null],
  ['unitsBack', null],
  ['left', 'closed'],
  ['left', 'expired'],
  ['left', null],
  ['noLeader', null],
  ['unitsDown', null],
] as const)('mentions ZooKeeper beside the change %s (%s) only if it had trouble', (what, how) => {
  const text = { en: 'a sentence', zh: '' };
  const change = { atMs: 1, application: 'solr', name: text, what, how, text, session: null, more: 0 };
  const mentioned = (['noQuorum', 'election', 'pause', 'unobserved', 'led'] as const).map(
    (state) =>
      wordsOf({ kind: 'application', ...change, zookeeper: { state, failover: null, text } })[1] === text.en,
  );
  expect(mentioned).toEqual([true, true, true, false, false]);
});

it('names the host and the expiry of a member that left', () => {
  expect(
    sentenceOf({ what: 'left', path: '/workers', name: 'w1', how: 'expired', host: '10.0.0.7' }),
  ).toEqual(['w1 is no longer registered in /workers', '10.0.0.7 · its session expired']);
});

it('describes an election whose leader is unknown', () => {
  expect(sentenceOf({ what: 'elected', name: '', epoch: 4, from: null, gapMs: null })).toEqual([
    'An unidentified leader was elected',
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
  expect(sentenceOf(facts)[0].length).toBeLessThan(110);
});

it('names the path of a group, because all groups have the same name', () => {
  const entry = {
    kind: 'application',
    application: 'group:/svc/a',
    name: { en: 'Group membership' },
    what: 'left',
    text: { en: 'member n0 left' },
    zookeeper: { state: 'healthy', text: { en: '' } },
  } as unknown as SingleEntry;
  expect(wordsOf(entry)[0]).toBe('Group membership /svc/a: member n0 left');
});

it.each(['event.gap', 'event.writesPaused', 'event.backAfter', 'event.away'] as const)(
  'puts a space before a digit, but not between Chinese words, in %s',
  (key) => {
    expect(translate(zh)(key, { took: '约 5 秒' })).toMatch(/\S约 5 秒$/);
    expect(translate(zh)(key, { took: '5 秒' })).toMatch(/\S 5 秒$/);
  },
);
