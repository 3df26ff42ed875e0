import type { StandingFault } from '@vivarium/timeline';
import { describe, expect, it } from 'vitest';
import { faultSentence } from '../../../src/quorum/faults/fault-sentence.ts';
import { PersistentFaults } from '../../../src/quorum/faults/persistent-faults.ts';
import type { Membership } from '../../../src/quorum/membership.ts';

function membership(voters: number): Membership {
  const members = Array.from({ length: voters }, (_, at) => ({
    sid: at + 1,
    host: `zk${at + 1}`,
    quorumPort: 2888,
    electionPort: 3888,
    role: 'participant' as const,
    client: null,
  }));
  return { members: new Map(members.map((each) => [each.sid, each])), version: 0, groups: null };
}

function watched(voters = 3): { faults: PersistentFaults; told: (readonly StandingFault[])[] } {
  const told: (readonly StandingFault[])[] = [];
  const faults = new PersistentFaults(1, membership(voters), (all) => told.push(all));
  faults.begin();
  return { faults, told };
}

const line = (sid: number, more = `zk${sid}:2888:3888:participant`) => `server.${sid}=${more}`;
const list = (...lines: string[]) => [...lines, 'version=0'].join('\n');

describe('configuration faults', () => {
  it('do not include a list that a member sent before a reconfiguration', () => {
    const { faults } = watched(5);
    faults.listed(2, list(...[1, 2, 3, 4, 5].map((sid) => line(sid))));
    faults.reconfigured({ ...membership(3), version: 7 });
    expect(faults.all).toEqual([]);
  });

  it('include an even number of voters from the start, but not an odd one', () => {
    expect(watched(4).told).toEqual([[{ kind: 'evenVoters', voters: 4 }]]);
    expect(watched(3).told).toEqual([]);
  });

  it.each([
    ['a member is missing in it', list(line(1), line(2)), 3, null, 'zk3:2888:3888:participant'],
    ['it has one more', list(line(1), line(2), line(3), line(4)), 4, 'zk4:2888:3888:participant', null],
    [
      'a voter observes',
      list(line(1), line(2, 'zk2:2888:3888:observer'), line(3)),
      2,
      'zk2:2888:3888:observer',
      'zk2:2888:3888:participant',
    ],
    [
      'a port differs',
      list(line(1), line(2, 'zk2:2889:3888'), line(3)),
      2,
      'zk2:2889:3888:participant',
      'zk2:2888:3888:participant',
    ],
    [
      'a host differs',
      list(line(1), line(2, 'zk7:2888:3888:participant;0.0.0.0:2181'), line(3)),
      2,
      'zk7:2888:3888:participant',
      'zk2:2888:3888:participant',
    ],
  ])('include a different member list when %s, until it is corrected', (_, text, sid, theirs, ours) => {
    const { faults, told } = watched();
    faults.listed(3, text);
    faults.listed(3, text);
    expect(told).toEqual([[{ kind: 'listsDiffer', by: 3, sid, theirs, ours }]]);
    expect(faultSentence(faults.all[0] as StandingFault)).toMatch(/^server 3 has .* the same server lines$/);
    faults.listed(3, list(line(1), line(2), line(3)));
    expect(faults.all).toEqual([]);
    expect(told).toHaveLength(2);
  });

  it('do not include other names of the same machine, client addresses or the order of lines', () => {
    const { told, faults } = watched();
    faults.listed(2, list(line(3, 'zk3.example.com:2888:3888'), line(2, '0.0.0.0:2888:3888'), line(1)));
    faults.listed(3, list(line(1, '10.0.0.1:2888:3888:participant;[::1]:2181'), line(2), line(3)));
    faults.listed(3, '');
    faults.listed(3, 'no list at all');
    expect(told).toEqual([]);
  });

  it('include a server id that is used twice: claimed by another server, or by a third link in a row', () => {
    const { faults, told } = watched();
    faults.claimed(1, 'zk9:3888', 0);
    expect(faults.all).toEqual([{ kind: 'sidTwice', sid: 1, address: 'zk9:3888' }]);
    faults.tick(40_000);
    expect(faults.all).toEqual([]);
    for (const atMs of [50_000, 51_000]) faults.claimed(2, null, atMs);
    expect(faults.all).toEqual([]);
    faults.claimed(2, null, 52_000);
    expect(faults.all).toEqual([{ kind: 'sidTwice', sid: 2, address: null }]);
    expect(told).toHaveLength(3);
  });

  it('include a member whose certificate or login fails again, until it succeeds or is gone', () => {
    const { faults, told } = watched();
    const expired = { code: 'certificateExpired' } as const;
    const refused = { kind: 'memberRefused', at: '10.0.0.7', reason: expired };
    faults.checked('10.0.0.7', expired, 0);
    expect(faults.all).toEqual([]);
    for (const atMs of [1000, 2000]) faults.checked('10.0.0.7', expired, atMs);
    expect(told).toEqual([[refused]]);
    const sentence = 'no connection with the member at 10.0.0.7: its certificate has expired';
    expect(faultSentence(faults.all[0] as StandingFault)).toBe(sentence);
    faults.checked('10.0.0.7', null, 3000);
    expect(faults.all).toEqual([]);
    for (const atMs of [4000, 64_000]) faults.checked('10.0.0.7', expired, atMs);
    faults.tick(200_000);
    expect(faults.all).toEqual([refused]);
    faults.tick(300_000);
    expect(faults.all).toEqual([]);
  });

  it('do not include claims far apart, which come from a member that restarted', () => {
    const { faults } = watched();
    for (let atMs = 0; atMs < 400_000; atMs += 40_000) {
      faults.tick(atMs);
      faults.claimed(2, null, atMs);
    }
    expect(faults.all).toEqual([]);
  });
});
