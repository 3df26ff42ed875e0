import type { ZooKeeper } from '@vivarium/client';
import { type Ask, EnsembleObserver } from '@vivarium/observe';
import { expect, it, onTestFinished, vi } from 'vitest';
import { EnsembleClients } from '../../../src/source/connection/ensemble-clients.ts';
import { reporterTo } from '../../../src/source/ensemble/event-reporter.ts';
import { LeaderConfig } from '../../../src/source/ensemble/members/leader-config.ts';
import { MemberFinder } from '../../../src/source/ensemble/members/member-finder.ts';
import { type ConnectionAdvice, MembershipTracker } from '../../../src/source/ensemble/members/membership.ts';
import { ServerIds } from '../../../src/source/ensemble/members/server-ids.ts';

const SRVR = `Zookeeper version: 3.9.6\nLatency min/avg/max: 0/0/0\nReceived: 1\nSent: 0\nConnections: 1
Outstanding: 0\nZxid: 0x100000000\nMode: follower\nNode count: 5\n`;

function configOf(length: number): string {
  const lines = Array.from({ length }, (_, index) => `server.${index + 1}=zk${index + 1}:2888:3888;2181`);
  return [...lines, 'version=0'].join('\n');
}

it('reports the servers that the given member lists, until the leader lists them too', async () => {
  const ask: Ask = async (_, word) => ({ outcome: 'text', text: word === 'conf' ? 'serverId=1' : SRVR });
  const members = [{ id: 1, name: '127.0.0.1:1', host: '127.0.0.1', port: 1 }];
  const clients = Object.defineProperty(EnsembleClients.plain(members), 'ask', { value: ask });
  vi.spyOn(clients.resolver, 'forStatus').mockResolvedValue([]);
  vi.spyOn(MemberFinder.prototype, 'find').mockImplementation(async (_, given) => ({ found: [], given }));
  const leaderConfig = vi.spyOn(LeaderConfig.prototype, 'of').mockResolvedValue(configOf(3));
  const session = {
    state: { name: 'connected' },
    getConfig: async () => ({ data: Buffer.from(configOf(5)) }),
  };
  const observer = new EnsembleObserver({ members: [...members], ask, pollIntervalMs: 2 });
  let advice: ConnectionAdvice = {};
  const membership = new MembershipTracker({
    ...{ members, follows: true, clients, observer, report: reporterTo(observer) },
    client: () => session as unknown as ZooKeeper,
    serverIds: new ServerIds(clients),
    onAdvice(next) {
      advice = next;
    },
  });
  onTestFinished(() => {
    membership.stop();
    observer.stop();
    vi.restoreAllMocks();
  });
  observer.start();
  await membership.refresh();
  expect(advice.uncountedServers).toEqual([4, 5].map((sid) => ({ sid, host: `zk${sid}` })));
  leaderConfig.mockResolvedValue(configOf(5));
  await membership.refresh();
  expect(advice.uncountedServers).toBeUndefined();
});
