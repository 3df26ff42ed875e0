import type { Change, EventView } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { mergeBatches, Throttle } from '../../src/stream/throttle.ts';

const member = (fields: object): Change => ({ kind: 'member', member: { id: 1, ...fields } }) as Change;
const standing = (verdict: string): Change =>
  ({ kind: 'standing', standing: { verdict } }) as unknown as Change;
const event = (path: string | null): Change => ({ kind: 'event', event: { path } as EventView });
const znode: Change = { kind: 'znode', change: 'changed', path: '/a', stat: null };
const txnBucket = { kind: 'txnBucket', txnBucket: {} } as Change;

describe('pace of a page that gets figures once a second', () => {
  const after = (...changes: readonly Change[]): boolean => {
    const throttle = new Throttle();
    throttle.set(1_000, false);
    for (const change of [member({ mode: 'leader', sent: 1 }), standing('led')]) throttle.note(change);
    throttle.sent(10_000);
    for (const change of changes) throttle.note(change);
    expect(throttle.isDue(11_000)).toBe(true);
    return throttle.isDue(10_500);
  };

  it('delays figures, timeline bars and writes of other clients', () => {
    expect(after(member({ mode: 'leader', sent: 2 }), txnBucket, event('/a'), standing('led'))).toBe(false);
  });

  it('delays the growing count of writes that are too many to list', () => {
    const counted = (id: number, count: number): Change =>
      ({ kind: 'event', event: { id, what: 'eventsThinned', path: null, count } }) as Change;
    const throttle = new Throttle();
    throttle.set(1_000, false);
    const isSent = (change: Change): boolean => {
      throttle.sent(0);
      throttle.note(change);
      return throttle.isDue(50);
    };
    expect([counted(1, 1), counted(1, 900), counted(2, 1)].map(isSent)).toEqual([true, false, true]);
  });

  it.each([
    ['a new role of a member', member({ mode: 'follower', sent: 1 })],
    ['a new state of the ensemble', standing('electing')],
    ['an event about a member', event(null)],
    ['a changed znode', znode],
  ])('sends %s immediately', (_what, change) => {
    expect(after(change)).toBe(true);
  });
});

describe('pace of a hidden page', () => {
  it('sends a new number of urgent findings, which the tab shows, but not their new figures', () => {
    const throttle = new Throttle();
    throttle.set(1_000, true);
    const isSent = (now: number, passed: number): boolean => {
      throttle.sent(0);
      throttle.note({ kind: 'health', health: { verdict: { now, passed } } } as Change);
      return throttle.isDue(5_000);
    };
    expect([isSent(1, 5), isSent(1, 6), isSent(0, 6)]).toEqual([true, false, true]);
  });

  it('sends only new states of the ensemble, and the rest once the page is seen again', () => {
    const throttle = new Throttle();
    throttle.note(standing('led'));
    throttle.sent(0);
    throttle.set(1_000, true);
    for (const change of [znode, event(null), member({ mode: 'leader' }), txnBucket]) throttle.note(change);
    expect(throttle.isDue(3_600_000)).toBe(false);
    throttle.note(standing('noQuorum'));
    expect(throttle.isDue(3_600_000)).toBe(true);
    throttle.sent(3_600_000);
    expect(throttle.isDue(3_600_001)).toBe(false);
    throttle.set(1_000, false);
    expect(throttle.isDue(3_600_001)).toBe(true);
  });
});

describe('changes of several batches', () => {
  it('are merged: the newest state of a member, and the sum of messages over the whole time', () => {
    const links = (atMs: number, to: number, acks: number): Change => ({
      kind: 'links',
      links: {
        atMs,
        spanMs: 50,
        pairs: [{ from: 1, to, acks, proposals: 0, commits: 1, informs: 0, pings: 0, votes: 0 }],
      },
    });
    const changes = [
      member({ sent: 1 }),
      links(1_000, 2, 3),
      member({ sent: 2 }),
      links(1_100, 2, 4),
      links(1_200, 3, 1),
    ];
    const [only, sum, ...more] = mergeBatches(changes);
    expect(more).toEqual([]);
    expect(only).toEqual(member({ sent: 2 }));
    expect(sum).toMatchObject({
      links: {
        atMs: 1_200,
        spanMs: 250,
        pairs: [
          { to: 2, acks: 7, commits: 2 },
          { to: 3, acks: 1 },
        ],
      },
    });
  });
});
