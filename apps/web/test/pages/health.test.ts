import type { EnsembleView, HealthVerdict, UncheckedRule } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { memberProblems } from '../../src/pages/ensemble/reason-sentences.ts';
import { isAboutAll, joinAlike, withSubject } from '../../src/pages/health/alike-advice.ts';
import { shownStateOf } from '../../src/shared/health/findings.ts';
import { groupUnchecked } from '../../src/shared/health/unchecked-groups.ts';
import { en } from '../../src/shared/i18n/en.ts';
import { translate } from '../../src/shared/i18n/message.ts';
import { verdictSentence } from '../../src/shared/member/verdict.ts';
import { type StreamState, streamStore } from '../../src/shared/stores/stream-store.ts';
import { DOWN, ensemble, lost, member } from './ensemble/members.ts';
import { finding, unchecked } from './findings.ts';

function page(view: EnsembleView, state: HealthVerdict['state'] = 'healthy'): StreamState {
  const verdict = { state, now: 0, soon: 0, advice: 0, muted: 0, passed: 9, unchecked: 0, pending: 0 };
  return {
    ...streamStore.get(),
    link: { state: 'live' },
    ensemble: view,
    health: { verdict, findings: [], limits: {} },
  };
}

const led = (inStep: number) =>
  ({
    kind: 'led',
    leader: 2,
    leaderName: 'zk-2',
    inStep,
    voters: 3,
    needed: 2,
    silent: [] as never[],
  }) as const;

describe('the verdict of the page', () => {
  const { standing, client } = ensemble();

  it('is that of the checks, and "checking" before the first one', () => {
    expect(shownStateOf(page(ensemble()))).toBe('healthy');
    expect(shownStateOf(page(lost(), 'now'))).toBe('now');
    expect(shownStateOf({ ...page(ensemble()), health: null })).toBe('checking');
  });

  const otherTree = { sinceMs: 1, expectedZxid: '0x10000041e', foundZxid: '0x9' };
  it.each<[string, StreamState]>([
    ['just after the leader was lost', page(lost())],
    ['while a member is down', page(ensemble({ members: [member(1), member(4, DOWN)] }))],
    ['while a voter has not joined', page(ensemble({ standing: { ...standing, verdict: led(2) } }))],
    ['after a wipe', page(ensemble({ standing: { ...standing, otherTree } }))],
    ['without a session', page(ensemble({ client: { ...client, state: 'connecting' } }))],
    ['while the server sends no updates', { ...page(ensemble()), link: { state: 'stale' } }],
  ])('is not "healthy" %s', (_when, state) => {
    expect(shownStateOf(state)).toBe('unconfirmed');
  });

  it('does not say that a minority holds the quorum', () => {
    expect(verdictSentence(led(2), translate(en))).toBe('Quorum: 2 of 3 voters. zk-2 is the leader.');
    expect(verdictSentence(led(1), translate(en))).toBe(
      'zk-2 reports that it is the leader, but only 1 of 3 voters are confirmed to be in sync.',
    );
  });
});

it('the Ensemble page adds the findings about members that it does not state itself', () => {
  const znode = finding('large-znode', { subject: { kind: 'znode', name: '/a' } });
  expect(memberProblems([finding('member-silent'), finding('lag'), znode])).toEqual([finding('lag')]);
});

it('checks that could not run are grouped by what they lack, blocked commands first', () => {
  const reason = { en: 'Blocked.', zh: '' };
  const blocked = { code: 'blocked', reason, setting: '4lw.commands.whitelist=srvr, mntr' };
  const noLog = { code: 'noLog', reason, setting: '--server-log FILE' };
  const rules: UncheckedRule[] = [
    ...['a', 'c', 'e'].map((rule) => unchecked(rule)),
    unchecked('b', { gaps: [blocked, blocked] }),
    unchecked('d', { gaps: [noLog, blocked] }),
  ];
  expect(groupUnchecked(rules).map((group) => [group.rules.map(({ rule }) => rule), group.setting])).toEqual([
    [['b', 'd'], blocked.setting],
    [['a', 'c', 'e'], null],
    [['d'], noLog.setting],
  ]);
});

describe('advice about several members', () => {
  const about = (name: string, en: string, rule = 'heap') =>
    finding(rule, { id: `${rule} ${name} ${en}`, subject: { kind: 'member', name }, text: { en, zh: en } });
  const names = ['zk-1', 'zk-2', 'zk-10'];

  it('is one row if it says the same, and names each member only if it is true of all', () => {
    const rows = joinAlike(names.map((name) => about(name, `${name} stores its data in /tmp`)));
    expect(rows.map((row) => [row.length, isAboutAll(row, 3), isAboutAll(row, 5)])).toEqual([
      [3, true, false],
    ]);
  });

  it('does not give the figure of one member for all', () => {
    const rows = joinAlike(names.map((name, index) => about(name, `${40 + index}% of the heap on ${name}`)));
    expect(rows.map((row) => [row.length, isAboutAll(row, 3)])).toEqual([[3, false]]);
  });

  it('stays apart if the rule or the sentence differs, or the member is the same', () => {
    const all = [
      about('zk-1', 'zk-1 logged 2 pauses'),
      about('zk-1', 'zk-1 logged 3 pauses'),
      about('zk-2', 'zk-2 logged a slow fsync'),
      about('zk-3', 'zk-3 logged 2 pauses', 'other'),
    ];
    expect(joinAlike(all)).toEqual(all.map((each) => [each]));
  });

  it.each([
    ['zk-1 keeps its data', 'each member', 'Each member keeps its data'],
    ['The heap of zk-1', 'each member', 'The heap of each member'],
    ['zk-1 的数据在 /tmp 中', '每个成员', '每个成员的数据在 /tmp 中'],
  ])('rewrites "%s" for all members', (sentence, words, expected) => {
    expect(withSubject(sentence, 'zk-1', words)).toBe(expected);
  });
});
