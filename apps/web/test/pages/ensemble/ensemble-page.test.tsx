// @vitest-environment happy-dom
import { fireEvent, renderHook, screen } from '@testing-library/react';
import type { EnsembleView, MemberView, VerdictView } from '@vivarium/contract';
import { afterEach, describe, expect, it } from 'vitest';
import { useLeaderNotice } from '../../../src/app-shell/leader-notice.ts';
import { EnsemblePage } from '../../../src/pages/ensemble/ensemble-page.tsx';
import { latestQuery } from '../../../src/shared/api/activity.ts';
import { askedControls } from '../../../src/shared/control/ask-control.ts';
import { ControlDialog } from '../../../src/shared/control/control-dialog.tsx';
import { verdictSentence } from '../../../src/shared/member/verdict.ts';
import { isLeaderless, isQuorumLost, streamStore } from '../../../src/shared/stores/stream-store.ts';
import { titleNotice } from '../../../src/shared/ui/layout/page-title.ts';
import { english } from '../../english.ts';
import { button, PageBench, press, refusal, report, settle, textOf } from '../../page-bench.tsx';
import { DOWN, ensemble, lost, member, UNREACHABLE } from './members.ts';

const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
const texts = (selector: string) => all(selector).map((each) => each.textContent);
const stops = () => all('[data-testid=stop]').map((each) => each.dataset.outcome);

/** Returns the ensemble that zk-2 leads, with other facts about zk-1. */
const withFirst = (facts: Partial<MemberView>): EnsembleView =>
  ensemble({ members: ensemble().members.with(0, member(1, facts)) });

/** Opens and closes the selected member's menu, and returns its items. */
function actions(): (string | null)[] {
  const menu = screen.queryByLabelText('Actions');
  if (menu === null) return [];
  fireEvent.click(menu);
  const items = texts('[role=menuitem]');
  fireEvent.keyDown(all('[role=menu]')[0] as Element, { key: 'Tab' });
  return items;
}

async function choose(action: string): Promise<void> {
  await press('Actions');
  fireEvent.click(screen.getByText(action));
  await settle();
}

afterEach(() => {
  askedControls.set(null);
  titleNotice.set(null);
});

describe('the page Ensemble', () => {
  it('shows the mode, zxid and lag of each member, and marks only a leader that has a quorum', async () => {
    await new PageBench().show(<EnsemblePage />, 'ensemble');
    report({ ensemble: withFirst({ zxid: '0x600000009', lagTxns: 12 }) });
    expect(texts('[data-testid=mode]')).toEqual(['Follower', 'Leader', 'Follower', 'Observer']);
    expect(texts('[data-figure]').slice(0, 4)).toEqual([
      '0x600000009',
      'lag 12 txns',
      '0x700000001',
      'in sync',
    ]);
    expect(all('tr[data-leads=true]')).toEqual([screen.getByTestId('member-card-zk-2')]);
    report({ ensemble: lost() });
    expect(all('tr[data-leads=true]')).toEqual([]);
  });

  it('shows the error if the metrics cannot be fetched', async () => {
    const bench = new PageBench();
    bench.answers['/series'] = () => refusal('CONNECTIONLOSS');
    await bench.show(<EnsemblePage />, 'ensemble');
    expect(textOf('member-details')).toContain('CONNECTIONLOSS');
    expect(textOf('member-details')).not.toContain('Waiting for metrics');
  });

  it('shows neither the old mode nor the old lag of a member that does not answer', async () => {
    await new PageBench().show(<EnsemblePage />, 'ensemble');
    const cases: [string, Partial<MemberView>][] = [
      ['Down', { ...DOWN, thread: null }],
      ['Down', { thread: 'killed' }],
      ['Not reachable from here', { thread: null, ...UNREACHABLE }],
    ];
    for (const [line, facts] of cases) {
      report({ ensemble: withFirst(facts) });
      expect(texts('[data-testid=mode]')[0]).toBe(line);
      expect(textOf('member-card-zk-1')).not.toContain('in sync');
    }
  });

  it('calls a follower in sync while its lag is only the writes between two polls', async () => {
    await new PageBench().show(<EnsemblePage />, 'ensemble');
    const lagAt = (lagTxns: number, txns: number) => {
      report({
        ensemble: withFirst({ lagTxns }),
        txnBuckets: [{ atMs: 0, spanMs: 1_000, txns, zxid: null }],
      });
      return texts('[data-figure=lag]')[0];
    };
    expect([lagAt(1, 0), lagAt(300, 500), lagAt(300, 5)]).toEqual(['in sync', 'in sync', 'lag 300 txns']);
  });

  it('names a member that is down in the heading', async () => {
    await new PageBench().show(<EnsemblePage />, 'ensemble');
    expect(texts('h1')[0]).toMatch(/^All 4 members are serving\./);
    report({ ensemble: withFirst({ ...DOWN, thread: null }) });
    expect(texts('h1')[0]).toMatch(/^zk-1 is down\./);
  });

  it('shows the details of the latest leader, until the pointer has been in them', async () => {
    await new PageBench().show(<EnsemblePage />, 'ensemble');
    const shownWith = (leader: number | null) => {
      report({ ensemble: ensemble({ standing: { ...ensemble().standing, leader } }) });
      return texts('[data-testid=member-details] h2')[0];
    };
    expect([2, null, 3].map(shownWith)).toEqual(['zk-2', 'zk-2', 'zk-3']);
    fireEvent.pointerMove(screen.getByTestId('member-details'));
    expect(shownWith(1)).toBe('zk-3');
  });

  it('says how many voters may fail, and which members may be stopped', async () => {
    await new PageBench().show(<EnsemblePage />, 'ensemble');
    expect([textOf('margin'), stops()]).toEqual([
      'The ensemble can lose 1 voter.',
      ['safe', 'newElection', 'safe', 'safe'],
    ]);
    const weakened = withFirst({ thread: 'killed' });
    const verdict = { ...weakened.standing.verdict, inStep: 2 };
    report({ ensemble: { ...weakened, standing: { ...weakened.standing, verdict } } });
    expect([textOf('margin'), stops()]).toEqual([
      'Losing another voter will break the quorum.',
      ['quorumLost', 'quorumLost', 'safe'],
    ]);
    expect(textOf('member-card-zk-3')).toContain('Do not stop: 1 voter would be left in sync, 2 needed');
  });

  it.each([
    ['3.9.6-a355171b, built on 2026-03-01', '3.9.6', 'Serving for6 min'],
    ['3.9.5-vivarium-1.0.0', '3.9.5-vivarium', 'Running for6 min'],
  ])('shows the response time, the version and the kind of uptime of %s', async (version, short, uptime) => {
    await new PageBench().show(<EnsemblePage />, 'ensemble?member=1');
    report({
      ensemble: withFirst({
        version,
        uptimeMs: 360_000,
        answerMs: 1.52,
        latencyMs: { min: 0, avg: 7, max: 9 },
      }),
    });
    expect(textOf('member-card-zk-1')).toContain(`1.5 ms${short}Yes`);
    expect(textOf('member-details')).toContain(uptime);
  });

  it('asks for the ports of members on a shared host, and names those that have none', async () => {
    const bench = new PageBench();
    bench.answers['/connections/ports'] = () => ({ ports: [2182] });
    await bench.show(<EnsemblePage />, 'ensemble');
    report({ ensemble: ensemble({ standing: { ...ensemble().standing, portsUnknownAt: 'vm' } }) });
    const field = screen.getByLabelText('Client ports of the other members on vm');
    fireEvent.change(field, { target: { value: '2182，vm:2184' } });
    await press('Find members');
    expect(bench.posts).toContainEqual(['/connections/ports', { ports: [2182, 2184] }]);
    expect(textOf('client-ports')).toContain('No member of this ensemble was found at 2184.');
  });

  it.each<[RegExp, Partial<MemberView>]>([
    [/^Already down: /, { thread: 'killed' }],
    [/^Unknown: /, { thread: null, ...UNREACHABLE }],
    [/^resumes in /, { thread: 'paused', pausedUntilMs: Date.now() + 60_000 }],
  ])('answers "Safe to stop?" with %s for a member that is not serving', async (answer, facts) => {
    await new PageBench().show(<EnsemblePage />, 'ensemble');
    report({ ensemble: withFirst(facts) });
    expect(textOf('silent')).toMatch(answer);
  });

  it('calls no member safe to stop while the page is not current', async () => {
    await new PageBench().show(<EnsemblePage />, 'ensemble');
    report({ link: { state: 'stale' } });
    expect(stops()).toEqual(['unknown', 'unknown', 'unknown', 'unknown']);
  });

  it('shows no mode for a replaced leader, and does not call a syncing member in sync', async () => {
    await new PageBench().show(<EnsemblePage />, 'ensemble');
    report({
      ensemble: withFirst({
        mode: 'leader',
        condition: { state: 'serving', reason: 'sessionBroke', sinceMs: null },
      }),
    });
    expect(texts('[data-testid=mode]')[0]).toBe('Status unknown');
    report({ ensemble: withFirst({ phase: 'synchronization' }) });
    expect(texts('[data-figure=lag]')).toHaveLength(3);
  });

  it('shows the figures of the selected member only while it answers', async () => {
    const clientCounts = [{ sinceMs: 0, count: 35 }];
    const figures = { nodeCount: 5, connections: 37, clientCounts, polledAtMs: Date.now() };
    await new PageBench().show(<EnsemblePage />, 'ensemble?member=1');
    report({ ensemble: withFirst(figures) });
    expect(textOf('member-details')).toContain('Znodes5');
    expect(texts('[data-testid=member-card-zk-1] td')).toContain('35');
    report({ ensemble: withFirst({ ...figures, ...DOWN, thread: null }) });
    expect(textOf('member-details')).not.toContain('Znodes');
    expect(texts('[data-testid=member-card-zk-1] td')).not.toContain('37');
  });

  it('resumes and rejoins a member and heals a link at once, but asks before it cuts one', async () => {
    const bench = new PageBench();
    bench.answers['/ensemble/control'] = () => ({});
    const standing = { ...ensemble().standing, cuts: [{ a: 1, b: 3 }] };
    report({ ensemble: { ...withFirst({ thread: 'paused' }), standing } });
    await bench.show(<EnsemblePage />, 'ensemble?member=1');
    for (const name of ['Resume', 'Rejoin']) await choose(name);
    for (const title of ['Heal link zk-1 – zk-3', 'Cut link zk-1 – zk-2'])
      fireEvent.click(screen.getByTitle(title));
    await settle();
    expect(bench.posts.filter(([route]) => route === '/ensemble/control').map(([, body]) => body)).toEqual([
      { action: 'resume', member: 1 },
      { action: 'rejoin', member: 1 },
      { action: 'heal', a: 1, b: 3 },
    ]);
    expect(askedControls.get()).toEqual([{ action: 'cut', a: 1, b: 2 }]);
  });

  it('names each member’s server id and role, and offers only the actions that fit its state', async () => {
    const bench = new PageBench();
    const members = [
      member(1, { server: 11, thread: 'killed' }),
      member(2, { server: 12, mode: 'leader', version: '3.9.5-vivarium-1.0.0' }),
      member(3, { server: 13, version: '3.9.5-vivarium-1.0.0' }),
      member(4, { server: 14, mode: 'observer', role: 'observer' }),
    ];
    report({ ensemble: ensemble({ members }) });
    await bench.show(<EnsemblePage />, 'ensemble?member=1');
    expect(textOf('member-details')).toContain('Server ID11');
    expect(all('tr[data-kind]').map((row) => row.dataset.kind)).toEqual([
      'down',
      'leader',
      'follower',
      'observer',
    ]);
    expect([actions(), texts('[data-old=true]')]).toEqual([['Start'], ['0x700000001']]);
    report({ ensemble: ensemble({ members, capabilities: [] }) });
    await bench.go('ensemble?member=4');
    expect(textOf('member-details')).toContain('Server ID14 · observer');
    await bench.go('ensemble?member=3');
    expect(actions()).toEqual([]);
    await bench.go('ensemble?member=2');
    expect(actions()).toEqual([expect.stringMatching(/^Hand over/)]);
    report({ ensemble: ensemble({ members: members.toSpliced(2, 1), capabilities: [] }) });
    expect(actions()).toEqual([]);
  });

  it.each([
    ['srvr', 3],
    ['wchp', 1],
  ])('sends %s %i times while its member stalls and recovers', async (word, expected) => {
    const bench = new PageBench();
    const sent: (string | null)[] = [];
    bench.answers['/words'] = (query) => {
      sent.push(query.get('word'));
    };
    await bench.show(<EnsemblePage />, `ensemble?member=1&word=${word}`);
    for (const next of [withFirst({ ...DOWN, thread: null }), ensemble()]) {
      report({ ensemble: next });
      await settle();
    }
    expect(sent).toEqual(Array(expected).fill(word));
  });

  it('does not send the chosen command to the next leader', async () => {
    const bench = new PageBench();
    const asked = new Set<string | null>();
    bench.answers['/words'] = (query) => {
      asked.add(query.get('member'));
    };
    await bench.show(<EnsemblePage />, 'ensemble?word=wchp');
    report({ ensemble: ensemble({ standing: { ...ensemble().standing, leader: 3 } }) });
    await settle();
    expect([...asked]).toEqual(['2']);
  });

  it('lists the client counts among the events of the member that was out', async () => {
    const bench = new PageBench();
    const recovery = {
      ...{ sinceMs: 0, asOfMs: 0, backMs: null, members: ['zk-1'], verdict: 'missing', isFinal: false },
      ...{ before: 110, after: 90, fluctuation: 2, hasSilentMember: false },
    };
    const facts = { what: 'clientsCounted', recovery };
    const entry = { kind: 'event', atMs: 0, facts, who: null, failover: null, job: null, writes: null };
    bench.answers['/activity/latest'] = () => ({ entries: [entry], more: false });
    await bench.show(<EnsemblePage />, 'ensemble?member=1');
    expect(textOf('member-details')).toContain('Client connections: 110 before the outage, 90 after (at');
    await bench.go('ensemble?member=3');
    expect(textOf('member-details')).toContain('No events recorded');
  });

  it('does not deny a member’s events on the basis of an earlier visit', async () => {
    const bench = new PageBench();
    const { queryKey } = latestQuery({ level: 'important' });
    bench.queries.setQueryData(queryKey, { entries: [], more: false, watchedFromMs: 0 });
    await bench.show(<EnsemblePage />, 'ensemble');
    expect(textOf('member-details')).not.toContain('No events recorded');
  });

  it('states no margin while too few voters are in sync for a quorum', async () => {
    await new PageBench().show(<EnsemblePage />, 'ensemble');
    const weakened = withFirst({ thread: 'killed' });
    const verdict = { ...weakened.standing.verdict, inStep: 1 };
    report({ ensemble: { ...weakened, standing: { ...weakened.standing, verdict } } });
    expect(textOf('margin')).toBeUndefined();
    expect(document.querySelector('h1')?.textContent).toMatch(/only 1 of 3 voters/i);
  });

  it('names the servers that the leader does not count yet, and states no margin', async () => {
    await new PageBench().show(<EnsemblePage />, 'ensemble');
    const uncountedServers = [5, 6].map((sid) => ({ sid, host: `zk${sid}` }));
    report({ ensemble: ensemble({ standing: { ...ensemble().standing, uncountedServers } }) });
    expect(textOf('reasons')).toContain('server.5 (zk5), server.6 (zk6)');
    for (const sid of [5, 6])
      expect(textOf(`uncounted-${sid}`)).toContain(`server.${sid} (zk${sid})not listed by leader`);
    expect(textOf('margin')).toBeUndefined();
  });

  it('keeps one red button in view, and isolates the leader from the menu', async () => {
    await new PageBench().show(<EnsemblePage />, 'ensemble');
    expect(texts('button[data-main]')).toEqual(['Kill the leader']);
    await choose('Isolate the leader');
    expect(askedControls.get()).toEqual([{ action: 'isolate', member: 2 }]);
  });

  it('asks before it kills the selected member', async () => {
    const bench = new PageBench();
    await bench.show(<EnsemblePage />, 'ensemble?member=3');
    await choose('Kill');
    const sent = bench.posts.filter(([route]) => route === '/ensemble/control');
    expect([askedControls.get(), sent]).toEqual([[{ action: 'kill', member: 3 }], []]);
  });
});

it('kills a member that the quorum needs only after a second confirmation', async () => {
  const bench = new PageBench();
  const kill = { action: 'kill', member: 3 } as const;
  const weakened = withFirst({ thread: 'killed' });
  await bench.show(<ControlDialog ensemble={weakened} controls={[kill]} onClose={() => {}} />);
  expect(button('Kill zk-3').disabled).toBe(true);
  fireEvent.click(screen.getByLabelText('Yes, stop all writes to this ensemble'));
  await press('Kill zk-3');
  expect(bench.posts).toEqual([['/ensemble/control', kill]]);
});

const FIVE = { voters: 5, needed: 3, silent: [] };
const ledBy = (leader: number): VerdictView => ({
  kind: 'led',
  leader,
  leaderName: `zk-${leader}`,
  inStep: 4,
  ...FIVE,
});

it.each<[string, VerdictView]>([
  ['Quorum: 4 of 5 voters. zk-2 is the leader.', ledBy(2)],
  [
    'The ensemble has a quorum. Leader not seen. Status unknown for 4 of 5 voters.',
    { kind: 'leaderUnseen', inStep: 1, unobserved: 4, ...FIVE },
  ],
  ['No leader: 4 of 5 voters are holding an election.', { kind: 'electing', answering: 4, ...FIVE }],
  ['No quorum: 2 of 5 voters reachable, 3 required.', { kind: 'noQuorum', answering: 2, ...FIVE }],
  ['No reachable member has a leader.', { kind: 'electing', answering: 1, isUncertain: true, ...FIVE }],
  ['No reachable member has a leader.', { kind: 'electing', answering: 1, isPartial: true, ...FIVE }],
  [
    'The ensemble has a quorum. zk-2 is the leader.',
    { ...ledBy(2), inStep: 1, voters: 1, needed: 1, margin: null } as VerdictView,
  ],
  [
    'Status unknown: Vivarium cannot reach any member.',
    { kind: 'unreachable', silent: [], isUncertain: true },
  ],
])('states the quorum as "%s"', (sentence, verdict) => {
  expect(verdictSentence(verdict, english)).toBe(sentence);
});

it.each<[string, boolean, boolean, VerdictView]>([
  ['a leader', false, false, ledBy(2)],
  ['an election', true, false, { kind: 'electing', answering: 4, ...FIVE }],
  ['a minority', true, true, { kind: 'noQuorum', answering: 2, ...FIVE }],
  ['no running member', true, true, { kind: 'unreachable', silent: [] }],
  ['no member in sight', false, false, { kind: 'unreachable', silent: [], isUncertain: true }],
])('with %s, warns of no leader: %s, and of no quorum: %s', (_, hasNoLeader, hasNoQuorum, verdict) => {
  const now = { ...streamStore.get(), ensemble: ensemble({ standing: { ...lost().standing, verdict } }) };
  expect([isLeaderless(now), isQuorumLost(now)]).toEqual([hasNoLeader, hasNoQuorum]);
});

it('announces a new leader in the title of the tab, but not the first one', () => {
  const { rerender, unmount } = renderHook(useLeaderNotice, { initialProps: ledBy(2) });
  rerender(ledBy(2));
  expect(titleNotice.get()).toBeNull();
  rerender(ledBy(3));
  expect(titleNotice.get()).toBe('New leader zk-3');
  unmount();
});

it.each<[string, VerdictView]>([
  ['The leader, zk-2, is not responding.', { ...ledBy(2), doubt: 'leaderSilent' } as VerdictView],
  [
    'zk-2 reports that it is the leader, but only 2 of 5 voters are confirmed to be in sync.',
    { ...ledBy(2), inStep: 2 } as VerdictView,
  ],
  [
    'zk-2 reports that it is the leader, but only 4 of 5 voters are confirmed to be in sync.',
    { ...ledBy(2), doubt: 'followersSilent' } as VerdictView,
  ],
  [
    'The leader’s status is unknown. It is not yet known whether writes are succeeding.',
    { kind: 'leaderUnseen', inStep: 1, unobserved: 4, isUncertain: true, ...FIVE },
  ],
])('does not claim a quorum that is in doubt: %s', (sentence, verdict) => {
  expect(verdictSentence(verdict, english)).toBe(sentence);
});
