import type { AttentionItem, SessionList } from '@vivarium/contract';
import { connectionsByHost } from '../../source/sessions/connections-by-host.ts';
import type { Check } from './check.ts';

const NEAR = 0.8;
export interface HostConnectionDeps {
  readonly sessions: () => Promise<SessionList>;
  readonly nameOf: (member: number) => string;
}

/** Finds client hosts that are close to a member's limit of connections per host. */
export function hostConnectionCheck({ sessions, nameOf }: HostConnectionDeps): Check {
  return {
    everyMs: 30_000,
    needsPage: () => true,
    async run() {
      const { sessions: all, limits } = await sessions();
      const items: AttentionItem[] = [];
      for (const [member, hosts] of connectionsByHost(all)) {
        const limit = limits?.find((each) => each.member === member)?.connections;
        if (limit === undefined) continue;
        for (const [host, connections] of hosts)
          if (connections >= NEAR * limit)
            items.push({ code: 'manyConnections', host, member, name: nameOf(member), connections, limit });
      }
      return items;
    },
  };
}
