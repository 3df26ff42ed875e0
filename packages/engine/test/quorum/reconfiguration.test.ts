import { ErrorCode, type Zxid } from '@vivarium/jute';
import { describe, expect, it } from 'vitest';
import { readMembership } from '../../src/index.ts';
import type { LinkId } from '../../src/ports/input.ts';
import { QuorumConfiguration } from '../../src/quorum/configuration.ts';
import type { PeerState } from '../../src/quorum/election/notification.ts';
import { membershipText } from '../../src/quorum/membership.ts';
import type { ReconfigRequest } from '../../src/quorum/plan-reconfiguration.ts';
import { Reconfigurator } from '../../src/quorum/reconfiguration.ts';
import { LearnerHandler } from '../../src/quorum/zab/learner-handler.ts';
import type { RolePorts } from '../../src/quorum/zab/role-ports.ts';
import { isInSync, noteLeaving, successorIn } from '../../src/quorum/zab/successor.ts';

const LINES = [1, 2, 3].map((sid) => `server.${sid}=zk${sid}:2888:3888:participant`);
const current = readMembership([...LINES, 'version=5'].join('\n'));
const NOTHING: ReconfigRequest = {
  joiningServers: null,
  leavingServers: null,
  newMembers: null,
  curConfigId: -1,
};

/** Creates a member in `state`. Whenever a reconfiguration makes it leave its role, `left` records the next leader. */
function member(sid: number, state: PeerState = 'leading', isInSync = true) {
  const left: (number | null)[] = [];
  const configuration = new QuorumConfiguration(sid, current, null, () => undefined);
  const times = { tickTimeMs: 1000, initLimitTicks: 10, syncLimitTicks: 5 };
  const config = { sid, membership: current, times, packetBytesMax: 1, reconfigEnabled: true };
  const reconfiguration = new Reconfigurator(config, configuration, {
    role: () => ({ state, serving: true, leader: 3 }),
    changed: () => undefined,
    isInSync: () => isInSync,
    leave: (leader) => left.push(leader),
  });
  return { configuration, reconfiguration, left };
}

describe('RC4 a request to change the members', () => {
  const answer = (request: Partial<ReconfigRequest>, isInSync = true) =>
    member(3, 'leading', isInSync).reconfiguration.plan({ ...NOTHING, ...request }, 9 as Zxid);

  it('leads to a configuration with the zxid of its transaction as version', () => {
    const next = answer({ joiningServers: 'server.4=zk4:2888:3888:observer;2181', leavingServers: '1' });
    const added = 'server.4=zk4:2888:3888:observer;0.0.0.0:2181';
    expect(typeof next === 'number' ? next : membershipText(next)).toBe(
      [...LINES.slice(1), added, 'version=9'].join('\n'),
    );
  });

  it.each([
    ['expects another version', { curConfigId: 4 }, ErrorCode.badVersion],
    ['has a server line without a client port', { joiningServers: 'server.4=a:1:2' }, ErrorCode.badArguments],
    ['has an address that is taken', { joiningServers: 'server.4=zk1:2888:1;2' }, ErrorCode.badArguments],
    [
      'has a port that does not exist',
      { joiningServers: 'server.4=a:1:99999;2' },
      ErrorCode.marshallingError,
    ],
    ['leaves one voter', { leavingServers: '1,2' }, ErrorCode.badArguments],
    ['names observers only', { newMembers: 'server.1=a:1:2:observer' }, ErrorCode.marshallingError],
  ])('is refused if it %s', (_, request, error) => {
    expect(answer(request)).toBe(error);
  });

  it('is refused without a quorum of the new voters in sync, and while another change is in progress', () => {
    expect(answer({ leavingServers: '1' }, false)).toBe(ErrorCode.newConfigNoQuorum);
    const { reconfiguration } = member(3);
    reconfiguration.propose({ ...current, version: 8 });
    expect(reconfiguration.plan(NOTHING, 9 as Zxid)).toBe(ErrorCode.reconfigInProgress);
  });
});

describe('RC5 after the commit of a configuration', () => {
  const without = (sid: number) => {
    const members = new Map([...current.members].filter(([each]) => each !== sid));
    return { ...current, members, version: 9 };
  };
  const follower = (sid: number, ackedZxid = 0) => {
    const handler = new LearnerHandler(sid as LinkId, { monotonicMs: 0, wallMs: 0 }, {} as RolePorts);
    return Object.assign(handler, { sid, ackedZxid, phase: 'active' });
  };

  it('the leader stays if it votes, otherwise the voter that has acknowledged most takes over', () => {
    const handlers = [follower(1, 7), follower(2, 8)];
    expect(successorIn(without(1), 3, handlers)).toBe(3);
    expect(successorIn(without(3), 3, handlers)).toBe(2);
  });

  it('the quorum for the next one does not count members that have lost their vote', () => {
    const handlers = [follower(1), follower(2)];
    expect(isInSync(current, 3, handlers)).toBe(true);
    noteLeaving(handlers, new Set([1, 2, 3]), without(1));
    expect(handlers.map(({ acknowledges }) => acknowledges)).toEqual([false, true]);
    const alone = new Map([...current.members].filter(([sid]) => sid === 3));
    noteLeaving(handlers, new Set([2, 3]), { ...current, members: alone });
    expect(isInSync(current, 3, handlers)).toBe(false);
    noteLeaving(handlers, new Set([3]), current);
    expect(isInSync(current, 3, handlers)).toBe(true);
  });

  it('members leave their role only for another leader or another role', () => {
    const outcomes = (
      [
        [1, 3],
        [3, 2],
      ] as const
    ).map(([gone, leader]) => {
      const { reconfiguration, left } = member(2, 'following');
      reconfiguration.activate(without(gone), leader);
      return left;
    });
    expect(outcomes).toEqual([[], [2]]);
  });
});
