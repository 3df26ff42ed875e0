import { describe, expect, it } from 'vitest';
import {
  busiestHosts,
  expiringFirst,
  mostEphemerals,
} from '../../../src/features/sessions/session-rankings.ts';
import { sessionView } from './session-view.ts';

describe('answers about all sessions', () => {
  it('name the clients that expire first, without Vivarium’s own', () => {
    const sessions = [
      sessionView({ alias: 's-b', expiresMs: 9_000 }),
      sessionView({ alias: 's-a', expiresMs: 8_000 }),
      sessionView({ alias: 's-own', expiresMs: 7_000, own: true }),
      sessionView({ alias: 's-unknown', expiresMs: null }),
    ];
    expect(expiringFirst(sessions).map(({ alias }) => alias)).toEqual(['s-a', 's-b']);
  });

  it('name the sessions with most ephemeral nodes, without those that own none', () => {
    const sessions = [0, 3, null, 8].map((ephemeralCount) =>
      sessionView({ alias: `s-${ephemeralCount}`, ephemeralCount }),
    );
    expect(mostEphemerals(sessions).map(({ alias }) => alias)).toEqual(['s-8', 's-3']);
  });

  it('count the connections of each host', () => {
    const sessions = ['b:1', 'a:1', 'a:2', '[::1]:5', null].map((address) => sessionView({ address }));
    expect(busiestHosts(sessions)).toEqual([
      { host: 'a', count: 2, used: null, isNearLimit: false },
      { host: '::1', count: 1, used: null, isNearLimit: false },
      { host: 'b', count: 1, used: null, isNearLimit: false },
    ]);
  });

  it('compare hosts with the limit of each member, and put those near it first', () => {
    const at = (address: string, member: number, count: number) =>
      Array.from({ length: count }, () => sessionView({ address, member }));
    const sessions = [...at('a:1', 1, 10), ...at('a:1', 2, 10), ...at('b:1', 1, 17)];
    const limits = [1, 2].map((member) => ({ member, connections: 20 }));
    const hosts = busiestHosts(sessions, limits);
    expect(hosts).toEqual([
      { host: 'b', count: 17, used: 0.85, isNearLimit: true },
      { host: 'a', count: 20, used: 0.5, isNearLimit: false },
    ]);
  });
});
