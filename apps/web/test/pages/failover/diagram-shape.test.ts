import type { FailoverMark } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { diagramShape, markAt } from '../../../src/pages/failover/diagram-shape.ts';
import { keyMarks, stepFrom } from '../../../src/shared/failover/key-marks.ts';
import { summary, view } from './failovers.ts';

describe('failover diagram', () => {
  it('has a lane per member, and arrows from sender to receiver, forward in time', () => {
    const shape = diagramShape(view, 900);
    expect(shape.lanes.map(({ name }) => name)).toEqual(['zk-1', 'zk-2', 'zk-3']);
    const y = new Map(shape.lanes.map((lane) => [lane.member, lane.y]));
    const [arrow] = shape.votes.filter(({ mark }) => mark.won);
    expect([arrow?.y1, arrow?.y2]).toEqual([y.get(2), y.get(3)]);
    expect(arrow?.x2).toBeGreaterThan(arrow?.x1 ?? Number.POSITIVE_INFINITY);
  });

  it('keeps everything inside its width, also a phase or an outage that still lasts', () => {
    const running = { ...view, summary: { ...summary, gapMs: null } };
    for (const width of [320, 900]) {
      const shape = diagramShape(running, width);
      for (const { x, width: wide } of [...shape.lanes.flatMap(({ bands }) => bands), shape.gap]
        .filter((each) => each !== null)
        .values()) {
        expect(x).toBeGreaterThanOrEqual(0);
        expect(x + wide).toBeLessThanOrEqual(width);
      }
    }
  });
});

describe('event at a point of the diagram', () => {
  const [one, two] = view.marks as [FailoverMark, FailoverMark];
  const marks = [
    { mark: one, x: 100, y: 40 },
    { mark: two, x: 112, y: 40 },
  ];

  it('is the nearest one, although their signs overlap', () => {
    expect(markAt(marks, { x: 105, y: 42 }, 9)).toBe(one);
    expect(markAt(marks, { x: 107, y: 42 }, 9)).toBe(two);
  });

  it('is none outside the reach of the pointer', () => {
    expect(markAt(marks, { x: 130, y: 40 }, 9)).toBeNull();
    expect(markAt(marks, { x: 130, y: 40 }, 22)).toBe(two);
  });
});

describe('diagram of a long outage', () => {
  it('draws overlapping votes and marks once', () => {
    const { marks } = view;
    const again = Array.from({ length: 2_000 }, (_, at) =>
      marks.map((mark) => ({ ...mark, n: at * marks.length + mark.n, tMs: mark.tMs + at * 400 })),
    ).flat();
    const shape = diagramShape({ ...view, marks: again }, 900);
    expect(shape.votes.length).toBeLessThan(900);
    expect(shape.votes.length).toBeGreaterThan(100);
    const xs = shape.marks.filter(({ mark }) => mark.kind === 'looking').map(({ x }) => x);
    for (const [at, x] of xs.slice(1).entries()) expect(x - (xs[at] as number)).toBeGreaterThanOrEqual(8);
  });
});

describe('repeated votes during an outage', () => {
  it('are left out where the drawing shortens the time', () => {
    const [sent, received] = view.marks.slice(2, 4) as FailoverMark[];
    const repeated = Array.from({ length: 20 }, (_, at) =>
      [sent, received].map((mark, side) => ({
        ...(mark as FailoverMark),
        n: 10 + 2 * at + side,
        tMs: 20_000 * (at + 1) + side,
      })),
    ).flat();
    const end: FailoverMark = { n: 100, tMs: 421_000, member: 2, kind: 'established', epoch: 7 };
    const shape = diagramShape({ ...view, marks: [...view.marks, ...repeated, end] }, 900);
    expect(shape.breaks.map(({ toTMs }) => Math.round(toTMs / 1_000))).toEqual([421]);
    expect(shape.votes.map(({ mark }) => mark.n)).toEqual([3, 4]);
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
