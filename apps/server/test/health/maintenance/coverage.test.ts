import { windowAround } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { outageOf } from '../../../../../packages/timeline/test/outage-records.ts';
import { healthFamilies } from '../../../src/http/metrics/health-families.ts';
import { electionOf, type Moment, WindowBench, windowOf } from './window-bench.ts';

const PROBLEMS: [string, Moment][] = [
  ['member-silent', { down: [2] }],
  ['not-serving', { second: { mode: 'looking' } }],
  ['lag', { second: { lagTxns: 9_000 } }],
];

describe.each(PROBLEMS)('%s in a maintenance window', (rule, problem) => {
  it.each(['zk-2', '10.0.0.2:2181', null])('sends nothing if it ends inside the window of %s', (name) => {
    const bench = new WindowBench(windowOf(name, 0, 600)).until(590, problem);
    expect(bench.view).toMatchObject({
      verdict: { now: 0, muted: 1 },
      findings: [{ rule, mute: { who: 'ann' } }],
    });
    expect(bench.until(900).messages).toEqual([]);
  });

  it('alerts at the end of the window if it remains', () => {
    expect(new WindowBench(windowOf('zk-2', 0, 600)).until(900, problem).messages).toEqual([
      `600 ${rule} zk-2 fires`,
    ]);
  });

  it.each(['zk-1', 'zk-9'])('alerts as usual if the window is that of %s', (name) => {
    expect(new WindowBench(windowOf(name, 0, 600)).until(300, problem).messages).toEqual([
      `60 ${rule} zk-2 fires`,
    ]);
  });

  it('keeps an alert that was already firing unmuted, also after a restart of Vivarium', () => {
    const bench = new WindowBench(windowOf(null, 100, 900)).until(200, problem).restart().until(400, problem);
    expect(bench.view?.findings).toMatchObject([{ rule, mute: null }]);
    expect(bench.until(500).messages).toEqual([`60 ${rule} zk-2 fires`, expect.stringMatching(/ends$/)]);
    // The next outage of the same member is planned.
    expect(bench.until(800, problem).messages).toHaveLength(2);
  });

  it('stays muted over a restart of Vivarium, and still alerts at the end', () => {
    const bench = new WindowBench(windowOf('zk-2', 0, 600)).until(300, problem).restart();
    expect(bench.until(900, problem).messages).toEqual([`600 ${rule} zk-2 fires`]);
  });

  it.each([
    [80, 100],
    [120, 120],
  ])('keeps its start if Vivarium is back at %i s, and alerts at %i s', (backS, alertS) => {
    const bench = new WindowBench(windowOf('zk-2', 0, 100)).until(10).until(70, problem).restartAt(backS);
    expect(bench.until(300, problem).messages).toEqual([`${alertS} ${rule} zk-2 fires`]);
    expect(bench.firing).toMatchObject([{ sinceMs: 10_000 }]);
  });

  it('waits for the rest of its delay after a restart of Vivarium', () => {
    const bench = new WindowBench().until(40, problem).restartAt(45);
    expect(bench.until(300, problem).messages).toEqual([`60 ${rule} zk-2 fires`]);
  });

  it('still counts as older than the window after a restart of Vivarium', () => {
    const bench = new WindowBench(windowOf('zk-2', 70, 600)).until(50, problem).restartAt(80);
    expect(bench.until(300, problem).messages).toEqual([`80 ${rule} zk-2 fires`]);
  });

  it('stays muted in a window that extends the first', () => {
    const bench = new WindowBench(windowOf('zk-2', 300, 800), windowOf(null, 0, 300));
    expect(bench.until(900, problem).messages).toEqual([`800 ${rule} zk-2 fires`]);
  });

  it('is muted by a window that starts before its alert is due', () => {
    expect(new WindowBench(windowOf('zk-2', 40, 600)).until(500, problem).messages).toEqual([]);
  });
});

it('alerts once when two members are down inside a window', () => {
  const bench = new WindowBench(windowOf(null, 0, 900))
    .until(100, { down: [2] })
    .until(400, { down: [2, 3] });
  expect(bench.messages).toEqual(['110 no-leader fires']);
});

it('alerts about any other rule of a member in a window', () => {
  const bench = new WindowBench(windowOf(null, 0, 900)).until(200, { second: { outstanding: 500 } });
  expect(bench.messages).toEqual(['60 outstanding zk-2 fires']);
});

it('shows no pending problem for a planned stop, and gives Prometheus a muted finding', () => {
  const bench = new WindowBench(windowOf('zk-2', 0, 600)).until(5, { down: [2] });
  expect(bench.view?.pendingProblems).toEqual([]);
  const families = healthFamilies(bench.until(100, { down: [2] }).view as never);
  expect(families.find(({ name }) => name === 'vivarium_finding')?.samples).toMatchObject([
    { labels: { rule: 'member-silent', muted: 'true' } },
  ]);
});

describe('leader-changes', () => {
  const failovers = [electionOf(10, 1), electionOf(30, 2), electionOf(50, 3)];
  const messagesOf = (bench: WindowBench, all = failovers) => bench.until(500, { failovers: all }).messages;

  it('leaves out the elections of a window, also after it has ended', () => {
    expect(messagesOf(new WindowBench())).toEqual(['55 leader-changes fires']);
    expect(messagesOf(new WindowBench(windowOf(null, 0, 60)))).toEqual([]);
  });

  it('leaves out only the elections that replaced the member of the window', () => {
    const more = [...failovers, electionOf(70, 3)];
    expect(messagesOf(new WindowBench(windowOf('zk-1', 0, 600)), more)).toEqual(['75 leader-changes fires']);
  });

  it.each([{ kind: 'quorumLost' as const }, { members: [1, 2] }])(
    'counts losses of the quorum inside a window: %o',
    (cause) => {
      const lost = failovers.map((each) => ({ ...each, cause: { ...each.cause, ...cause } }));
      expect(messagesOf(new WindowBench(windowOf(null, 0, 600)), lost)).toEqual(['55 leader-changes fires']);
    },
  );

  it('leaves out a planned election while the alert fires', () => {
    const mixed = [electionOf(10, 1), electionOf(110, 2), electionOf(210, 3), electionOf(310, 1)];
    const bench = new WindowBench(windowOf(null, 200, 250)).until(500, { failovers: mixed });
    expect(bench.view?.findings).toMatchObject([{ value: 3 }]);
    expect(bench.firing).toMatchObject([{ value: 3 }]);
    expect(bench.until(900, { failovers: mixed }).messages).toEqual([
      '315 leader-changes fires',
      '670 leader-changes ends',
    ]);
  });

  it('leaves out the elections of a later window while the others exceed the limit', () => {
    const bench = new WindowBench(windowOf(null, 100, 200));
    bench.until(500, { failovers: [...failovers, electionOf(110, 1)] });
    expect(bench.view?.findings).toMatchObject([{ value: 3 }]);
  });

  it('does not raise the level of a firing alert for elections inside a window', () => {
    const handedOver = failovers.map((each) => ({
      ...each,
      cause: { ...each.cause, kind: 'handedOver' as const },
    }));
    const planned = [300, 320, 340].map((atS) => electionOf(atS, 1));
    const bench = new WindowBench(windowOf(null, 250, 400)).until(800, {
      failovers: [...handedOver, ...planned],
    });
    expect(bench.firing).toMatchObject([{ level: 'soon' }]);
    expect(bench.messages).toEqual(['55 leader-changes fires']);
  });

  it('does not resolve a firing alert while the elections continue inside a window', () => {
    const endless = Array.from({ length: 12 }, (_, index) => electionOf(10 + 100 * index, 1));
    const bench = new WindowBench(windowOf(null, 250, 2_000)).until(1_200, { failovers: endless });
    expect(bench.messages).toEqual(['215 leader-changes fires']);
  });
});

describe('restarts', () => {
  const outages = [10, 20, 30, 40].map((atS) => outageOf('zk-2', atS * 1_000, atS * 1_000 + 5_000));

  it('sends nothing about planned restarts after their window has ended', () => {
    expect(new WindowBench().until(200, { outages }).messages).toEqual(['100 restarts zk-2 fires']);
    expect(new WindowBench(windowOf('zk-2', 0, 60)).until(600, { outages }).messages).toEqual([]);
  });

  it('alerts after the first restart that follows the window', () => {
    const looping = [...outages, outageOf('zk-2', 70_000, 75_000)];
    const bench = new WindowBench(windowOf('zk-2', 0, 60)).until(200, { outages: looping });
    expect(bench.messages).toEqual(['130 restarts zk-2 fires']);
  });
});

it.each([
  ['inside a window', 110, 150, true],
  ['across two windows without a gap', 150, 290, true],
  ['that began before the window', 50, 150, false],
  ['that outlasted the window', 250, 310, false],
  ['across a gap between windows', 250, 450, false],
])('decides whether an outage %s is planned', (_, fromS, toS, isPlanned) => {
  const windows = [windowOf('zk-2', 400, 500), windowOf('zk-2', 200, 300), windowOf('zk-2', 100, 200)];
  const found = windowAround(windows, { name: 'zk-2', address: '' }, fromS * 1_000, toS * 1_000);
  expect(found !== undefined).toBe(isPlanned);
});
