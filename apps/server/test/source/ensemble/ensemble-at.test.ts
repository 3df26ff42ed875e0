import {
  EMPTY_VIEW,
  type EnsembleView,
  type FailoverRecord,
  type Outage,
  unknownMember,
} from '@vivarium/timeline';
import { describe, expect, it } from 'vitest';
import { STATUS } from '../../../../../packages/timeline/test/events.ts';
import { outageOf } from '../../../../../packages/timeline/test/outage-records.ts';
import { Watched } from '../../../../../packages/timeline/test/watched.ts';
import { describeEnsembleAt, ensembleAt } from '../../../src/source/ensemble/past/ensemble-at.ts';
import { pastOf } from '../../../src/source/ensemble/past/ensemble-past.ts';

/** Returns an ensemble that has been watched since time 0. Times are in seconds. */
function watched() {
  const outages: Outage[] = [];
  const failovers: FailoverRecord[] = [];
  const members = [1, 2].map((id) => ({ ...unknownMember(id), name: `zk-${id}` }));
  const view: EnsembleView = { ...EMPTY_VIEW, members, failovers, outages, watchedSinceMs: 0 };
  const out = (from: number, to: number | null, state: string, reason: string, code = 'noAnswer'): void =>
    void outages.push(
      outageOf('zk-2', 1_000 * from, to && 1_000 * to, {
        condition: { state, reason },
        reason: { code },
      } as never),
    );
  return {
    view,
    out,
    elect(from: number, to: number, more: object = {}) {
      const [startedMs, endedMs] = [1_000 * from, 1_000 * to];
      const usual = {
        id: 7,
        cause: { kind: 'leaderLost' },
        state: 'ended',
        toEpoch: 2,
        toLeader: 2,
        fromLeader: 1,
        lanes: [] as unknown,
      };
      if (more === NO_QUORUM)
        outages.push(outageOf('', startedMs, endedMs, { kind: 'ensemble', isQuorumLost: true }));
      failovers.push({
        ...usual,
        startedMs,
        endedMs,
        gapSinceMs: startedMs,
        gapMs: endedMs - startedMs,
        ...more,
      } as FailoverRecord);
    },
    say(second: number, timeoutMs: number | null = null) {
      const { state, failover, text } = describeEnsembleAt(
        ensembleAt(pastOf(view), 1_000 * second, timeoutMs),
      );
      return `${state} ${failover}: ${text.en}`;
    },
  };
}

const NO_QUORUM = { cause: { kind: 'quorumLost', members: [1, 2] } };

describe('ZooKeeper before a change of an application', () => {
  it('had no election if it merely started', () => {
    const { elect, say } = watched();
    elect(1, 2, { cause: { kind: 'started' }, fromLeader: null });
    expect(say(20)).toMatch(/^unobserved null/);
  });

  it('had a leader all the time only if all of the session timeout was observed', () => {
    const { view, say } = watched();
    expect(say(30)).toBe('unobserved null: Monitoring of ZooKeeper was incomplete in the preceding 45 s.');
    expect(say(30, 10_000)).toBe(
      'led null: ZooKeeper had no elections or quorum loss in the preceding 15 s.',
    );
    Object.assign(view, {
      unobserved: [{ sinceMs: 100_000, untilMs: 110_000 }],
      suspension: { sinceMs: 280_000, forMs: 20_000 },
    });
    expect([99, 120, 200, 310].map((second) => say(second).split(' ')[0])).toEqual([
      'led',
      'unobserved',
      'led',
      'unobserved',
    ]);
  });

  it('is known from before a restart of Vivarium, but not for the time in between', () => {
    const view = { ...watched().view, watchedSinceMs: 300_000 };
    const past = pastOf(view, { fromMs: 0, untilMs: 200_000, unobserved: [] });
    expect([100_000, 310_000, 400_000].map((atMs) => ensembleAt(past, atMs).state)).toEqual([
      'led',
      'unobserved',
      'led',
    ]);
  });

  it('had an election only within the timeout of the session', () => {
    const { elect, say } = watched();
    elect(100, 101, NO_QUORUM);
    expect(say(113, 10_000)).toBe('election 7: ZooKeeper had an election 12 s earlier.');
    expect(say(120, 10_000)).toMatch(/^led null/);
    expect(say(99)).toMatch(/^led null/);
  });

  it('had no quorum, which weighs more than the election that ended it', () => {
    const { elect, say } = watched();
    elect(100, 125, NO_QUORUM);
    expect(say(110)).toBe('noQuorum 7: ZooKeeper had no quorum for 10 s at that time.');

    expect(say(140)).toBe('noQuorum 7: ZooKeeper had no quorum for 25 s, ending 15 s earlier.');
  });

  it('had a pause if a member did not answer, or its leader stalled without an election', () => {
    const { out, elect, say } = watched();
    out(100, 111, 'silent', 'noAnswer');
    expect(say(111)).toBe('pause null: ZooKeeper member zk-2 did not respond for 11 s at that time.');
    expect(say(201)).toMatch(/^led/);
    elect(300, 312, { toEpoch: null, toLeader: 1 });
    expect(say(312)).toBe('pause 7: The ZooKeeper leader did not respond for 12 s at that time.');
  });

  it('was not observed if a member seemed to pause while no other answered', () => {
    const { out, say } = watched();
    out(100, 125, 'unreachable', 'noWitness');
    expect(say(126)).toMatch(/^unobserved null/);
  });

  it.each([2_000, 3_000, 4_500])('had a pause if a standalone server answered after %i ms', (ms) => {
    const alone = new Watched(null, [1]).says(1, 'standalone').wait(60_000);
    const answer = {
      type: 'statusPolled',
      status: { ...STATUS, mode: 'standalone' },
      askedAtMs: 60_200,
    } as const;
    alone.fold(1, { type: 'sessionSilent' }).wait(ms).fold(1, answer).wait(5_000).says(1, 'standalone');
    expect(ensembleAt(pastOf(alone.view), 70_000)).toMatchObject({
      state: 'pause',
      member: 'zk1',
      forMs: ms + 50,
    });
  });

  it('had a leader if the network did not lead to one follower', () => {
    const { out, say } = watched();
    out(100, null, 'silent', 'noAnswer', 'noConnection');
    expect(say(126)).toMatch(/^led null/);
  });

  it('does not date an election that was not observed', () => {
    const { elect, say } = watched();
    elect(100, 400, { isUnobserved: true });
    expect(say(401)).toMatch(/^unobserved 7/);
  });
});
