import { causeSentence } from '@vivarium/base';
import type { FailoverMark, FailoverSummary, FailoverView } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import {
  type ChartInput,
  type FailoverChartData,
  liveChart,
  recordedChart,
} from '../../../src/pages/failover/chart.ts';
import { en } from '../../../src/pages/failover/en.ts';
import { explain } from '../../../src/pages/failover/explanation.ts';
import { timeAxis } from '../../../src/pages/failover/time-axis.ts';
import { drawnVotes, type ReceivedVote, winningField } from '../../../src/pages/failover/votes.ts';
import { keyMarks, stepFrom } from '../../../src/shared/failover/key-marks.ts';
import { translate } from '../../../src/shared/i18n/message.ts';
import { english } from '../../english.ts';
import { ensemble, member } from '../ensemble/members.ts';
import { bands, summary, view, whole } from './failovers.ts';

const changed = (facts: Partial<FailoverSummary>): FailoverView => ({
  ...whole,
  summary: { ...summary, ...facts },
});
const inputOf = (shown: FailoverView, showsPhases = false): ChartInput => ({
  ensemble: ensemble(),
  view: shown,
  axis: timeAxis([shown], showsPhases, 0),
  showsPhases,
});
const statesOf = ({ lanes, writes }: FailoverChartData): string[] =>
  [...lanes.map(({ bands }) => bands), writes].map((bands) => bands.map(({ state }) => state).join(' '));

describe('the lanes of an election', () => {
  it('have the modes before and after it, also in a record that stores none', () => {
    expect(statesOf(recordedChart(inputOf(whole)))).toEqual([
      'leader down',
      'follower looking syncing leader',
      'follower looking syncing follower',
      'writable blocked writable',
    ]);
    expect(statesOf(recordedChart(inputOf(whole, true)))[1]).toBe('follower looking discovery leader');
  });

  it.each([
    [10_000, 412],
    [0, 10_412],
    [10_000, 3_600_000],
  ])('give most of their width to an outage from %i of %i ms', (gapSinceMs, gapMs) => {
    const { writes } = recordedChart(inputOf(changed({ gapSinceMs, gapMs })));
    expect(writes.map(({ from }) => from.toFixed(2))).toEqual(['0.00', '0.14', '0.76']);
  });

  it('do not show a member as a follower throughout an election that the polls missed', () => {
    const lanes = whole.lanes.with(2, { member: 3, name: 'zk-3', bands: bands(['broadcast', 0]) });
    const input = inputOf({ ...whole, lanes });
    expect(statesOf(recordedChart(input))[2]).toBe('follower unknown follower');
    const states = [-1, 0, 309, 310].map((tMs) => recordedChart(input, tMs).lanes[2]?.state);
    expect(states).toEqual(['follower', 'unknown', 'unknown', 'follower']);
  });

  it.each([
    ['down', 'refused', 60_000],
    ['silent', 'late', 70_000],
  ] as const)('are live without a follower while a %s leader is replaced', (state, reason, noticedMs) => {
    const serving = (mode: 'leader' | 'follower', sinceMs: number) =>
      ({ state: 'serving', reason: 'answers', phase: 'broadcast', mode, sinceMs }) as const;
    const looking = { state: 'notServing', reason: 'saysSo', phase: 'election', sinceMs: noticedMs } as const;
    const members = [
      member(1, { changes: [serving('leader', 0), { state, reason, phase: 'down', sinceMs: 60_000 }] }),
      member(2, { mode: 'leader', changes: [serving('follower', 0), looking, serving('leader', 70_600)] }),
      member(3, { mode: 'follower', changes: [serving('follower', 0)] }),
    ];
    const { lanes } = liveChart({ ...ensemble(), members }, 100_000, null);
    expect(lanes[2]?.bands).toMatchObject([
      { state: 'follower' },
      { state: 'unknown', forMs: 70_600 - noticedMs },
      { state: 'follower' },
    ]);
  });

  it('never show a frozen leader beside its successor', () => {
    const lanes = whole.lanes.with(0, {
      member: 1,
      name: 'zk-1',
      bands: bands(['broadcast', 0], ['down', 900]),
    });
    expect(statesOf(recordedChart(inputOf({ ...whole, lanes })))[0]).toBe('leader unknown down');
  });

  it.each([5_000, 20_000, 90_000])(
    'are live with room for each label of a rolling restart, %i ms apart',
    (apartMs) => {
      const serving = { state: 'serving', reason: 'answers', phase: 'broadcast' } as const;
      const members = [1, 2, 3].map((id) => {
        const [mode, atMs] = [id === 2 ? 'leader' : 'follower', id * apartMs] as const;
        return member(id, {
          mode,
          changes: [
            { ...serving, mode, sinceMs: 0 },
            { state: 'down', reason: 'refused', phase: 'down', sinceMs: atMs },
            { ...serving, mode, sinceMs: atMs + 2_000 },
          ],
        });
      });
      const chart = liveChart(ensemble({ members }), 4 * apartMs, null);
      expect(statesOf(chart)).toEqual([
        'follower down follower',
        'leader down leader',
        'follower down follower',
        'writable blocked writable',
      ]);
      for (const {
        bands: [, down, back],
      } of chart.lanes) {
        // Any label fits into 40 px, and a lane on a laptop has 530.
        expect(back!.from - down!.from).toBeGreaterThan(40 / 530);
        expect(down!.forMs).toBe(2_000);
      }
      expect(statesOf(liveChart(ensemble({ members }), 4 * apartMs, apartMs + 1_000))[0]).toBe(
        'follower down unknown',
      );
    },
  );

  it.each([3, 60, 400])('end a dead leader with its followers if it is polled %i ms later', (lateMs) => {
    const serving = { state: 'serving', reason: 'answers', phase: 'broadcast' } as const;
    const members = [1, 2, 3].map((id) =>
      member(id, {
        changes: [
          { ...serving, mode: id === 1 ? 'leader' : 'follower', sinceMs: 0 },
          id === 1
            ? { state: 'down', reason: 'refused', phase: 'down', sinceMs: 10_000 + lateMs }
            : { state: 'notServing', reason: 'saysSo', phase: 'election', sinceMs: 10_000 },
        ],
      }),
    );
    const cause: FailoverSummary['cause'] = {
      ...{ kind: 'leaderLost', member: 1, text: '' },
      absent: [{ member: 1, state: 'down', reason: 'refused', tMs: lateMs }],
    };
    const failovers = [{ ...summary, cause, startedAtMs: 10_000 }];
    const [leader, follower] = liveChart(ensemble({ members, failovers }), 20_000, null).lanes;
    expect(leader!.bands[1]).toMatchObject({ state: 'down', from: follower!.bands[1]!.from });
  });

  it.each([-5, 5, 800])('begin after a role that is reported %i ms after the first election', (lateMs) => {
    const members = [1, 2, 3].map((id) => {
      const mode = id === 2 ? 'leader' : 'follower';
      return member(id, {
        mode,
        changes: [
          { state: 'notServing', reason: 'saysSo', phase: 'synchronization', sinceMs: 0 },
          { state: 'serving', reason: 'answers', phase: 'broadcast', mode, sinceMs: 2_000 + id * lateMs },
        ],
      });
    });
    const cause = { ...summary.cause, kind: 'started' } as const;
    const failovers = [{ ...summary, cause, startedAtMs: 0, endedAtMs: 2_000, gapSinceMs: 0, gapMs: 1_900 }];
    expect(statesOf(liveChart(ensemble({ members, failovers }), 60_000, null))).toEqual([
      'follower',
      'leader',
      'follower',
      'writable',
    ]);
  });

  it('leave out the votes that members repeat during a long outage', () => {
    const repeated = Array.from({ length: 20 }, (_, index) => ({
      ...(view.marks[3] as FailoverMark),
      n: 10 + index,
      tMs: 20_000 * (index + 1),
    }));
    const long = { ...changed({ gapMs: 421_000 }), marks: [...view.marks, ...repeated] };
    expect(drawnVotes(long, timeAxis([long], true, 0)).map(({ n }) => n)).toEqual([3, 4]);
  });
});

describe('the sentences about an election', () => {
  const told = (shown: FailoverView, isStuck = false): string[] =>
    explain(shown, { t: english, tFailover: translate(en), isStuck }).map(({ text }) => text);

  it('say who went, who noticed, who won and why, and when writes worked', () => {
    expect(told(whole)).toEqual([
      'zk-1 (the leader) was killed.',
      'zk-2 and zk-3 detected this, stopped serving, and started an election.',
      'zk-2 won the election and became the leader. It had the newest data (the highest zxid).',
      'Writes resumed after 412 ms.',
    ]);
  });

  it('count the sessions that expired in a long outage, and admit an outage that was not measured', () => {
    const marks: FailoverMark[] = [{ n: 0, tMs: 5, member: 2, kind: 'sessionExpired', session: '0x1' }];
    expect(told({ ...changed({ gapMs: 8_000 }), marks }).at(-1)).toMatch(/ 1 session expired\.$/);
    expect(told({ ...whole, marks }).at(-1)).toBe('Writes resumed after 412 ms.');
    expect(told(changed({ gapMs: null })).at(-1)).toBe('Write downtime was not measured.');
  });

  it('do not blame the member that outlives a quorum', () => {
    const cause: FailoverSummary['cause'] = { kind: 'quorumLost', member: null, members: [1, 3], text: '' };
    expect(told(changed({ cause, state: 'running', toLeader: null, gapMs: null }), true)).toEqual([
      'zk-1 (the leader) and zk-3 went down, and quorum was lost.',
      'zk-2 kept running but could not serve requests without a quorum.',
      expect.stringContaining('have not resumed'),
    ]);
  });

  it('do not say that a member noticed what happened while it was down', () => {
    const late = {
      member: 3,
      name: 'zk-3',
      bands: bands(['down', 0], ['election', 200], ['broadcast', 320]),
    };
    expect(told({ ...whole, lanes: whole.lanes.with(2, late), marks: [] }).slice(1, 3)).toEqual([
      'zk-2 detected this, stopped serving, and started an election.',
      'zk-3 came back. zk-2 won the election and became the leader.',
    ]);
  });

  it.each<[Partial<FailoverSummary>, string, string]>([
    [{}, '1 stopped responding, but no new leader was elected', 'No new leader was elected'],
    [{ fromEpoch: null }, '1 stopped responding', 'zk-1 was still the leader afterward.'],
    [{ state: 'running' }, '1 stopped responding', 'zk-1 was still the leader afterward.'],
    [{ toEpoch: 7 }, '1 stopped responding and was re-elected', 'zk-1 won'],
    [{ toEpoch: 7, fromLeader: 2 }, '1 stopped responding; 1 became leader', 'zk-1 won'],
  ])('say only what epochs prove if the lost member leads in the end: %j', (facts, heading, winner) => {
    const shown = changed({
      cause: {
        ...summary.cause,
        kind: 'leaderLost',
        absent: [{ member: 1, state: 'down', reason: 'leftOut', tMs: 0 }],
      },
      toLeader: 1,
      toEpoch: null,
      ...facts,
    });
    expect(causeSentence(shown.summary, String, english)).toBe(heading);
    expect(told(shown)[2]).toContain(winner);
  });

  it.each([
    ['sid', { leader: 1, zxid: '0x6000019e0', epoch: 6 }],
    ['zxid', { leader: 3, zxid: '0x600000fff', epoch: 6 }],
    ['epoch', { leader: 3, zxid: '0x6000019e0', epoch: 5 }],
    [null, { leader: 3, zxid: '0x6000019e0', epoch: 6 }],
    [null, null],
  ])('give the reason %s against the rival %j', (field, against) => {
    expect(winningField({ ...view, marks: [{ ...(view.marks[3] as ReceivedVote), against }] }, [])).toBe(
      field,
    );
  });
});

describe('steps of a failover', () => {
  const steps = keyMarks(view);

  it('include the votes that changed a decision, in order of time', () => {
    expect(steps.map(({ n }) => n)).toEqual([0, 1, 3, 5]);
  });

  it('move one event at a time and stop at both ends', () => {
    expect(stepFrom(steps, null, 1)?.n).toBe(0);
    expect(stepFrom(steps, 1, 1)?.n).toBe(3);
    expect(stepFrom(steps, 3, -1)?.n).toBe(1);
    expect(stepFrom(steps, 5, 1)?.n).toBe(5);
    expect(stepFrom(steps, 0, -1)?.n).toBe(0);
  });
});
