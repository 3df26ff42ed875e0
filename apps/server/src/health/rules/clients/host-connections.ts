import { connectionsByHost } from '../../../source/sessions/connections-by-host.ts';
import { defineRule, type Found } from '../../engine/rule.ts';
import type { MemberName } from '../../engine/subjects.ts';
import { aboutClient } from '../../engine/subjects.ts';
import { count, plain } from '../../engine/texts.ts';
import { conf, cons } from '../../facts/commands.ts';
import { notReported } from '../../facts/status.ts';
import { say } from './say.ts';

export const hostConnections = defineRule({
  id: 'host-connections',
  level: 'soon',
  title: say((t) => t.hostConnections.title),
  when: 'a host has at least this percentage of the connections that `maxClientCnxns` allows at one member',
  limit: 80,
  needs: { cons, conf },
  check({ cons, conf }, { limit: percent }) {
    const found: Found[] = [];
    const unlimited: MemberName[] = [];
    let most = 0;
    for (const { member, value: lines } of cons) {
      const settings = conf.find((each) => each.member.id === member.id)?.value;
      const limit = Number(settings?.get('maxClientCnxns'));
      if (settings !== undefined && !(limit >= 0)) unlimited.push(member);
      const { id, name } = member;
      const hosts = connectionsByHost(lines.map(({ address }) => ({ member: id, address })));
      for (const [host, connections] of hosts.get(id) ?? []) {
        most = Math.max(most, connections);
        if (!(limit > 0) || 100 * connections < percent * limit) continue;
        found.push({
          ...aboutClient(host),
          key: name,
          level: connections >= limit ? 'now' : 'soon',
          value: Math.round((100 * connections) / limit),
          words: say((t) => t.hostConnections.found({ host, name, connections, limit })),
          item: () => ({ code: 'manyConnections', host, member: id, name, connections, limit }),
        });
      }
    }
    return { found, gaps: notReported('maxClientCnxns', unlimited), summary: plain(count(most)) };
  },
});
