// @vitest-environment happy-dom

import { act, fireEvent, screen } from '@testing-library/react';
import type { EnsembleView, FailoverSummary, MemberView, VerdictView } from '@vivarium/contract';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { GapNote } from '../../../src/app-shell/status-indicators.tsx';
import { FailoverPage } from '../../../src/pages/failover/failover-page.tsx';
import { askedControls } from '../../../src/shared/control/ask-control.ts';
import { formatTime } from '../../../src/shared/i18n/format.ts';
import { changeEmitter } from '../../../src/shared/stores/changes.ts';
import { pauseMotion } from '../../../src/shared/stores/motion.ts';
import { PageBench, press, report, settle, textOf } from '../../page-bench.tsx';
import { ensemble, lost, member } from '../ensemble/members.ts';
import { ofApache, summary, view, whole } from './failovers.ts';

/** In failover N, zk-N is killed and the next member wins after N01 ms. Writes stop for N50 ms. */
const FAILOVERS = [1, 2, 3].map(
  (id): FailoverSummary => ({
    ...summary,
    id,
    endedAtMs: Date.now(),
    cause: { kind: 'killed', member: id, text: '' },
    fromLeader: id,
    toLeader: id + 1,
    fromEpoch: id,
    toEpoch: id + 1,
    electionMs: id * 100 + 1,
    gapMs: id * 100 + 50,
  }),
);
const RUNNING: FailoverSummary = { ...summary, state: 'running', toLeader: null, gapMs: null, gapBy: null };
const afterFailovers = (count: number, epoch: number): EnsembleView => ({
  ...ensemble({ failovers: FAILOVERS.slice(0, count) }),
  standing: { ...ensemble().standing, epoch },
});
const sentenceOf = (id: number): string => `zk-${id} was killed; zk-${id + 1} became leader`;
const rowsOf = (label: string) =>
  [...document.querySelectorAll(`[aria-label="${label}"] tbody tr`)].map((row) => row.textContent);

async function openPage(
  shown: EnsembleView,
  address = 'failover',
  outages: object = { members: [], missedElections: [] },
): Promise<PageBench> {
  const bench = new PageBench();
  bench.answers['/activity/outages'] = () => outages;
  bench.answers['/activity/clients'] = () => ({ fromMs: 0, toMs: 1, sessions: 'polled', entries: [] });
  bench.answers['/ensemble/failover'] = (query) => ({
    ...whole,
    lanes: [...whole.lanes, { member: 4, name: 'zk-4', bands: [] }],
    summary: shown.failovers.find(({ id }) => String(id) === query.get('id')),
  });
  report({ ensemble: shown });
  await bench.show(<FailoverPage />, address);
  return bench;
}

const statesIn = (selector: string, name: string) =>
  [...document.querySelectorAll(selector)].slice(0, 3).map((each) => each.getAttribute(name));
const laneStates = () => statesIn('[data-testid^=lane-]', 'data-state');

// happy-dom has no fonts, for which the ring waits before it measures its labels.
beforeAll(() => {
  Object.assign(document, { fonts: new EventTarget() });
  return () => Reflect.deleteProperty(document, 'fonts');
});

describe.each([2, 3])('the last of %i failovers', (id) => {
  const shown = afterFailovers(id, id + 1);

  it('is not the heading in a later epoch', async () => {
    await openPage(afterFailovers(id, id + 2));
    expect(document.querySelector('h1')?.textContent).toBe('4 members are serving; zk-2 is the leader.');
  });

  it('is the heading and the open record of the page Failover', async () => {
    await openPage(shown);
    expect(document.querySelector('h1')?.textContent).toBe(
      `At ${formatTime(10_000)}: ${sentenceOf(id)}. Writes stopped for ${id}50 ms.`,
    );
    expect(textOf('failover-numbers')).toMatch(RegExp(`won the election.*after ${id}50 ms`));
  });

  it('is announced only while it is recent', async () => {
    const bench = new PageBench();
    report({ ensemble: shown });
    await bench.show(<GapNote />);
    expect(textOf('gap-note')).toBeUndefined();
    const gapSinceMs = Date.now() + 300_000;
    report({ ensemble: ensemble({ failovers: shown.failovers.map((each) => ({ ...each, gapSinceMs })) }) });
    expect(textOf('gap-note')).toContain(`Writes resumed after ${id}50 ms.`);
  });
});

describe('the page Failover', () => {
  it('lists the newest election first, and opens the one in the address', async () => {
    await openPage(ensemble({ failovers: FAILOVERS }), 'failover/2');
    expect(rowsOf('History')).toEqual(
      [3, 2, 1].map((id) => expect.stringContaining(`${sentenceOf(id)}${id}50 ms`)),
    );
    expect(textOf('gap-ms')).toContain('250 ms');
    expect([textOf('shows'), screen.queryByText('Kill')]).toEqual(['Record', null]);
  });

  it.each([0, 3])('says that the election in the address has no record, among %i others', async (count) => {
    await openPage(afterFailovers(count, 4), 'failover/999');
    screen.getByText(/^There is no record of this election/);
  });

  it('lists other outages and missed elections from the event log, and links only the outages', async () => {
    const condition = { state: 'down', reason: 'refused', sinceMs: 20_000 };
    const members = [
      { id: 'a-1', name: 'zk-3', sinceMs: 20_000, condition, untilMs: 32_000, awayMs: 12_000 },
    ];
    const missedElections = [{ leader: 'zk-4', epoch: 3, sinceMs: 40_000, untilMs: 50_000 }];
    await openPage(afterFailovers(1, 3), 'failover', { members, missedElections });
    expect(rowsOf('History')).toEqual([
      expect.stringContaining('Not observed: zk-4 became leader'),
      expect.stringContaining('zk-3 went down · back after 12.0 s'),
      expect.stringContaining(sentenceOf(1)),
    ]);
    expect(document.querySelectorAll('tbody a')).toHaveLength(2);
    expect(textOf('failover-numbers')).toMatch(/Vivarium did not observe it\. ?$/);
  });

  it('shows a running outage, and then its estimate, its bounds and the members’ figures', async () => {
    const standing = { ...lost().standing, gapSinceMs: 10_000 };
    const bench = await openPage(ensemble({ standing, failovers: [RUNNING] }));
    expect(rowsOf('History')[0]).toContain('zk-1 was killedongoing');
    expect(document.querySelector('h1')?.textContent).toMatch(
      /^No quorum for .*Clients cannot read or write/,
    );

    const ended: FailoverSummary = { ...summary, gapBy: 'poll', gapBoundsMs: { min: 100, max: 900 } };
    const lanes = [{ ...view.lanes[1], figures: { electionMs: 1, syncMs: 2, unavailableMs: 3 } }];
    bench.answers['/ensemble/failover'] = () => ({ summary: ended, lanes, marks: [] });
    report({ ensemble: ensemble({ failovers: [ended] }) });
    await settle();
    expect(textOf('gap-ms')).toContain('about 0.4 s');
    expect(textOf('failover-numbers')).toContain(
      'estimated by polling member status, between 100 ms and 900 ms',
    );
    await press('Phases and votes');
    expect(rowsOf('Durations measured by the members')).toEqual([['zk-2', '1 ms', '2 ms', '3 ms'].join('')]);
  });

  it.each([
    ['exchanged', whole, 6, undefined],
    ['probed', ofApache, 1, 'The probe cannot see the votes that members send to each other.'],
    ['no', { ...whole, marks: [], summary: { ...summary, marks: 0 } }, 0, 'No votes were recorded.'],
  ])('explains arrows only if it draws some, given %s votes', async (_, shown, events, note) => {
    const bench = new PageBench();
    bench.answers['/activity/outages'] = () => ({ members: [], missedElections: [] });
    bench.answers['/ensemble/failover'] = () => shown;
    report({ ensemble: ensemble({ failovers: [shown.summary] }) });
    await bench.show(<FailoverPage />, 'failover/3?show=phases');
    const hasArrows = document.querySelector('line[data-won]') !== null;
    expect([hasArrows, screen.queryByText(/bold if adopted/) !== null]).toEqual([!note, !note]);
    expect(/(The probe cannot|No votes)[^.]*\./.exec(document.body.textContent)?.[0]).toBe(note);
    screen.getByText(RegExp(`^All ${events} event`));
  });

  it('is live before the first election, and claims nothing without its connection', async () => {
    await openPage(ensemble());
    expect(document.querySelector('h1')?.textContent).toBe('4 members are serving; zk-2 is the leader.');
    expect([textOf('shows'), ...laneStates()]).toEqual(['Live', 'follower', 'leader', 'follower']);
    report({ link: { state: 'stale' } });
    expect([textOf('shows'), ...laneStates()]).toEqual(['Last known', 'unknown', 'unknown', 'unknown']);
  });

  it.each([
    [-5, ['leader', 'follower', 'follower']],
    [100, ['down', 'looking', 'looking']],
    [400, ['down', 'leader', 'follower']],
  ])('shows ring and lanes at the same moment, %i ms into a replay', async (tMs, states) => {
    await openPage(ensemble({ failovers: [summary] }), `failover/3?t=${tMs}&speed=0.25`);
    expect([textOf('shows'), laneStates(), statesIn('g[data-member]', 'data-kind')]).toEqual([
      'Replay',
      states,
      states,
    ]);
  });

  it.each([
    ['Replay', 'killed', false],
    ['Live', 'killed', true],
    ['Live', 'leaderLost', false],
  ] as const)('shows %s right after the cause %s, with motion paused: %s', async (shows, kind, isPaused) => {
    pauseMotion(isPaused);
    onTestFinished(() => pauseMotion(false));
    await openPage(
      ensemble({
        failovers: [{ ...summary, cause: { ...summary.cause, kind }, startedAtMs: Date.now() + 600_000 }],
      }),
    );
    expect(textOf('shows')).toBe(shows);
  });

  it('shows the end of an election that ended while its record was first fetched', async () => {
    const bench = await openPage(ensemble());
    const running: FailoverSummary = { ...summary, state: 'running', gapMs: null };
    bench.answers['/ensemble/failover'] = () =>
      new Promise((resolve) => setTimeout(resolve, 700, { ...whole, summary: running }));
    report({ ensemble: ensemble({ failovers: [running] }) });
    await settle();
    bench.answers['/ensemble/failover'] = () => whole;
    report({ ensemble: ensemble({ failovers: [summary] }) });
    await settle();
    expect(textOf('gap-ms')).toContain('412 ms');
  });

  it('fetches a record again after the server was too busy for it', async () => {
    const bench = await openPage(ensemble());
    bench.answers['/ensemble/failover'] = () => new Response('', { status: 503 });
    report({ ensemble: ensemble({ failovers: [summary] }) });
    await settle();
    bench.answers['/ensemble/failover'] = () => whole;
    await settle();
    await settle();
    expect(textOf('gap-ms')).toContain('412 ms');
  });

  it.each([
    ['failover', 3, 'Live', 3],
    ['failover/2', 2, 'Record', 2],
    ['failover/2', 3, 'Record', 2],
    ['failover/2?t=5', 3, 'Replay', 2],
    ['failover/1', 3, 'Record', 1],
    ['failover/2?t=5', 1, 'Live', 1],
  ])('goes from %s, when %i becomes the latest election, to %s of %i', async (address, latest, shows, id) => {
    const bench = await openPage(ensemble({ failovers: FAILOVERS }));
    report({ ensemble: ensemble({ failovers: FAILOVERS.slice(0, 2) }) });
    await bench.go(address);
    report({ ensemble: ensemble({ failovers: FAILOVERS.slice(0, latest) }) });
    await settle();
    expect([textOf('shows'), screen.getByTestId('failover-numbers').dataset.id]).toEqual([shows, String(id)]);
  });

  it.each([
    ['down', 'refused', 'zk-1 is down.'],
    ['down', 'leftOut', 'zk-1 is not responding.'],
    ['notServing', 'saysSo', 'zk-1 is not serving.'],
    ['unreachable', 'noWitness', 'zk-1 is not reachable from here.'],
    ['serving', 'stalled', 'zk-1 is behind the leader.'],
  ] as const)('is headed by the present while a member is %s (%s)', async (state, reason, sentence) => {
    const members = ensemble().members.with(0, member(1, { condition: { state, reason, sinceMs: 0 } }));
    await openPage(ensemble({ members, failovers: FAILOVERS }));
    expect(document.querySelector('h1')?.textContent?.slice(0, sentence.length)).toBe(sentence);
  });

  it.each([
    [{ thread: 'killed', mode: null }, false],
    [{ mode: 'looking', phase: 'synchronization' }, false],
    [{ isolated: true }, false],
    [{ state: 'unknown', thread: null, mode: null, isPolled: false }, true],
  ] as const)('is headed by the last election beside a member with %j: %s', async (facts, isHeading) => {
    const shown = afterFailovers(3, 4);
    await openPage({ ...shown, members: shown.members.with(0, member(1, facts)) });
    expect(document.querySelector('h1')?.textContent?.includes(sentenceOf(3))).toBe(isHeading);
  });

  it('does not say that writes have stopped if unobserved voters may serve', async () => {
    const verdict: VerdictView = {
      kind: 'electing',
      answering: 1,
      voters: 3,
      needed: 2,
      silent: [],
      isPartial: true,
    };
    await openPage(
      ensemble({ standing: { ...lost().standing, verdict, gapSinceMs: 10_000 }, failovers: [RUNNING] }),
    );
    expect(statesIn('[data-testid=writes] li', 'data-state')).toEqual(['unknown']);
    expect(rowsOf('History')[0]).not.toContain('ongoing');
  });

  it('does not say that writes work under a leader without followers', async () => {
    const { standing } = ensemble();
    await openPage(
      ensemble({ standing: { ...standing, verdict: { ...standing.verdict, inStep: 1 } as VerdictView } }),
    );
    expect(screen.getByTestId('writes').dataset.state).toBe('unknown');
  });

  it('takes one step for each key, also while the URL still has an earlier event', async () => {
    await openPage(ensemble({ failovers: [summary] }), 'failover/3');
    const times = ['ArrowRight', 'ArrowRight', 'ArrowLeft'].map((key) => {
      fireEvent.keyDown(document.body, { key });
      return textOf('playhead');
    });
    expect(times).toEqual(['+0 ms', '+9 ms', '+0 ms']);
  });

  it('steps through the events by their time, and adds those that arrive', async () => {
    const bench = await openPage(ensemble({ failovers: [summary] }), 'failover/3?votes=all&mark=2');
    for (const [way, time] of [
      ['forward', '+15 ms'],
      ['back', '+12 ms'],
    ]) {
      fireEvent.click(screen.getByLabelText(way === 'back' ? 'Previous event' : 'Next event'));
      await settle();
      expect(textOf('playhead')).toBe(time);
    }
    const mark = { n: 6, tMs: 333, member: 3, kind: 'epochAccepted', epoch: 7 } as const;
    bench.answers['/ensemble/failover'] = () => ({ ...view, marks: [...view.marks, mark] });
    act(() => changeEmitter.emit({ kind: 'failoverMarks', id: summary.id, marks: [mark] }));
    await settle();
    expect(rowsOf('What happened').at(-1)).toContain('+333 ms');
  });
});

it('reads an ended record again when it changes without a change of its summary', async () => {
  const bench = await openPage(ensemble({ failovers: [summary] }), 'failover/3');
  const read = vi.fn(() => view);
  bench.answers['/ensemble/failover'] = read;
  act(() => changeEmitter.emit({ kind: 'failover', failover: summary }));
  await settle();
  expect(read).toHaveBeenCalledOnce();
});

describe('the diagram of the page Failover', () => {
  const ring = () => textOf('ring');
  const looks = (look: string) => document.querySelectorAll(`[data-testid=ring] [data-look=${look}]`).length;

  it('shows the old epoch until the new leader is established, with the links of each leader', async () => {
    const bench = await openPage(ensemble({ failovers: [summary] }), 'failover/3?t=-5');
    expect([ring(), looks('plain')]).toEqual([expect.stringMatching(/epoch 6/), 2]);
    await bench.go('failover/3?t=100');
    expect([ring(), textOf('writes')]).toEqual([
      expect.stringMatching(/epoch 6/),
      expect.stringMatching(/^WritesStopped.*Stopped for 412 ms/),
    ]);
    await bench.go('failover/3?t=400');
    expect([ring(), looks('plain'), looks('silent')]).toEqual([expect.stringMatching(/epoch 7/), 1, 1]);
  });

  it('draws each state of a lane up to the next one, and dims the sentences that a replay has not reached', async () => {
    await openPage(ensemble({ failovers: [summary] }), 'failover/3?t=100');
    const bands = [...screen.getByTestId('lane-zk-2').querySelectorAll('li')];
    expect(bands.map(({ dataset, textContent }) => [dataset.state, textContent?.toLowerCase()])).toEqual([
      ['follower', 'follower'],
      ['looking', 'electing'],
      ['syncing', 'syncing'],
      ['leader', 'leader'],
    ]);
    const ends = bands.map(({ style }) => expect.closeTo(100 - Number.parseFloat(style.right), 1));
    expect([...bands.slice(1).map(({ style }) => Number.parseFloat(style.left)), 100]).toEqual(ends);
    expect(statesIn('[data-testid=failover-numbers] li', 'data-ahead')).toEqual(['false', 'false', 'true']);
  });

  it('follows a change of mode, vote and epoch while it is live', async () => {
    await openPage(ensemble());
    const { members, standing } = ensemble();
    const vote = { leader: 3, zxid: '0x1', epoch: 7 } as MemberView['vote'];
    report({
      ensemble: ensemble({
        members: members.with(0, member(1, { mode: 'looking', phase: 'election', vote })),
        standing: { ...standing, epoch: 8 },
      }),
    });
    expect([ring(), looks('vote'), laneStates()[0]]).toEqual([
      expect.stringMatching(/epoch 8/),
      1,
      'looking',
    ]);
  });

  it('offers to resume, kill or rejoin each member, by its state', async () => {
    const members = [
      member(1, { thread: 'paused' }),
      member(2, { mode: 'leader' }),
      member(3, { isolated: true }),
    ];
    const bench = await openPage(ensemble({ members }));
    screen.getByLabelText('Kill zk-2');
    for (const label of ['Resume zk-1', 'Rejoin zk-3']) fireEvent.click(screen.getByLabelText(label));
    await settle();
    expect(bench.posts.filter(([route]) => route === '/ensemble/control').map(([, body]) => body)).toEqual([
      { action: 'resume', member: 1 },
      { action: 'rejoin', member: 3 },
    ]);
  });

  it('offers no controls for members that Vivarium does not run', async () => {
    await openPage(ensemble({ embedded: false, capabilities: [] }));
    fireEvent.click(screen.getByLabelText('More actions'));
    expect(screen.queryByText(/^(Kill|Isolate|Simulate)/)).toBeNull();
    screen.getByText('Open a saved election…');
  });

  it('asks before it isolates the leader', async () => {
    onTestFinished(() => askedControls.set(null));
    await openPage(ensemble());
    fireEvent.click(screen.getByLabelText('More actions'));
    fireEvent.click(screen.getByText('Isolate the leader'));
    expect(askedControls.get()).toEqual([{ action: 'isolate', member: 2 }]);
  });

  it('switches between the present and the latest election', async () => {
    await openPage(ensemble({ failovers: [summary] }));
    fireEvent.click(screen.getByLabelText('Time shown').lastElementChild as Element);
    await settle();
    expect(textOf('shows')).toBe('Record');
    await press('Live');
    expect(textOf('shows')).toBe('Live');
  });

  it('keeps the focus on the button that shows the phases', async () => {
    await openPage(ensemble({ failovers: [summary] }), 'failover/3');
    for (const isPressed of ['true', 'false']) {
      await press('Phases and votes');
      expect(document.activeElement?.matches(`button[aria-pressed=${isPressed}]`)).toBe(true);
    }
  });
});

it('does not head the page Failover with an election of an hour ago', async () => {
  await openPage(ensemble({ failovers: [{ ...summary, endedAtMs: Date.now() - 3_600_000 }] }));
  expect(document.querySelector('h1')?.textContent).toBe('4 members are serving; zk-2 is the leader.');
});
