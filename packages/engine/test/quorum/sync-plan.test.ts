import { makeZxid, type Zxid } from '@vivarium/jute';
import { describe, expect, it } from 'vitest';
import { planSync } from '../../src/quorum/zab/sync-plan.ts';

const z = makeZxid;
const none = { zxids: [] as Zxid[] };
const history = (epoch: number, from: number, to: number) => ({
  zxids: Array.from({ length: to - from + 1 }, (_, i) => z(epoch, from + i)),
});

describe('the choice of a learner’s synchronization', () => {
  const committed = history(2, 10, 20);

  it('SY1 a learner that has everything gets an empty DIFF', () => {
    expect(planSync(z(2, 20), z(2, 20), committed, none)).toEqual({
      type: 'diff',
      zxid: z(2, 20),
      from: z(2, 20),
    });
  });

  it('SY2 a learner that is ahead gets a TRUNC, unless its zxid marks a new epoch', () => {
    expect(planSync(z(2, 25), z(2, 20), committed, none)).toEqual({
      type: 'trunc',
      zxid: z(2, 20),
      from: z(2, 20),
    });
    expect(planSync(z(3, 0), z(2, 20), committed, none)).toEqual({ type: 'snap' });
  });

  it('SY2 a learner that is ahead by an epoch gets a SNAP, because it may have only a received tree', () => {
    expect(planSync(z(3, 1), z(2, 20), committed, none)).toEqual({ type: 'snap' });
  });

  it('SY3 a learner whose last zxid is in our history gets a DIFF from there', () => {
    expect(planSync(z(2, 14), z(2, 20), committed, none)).toEqual({
      type: 'diff',
      zxid: z(2, 20),
      from: z(2, 14),
    });
  });

  it('SY4 a learner with a proposal that we never saw gets a TRUNC to the last common zxid', () => {
    const holed = { zxids: [z(2, 10), z(2, 11), z(2, 15)] };
    expect(planSync(z(2, 13), z(2, 15), holed, none)).toEqual({
      type: 'trunc',
      zxid: z(2, 11),
      from: z(2, 11),
    });
  });

  it('SY5 a learner gets a SNAP if a TRUNC would cross an epoch', () => {
    const crossing = { zxids: [z(1, 8), z(2, 1), z(2, 2)] };
    expect(planSync(z(1, 9), z(2, 2), crossing, none)).toEqual({ type: 'snap' });
  });

  it('SY6 a learner gets a SNAP if our log ends before our state, which was then received as a whole tree', () => {
    // The leader's log ends with entries that were never committed. After logging them, and before it became leader, it
    // received a snapshot of a later epoch. It has logged nothing since.
    expect(planSync(z(1, 15), z(2, 9), none, { zxids: [z(1, 15)] })).toEqual({ type: 'snap' });
    expect(planSync(z(1, 15), z(2, 9), none, { zxids: [z(1, 15), ...history(2, 1, 9).zxids] })).toMatchObject(
      {
        type: 'diff',
      },
    );
  });

  it('SY6 a learner that is far behind gets the log on disk, if it continues in memory without a gap', () => {
    expect(planSync(z(2, 3), z(2, 20), committed, history(2, 3, 9))).toMatchObject({
      type: 'diff',
      from: z(2, 3),
    });
    expect(planSync(z(2, 3), z(2, 20), committed, history(2, 3, 12))).toMatchObject({ type: 'diff' });
    expect(planSync(z(2, 3), z(2, 20), committed, history(2, 3, 7))).toEqual({ type: 'snap' });
    expect(planSync(z(2, 3), z(2, 20), committed, none)).toEqual({ type: 'snap' });
  });

  it('SY7 a learner whose zxid marks a new epoch gets a DIFF if our history reaches back', () => {
    const two = { zxids: [z(1, 7), z(1, 8), z(2, 1)] };
    expect(planSync(z(2, 0), z(2, 1), two, none)).toEqual({ type: 'diff', zxid: z(2, 1), from: z(2, 0) });
  });
});
