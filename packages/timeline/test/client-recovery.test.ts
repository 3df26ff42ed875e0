import { describe, expect, it } from 'vitest';
import { type ClientRecovery, clientCountOf } from '../src/index.ts';
import { THREE, Watched, zxidIn } from './watched.ts';

/** The clients of zk1, zk2 and the leader zk3. Null is a member that refuses connections. */
type Counts = readonly [number | null, number | null, number | null];

/** An ensemble that is polled every six seconds. */
class Polled {
  readonly #watched = new Watched(THREE, [1, 2, 3]);
  /** Each verdict so far, without repeats. */
  readonly verdicts: string[] = [];

  get recovery(): ClientRecovery | undefined {
    return this.#watched.view.clients?.recoveries.at(-1);
  }

  has(counts: Counts, seconds: number): this {
    for (let second = 0; second < seconds; second += 6) {
      for (const [index, clients] of counts.entries())
        if (clients === null) this.#watched.fails(index + 1, 'refused');
        else this.#watched.says(index + 1, index === 2 ? 'leader' : 'follower', zxidIn(1), { clients });
      const verdict = this.recovery?.verdict;
      if (verdict !== undefined && verdict !== this.verdicts.at(-1)) this.verdicts.push(verdict);
      this.#watched.wait(5_850);
    }
    return this;
  }
}

it('has no count for a frozen member, even after the others have left it out', () => {
  const clientCounts = [{ sinceMs: 0, count: 0 }];
  expect(clientCountOf({ condition: { reason: 'leftOut' }, clientCounts })).toBeNull();
  expect(clientCountOf({ condition: { reason: 'refused' }, clientCounts })).toBe(0);
});

const calm = (): Polled => new Polled().has([40, 30, 30], 90);

describe("the clients after a follower's outage", () => {
  it('are missing until the observation ends, and then keep their count', () => {
    const polled = calm().has([null, 40, 40], 30);
    expect(polled.recovery).toMatchObject({ verdict: 'missing', before: 100, after: 80, members: ['zk1'] });
    polled.has([null, 40, 40], 100).has([null, 50, 50], 90);
    expect(polled.recovery).toMatchObject({ verdict: 'missing', after: 80, isFinal: true });
  });

  it.each([6, 12, 30, 48])('stay missing while a job of the same size runs for %i s', (seconds) => {
    const polled = calm().has([null, 40, 40], 30).has([null, 50, 50], seconds);
    expect(polled.has([null, 40, 40], 90).verdicts).toEqual(['counting', 'missing']);
  });

  it('are back when they return to the restarted member', () => {
    const polled = calm().has([null, 40, 40], 30).has([20, 40, 40], 30);
    expect(polled.verdicts).toEqual(['counting', 'missing', 'counting', 'back']);
  });

  it('stay missing while a job runs that reaches the restarted member too', () => {
    const polled = calm().has([null, 40, 40], 30).has([14, 33, 33], 30).has([21, 40, 39], 30);
    expect(polled.has([14, 33, 33], 60).verdicts).toEqual(['counting', 'missing']);
  });

  it('are compared with the level that the previous outage has confirmed', () => {
    const polled = calm().has([42, 32, 32], 12).has([null, 53, 53], 42).has([10, 48, 48], 12);
    expect(polled.recovery).toMatchObject({ verdict: 'back', before: 106 });
    expect(polled.has([null, 53, 53], 6).recovery).toMatchObject({ verdict: 'counting', before: 106 });
  });

  it('are missing if the loss exceeds the fluctuation only with those that connected half a minute before', () => {
    const polled = calm().has([40, 31, 31], 36).has([null, 50, 49], 42);
    expect(polled.recovery).toMatchObject({ verdict: 'missing', before: 102, after: 99 });
  });

  it('are compared with the present level if the previous outage ended a while ago', () => {
    const polled = calm().has([null, 50, 49], 42).has([9, 45, 45], 72);
    expect(polled.has([null, 45, 45], 30).recovery).toMatchObject({
      verdict: 'missing',
      before: 99,
      after: 90,
    });
  });

  it('are counted as none while all members are down', () => {
    const polled = calm().has([null, 48, 48], 42).has([null, null, null], 18);
    expect(polled.recovery).toMatchObject({ verdict: 'counting', before: 100, after: 0 });
  });

  it('are called missing after all if a long job has hidden them', () => {
    const polled = calm().has([null, 50, 50], 42).has([null, 40, 40], 12);
    expect(polled.verdicts).toEqual(['counting', 'back', 'missing']);
  });

  it('are not called back while there are more than before', () => {
    expect(calm().has([null, 55, 55], 60).verdicts).toEqual(['counting', 'more']);
  });

  it('do not include a job that started shortly before', () => {
    const polled = calm().has([47, 37, 36], 24).has([null, 60, 60], 12).has([null, 50, 50], 30);
    expect(polled.verdicts).toEqual(['counting', 'back']);
    expect(polled.recovery).toMatchObject({ before: 100, after: 100, transient: 20 });
  });

  it('include those that connected half a minute before and vanished with the outage', () => {
    const polled = calm().has([44, 34, 34], 36).has([null, 50, 50], 30);
    expect(polled.recovery).toMatchObject({ verdict: 'missing', before: 112, after: 100 });
  });

  it('include those that connected only to that follower shortly before', () => {
    const polled = calm().has([60, 30, 30], 18).has([null, 50, 50], 30);
    expect(polled.recovery).toMatchObject({ verdict: 'missing', before: 120, after: 100 });
  });

  it('are compared with the count before the first of two outages', () => {
    const polled = calm().has([null, 40, 40], 30).has([0, 40, 40], 60).has([null, 40, 40], 30);
    expect(polled.verdicts).toEqual(['counting', 'missing']);
    expect(polled.recovery).toMatchObject({ before: 100, after: 80 });
  });

  it.each([6, 12, 18, 30, 42, 60])('are never counted as none if they connected %i s before', (seconds) => {
    const outages: Counts[] = [
      [null, 0, 0],
      [null, 7, 7],
      [null, 11, 10],
      [null, null, null],
    ];
    for (const during of outages) {
      const polled = new Polled().has([0, 0, 0], 6).has([7, 7, 7], seconds + 6);
      for (let poll = 0; poll < 10; poll += 1) {
        const { before = 0, transient = 0 } = polled.has(during, 6).recovery ?? {};
        expect(before + transient, `poll ${poll} with ${during}`).toBe(21);
      }
    }
  });

  it('may differ by a cron job, unless there are only a few', () => {
    const noisy = calm().has([41, 30, 30], 6).has([41, 31, 30], 60).has([null, 50, 50], 42);
    expect(noisy.recovery).toMatchObject({ verdict: 'back', before: 102, after: 100 });
    const few = new Polled().has([1, 1, 1], 60).has([null, 1, 1], 30);
    expect(few.recovery).toMatchObject({ verdict: 'missing', before: 3, after: 2 });
  });
});

it.each([0, 1, 2, 3])(
  'sees one outage if a frozen leader resumes and answers %i polls as leader',
  (polls) => {
    const watched = new Watched(THREE, [1, 2, 3]);
    const lasts = (rounds: number, epoch: number, clients: number, third: () => void): void => {
      for (let round = 0; round < rounds; round += 1) {
        watched.says(1, 'follower', zxidIn(epoch), { clients });
        watched.says(2, epoch === 1 ? 'follower' : 'leader', zxidIn(epoch), { clients });
        third();
        watched.wait(1_850);
      }
    };
    const leads = () => watched.says(3, 'leader', zxidIn(1), { clients: 10 });
    lasts(45, 1, 10, leads);
    lasts(35, 2, 15, () => watched.fails(3, 'timeout'));
    lasts(polls, 2, 15, leads);
    lasts(1, 2, 15, () => watched.fails(3, 'not-serving'));
    lasts(20, 2, 15, () => watched.says(3, 'follower', zxidIn(2), { clients: 0 }));
    expect(watched.view.clients?.recoveries).toMatchObject([{ verdict: 'back', before: 30, after: 30 }]);
  },
);
