import { expect, it } from 'vitest';
import { QuorumConfiguration } from '../../src/quorum/configuration.ts';
import type { Membership } from '../../src/quorum/membership.ts';
import { laterConfiguration } from '../../src/quorum/read-reconfiguration.ts';

function membership(version: number, ...sids: number[]): Membership {
  const address = { host: '127.0.0.1', quorumPort: 2888, electionPort: 3888, client: null };
  const members = sids.map((sid) => [sid, { ...address, sid, role: 'participant' as const }] as const);
  return { members: new Map(members), version, groups: null };
}

function configuration(current: Membership, proposed: Membership | null = null) {
  const stored: string[] = [];
  const made = new QuorumConfiguration(1, current, proposed, ({ name, version }) =>
    stored.push(`${name} ${version}`),
  );
  return { made, stored };
}

it('RC1 needs a quorum of both configurations until the later one is committed', () => {
  const { made, stored } = configuration(membership(1, 1, 2, 3));
  made.propose(membership(2, 3, 4, 5));
  expect([made.isQuorum([1, 2]), made.isQuorum([4, 5]), made.isQuorum([2, 3, 4])]).toEqual([
    false,
    false,
    true,
  ]);
  expect([...made.members.keys()].sort()).toEqual([1, 2, 3, 4, 5]);
  expect(made.version).toBe(1);
  expect(made.commit(membership(2, 3, 4, 5))).toBe(true);
  expect([made.isQuorum([1, 2, 3]), made.isQuorum([4, 5])]).toEqual([false, true]);
  expect(stored).toEqual(['proposed 2', 'committed 2']);
});

it('RC1 keeps a proposed configuration over a restart, unless it is in force by then', () => {
  expect(configuration(membership(1, 1, 2, 3), membership(2, 4)).made.isQuorum([1, 2])).toBe(false);
  expect(configuration(membership(2, 1, 2, 3), membership(2, 4)).made.isQuorum([1, 2])).toBe(true);
});

it('RC2 drops a proposed configuration that the next leader does not know', () => {
  const { made } = configuration(membership(1, 1, 2, 3), membership(9, 4));
  made.propose(membership(1, 1, 2, 3));
  expect(made.proposed).toBeNull();
  expect(made.isQuorum([1, 2])).toBe(true);
});

it('RC3 ignores configurations that are not later, or that name no voter', () => {
  const { made, stored } = configuration(membership(5, 1, 2, 3));
  expect(made.commit(membership(5, 4))).toBe(false);
  expect(made.commit(membership(4, 4))).toBe(false);
  expect(stored).toEqual([]);
  expect(laterConfiguration('server.1=a:1:2:participant\nversion=5', 5)).toBeNull();
  expect(laterConfiguration('server.1=a:1:2:observer\nversion=6', 5)).toBeNull();
  expect(laterConfiguration('server.1=a:1:2:participant\nversion=6', 5)?.members.size).toBe(1);
});
