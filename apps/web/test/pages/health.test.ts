import type { EnsembleView, HealthVerdict, UncheckedRule } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { memberProblems } from '../../src/pages/ensemble/reason-sentences.ts';
import { groupUnchecked } from '../../src/pages/health/unchecked-groups.ts';
import { shownStateOf } from '../../src/shared/health/findings.ts';
import { en } from '../../src/shared/i18n/en.ts';
import { translate } from '../../src/shared/i18n/message.ts';
import { verdictSentence } from '../../src/shared/member/verdict.ts';
import { type Live, live } from '../../src/shared/stores/live.ts';
import { ensemble, lost, member } from './ensemble/members.ts';
import { finding, unchecked } from './findings.ts';

function page(view: EnsembleView, state: HealthVerdict['state'] = 'healthy'): Live {
  const verdict = { state, now: 0, soon: 0, advice: 0, muted: 0, passed: 9, unchecked: 0, pending: 0 };
  return {
    ...live.get(),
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
  it.each<[string, Live]>([
    ['just after the leader was lost', page(lost())],
    ['while a member is down', page(ensemble({ members: [member(1), member(4, { state: 'down' })] }))],
    ['while a voter has not joined', page(ensemble({ standing: { ...standing, verdict: led(2) } }))],
    ['after a wipe', page(ensemble({ standing: { ...standing, otherTree } }))],
    ['without a session', page(ensemble({ client: { ...client, state: 'connecting' } }))],
    ['while the server sends no updates', { ...page(ensemble()), link: { state: 'stale' } }],
  ])('is not "healthy" %s', (_when, state) => {
    expect(shownStateOf(state)).toBe('unconfirmed');
  });

  it('does not say that a minority holds the quorum', () => {
    expect(verdictSentence(led(2), translate(en))).toBe('Quorum held by 2 of 3 voters. zk-2 leads.');
    expect(verdictSentence(led(1), translate(en))).toBe(
      'zk-2 reports as leader, but only 1 of 3 voters confirmed in sync.',
    );
  });
});

it('the Ensemble page adds the findings about members that it does not state itself', () => {
  const znode = finding('large-znode', { subject: { kind: 'znode', name: '/a' } });
  expect(memberProblems([finding('member-silent'), finding('lag'), znode])).toEqual([finding('lag')]);
});

it('checks that could not run share one link to the whitelist line, and the others are grouped by reason', () => {
  const blocked = (rule: string, words: string): UncheckedRule =>
    unchecked(rule, { setting: `4lw.commands.whitelist=${words}` });
  const groups = groupUnchecked([
    unchecked('a'),
    blocked('b', 'srvr, mntr'),
    unchecked('c'),
    blocked('d', 'srvr, cons\n--server-log FILE'),
  ]);
  expect(
    groups.map(({ rules, isOnSettings, settings }) => [
      rules.map(({ rule }) => rule),
      isOnSettings,
      settings,
    ]),
  ).toEqual([
    [['b', 'd'], true, ['--server-log FILE']],
    [['a', 'c'], false, []],
  ]);
});
