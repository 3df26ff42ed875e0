import { count, plain } from '@vivarium/base';
import { connectionsByHost } from '../../../source/sessions/connections-by-host.ts';
import { inServerLog, lookAt } from '../../engine/look.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import type { MemberName } from '../../engine/subjects.ts';
import { aboutClient, aboutMember } from '../../engine/subjects.ts';
import { conf, cons } from '../../facts/commands.ts';
import { rise } from '../../facts/member-history.ts';
import { metric, mntr } from '../../facts/mntr.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { isServing, notReported, status } from '../../facts/status.ts';
import { isRecent, type LogFacts, logged } from '../logs/logged.ts';
import { portOf, processesOf } from './busy-hosts.ts';
import { say } from './say.ts';

/** Default of `maxClientCnxns`. */
const USUAL_LIMIT = 60;
const WINDOW_MS = 60_000;
/** This many refused connections within `WINDOW_MS` are a finding. */
const REFUSED_MIN = 3;

export const hostConnections = defineRule({
  id: 'host-connections',
  level: 'soon',
  title: say((t) => t.hostConnections.title),
  when: 'a host has at least this percentage of the connections that `maxClientCnxns` allows at one member, or a member keeps refusing connections',
  limit: 80,
  needs: { status },
  uses: { cons, conf, mntr, serverLogs },
  check(
    { status, serverLogs = null, cons: lists = [], conf: configs = [], mntr = [] },
    { limit: percent, gapsOf, nowMs },
  ) {
    const { members } = status;
    const refusedBy = (id: number): number => {
      const answer = mntr.find(({ member }) => member.id === id);
      return (answer && rise(answer, (each) => metric(each, 'connection_rejected'), WINDOW_MS)?.by) ?? 0;
    };
    const found: FindingDraft[] = [];
    const unlimited: MemberName[] = [];
    let most = 0;
    for (const { member, value: lines } of lists) {
      const settings = configs.find((each) => each.member.id === member.id)?.value;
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
          words: say((t) =>
            t.hostConnections.found({ host, name, connections, limit, refused: refusedBy(id) }),
          ),
          ...processesOf([{ member }]),
        });
      }
    }
    const reported = found.map(({ subject }) => subject.name);
    const inLogs = refusedInLogs({ status, serverLogs }, nowMs);
    found.push(...inLogs.filter(({ subject }) => !reported.includes(subject.name)));
    // Without a host at the limit, the member's totals are the only hint.
    const blocked = gapsOf(cons).flatMap((gap) => (gap.setting === undefined ? [] : (gap.members ?? [])));
    for (const member of members.filter(isServing)) {
      const { name, connections } = member;
      const facts = {
        name,
        connections: connections ?? 0,
        refused: refusedBy(member.id),
        isBlocked: blocked.includes(name),
      };
      const isRefusing = facts.refused >= REFUSED_MIN;
      const isExplained = found.some(({ key, level }) => key === name && level === 'now');
      if (isExplained || !(isRefusing || (facts.isBlocked && facts.connections >= USUAL_LIMIT))) continue;
      const words = say((t) => t.hostConnections.hint(facts));
      const level = !isRefusing ? 'advice' : facts.isBlocked ? 'now' : 'soon';
      found.push({ ...aboutMember(member), level, words, ...lookAt(`ss -Htn 'sport = :${portOf(member)}'`) });
    }
    const gaps = [...gapsOf(cons), ...gapsOf(conf), ...notReported('maxClientCnxns', unlimited)];
    return { found, gaps, summary: plain(count(most)) };
  },
});

/** Returns the refusals that the members' logs show. These name the host even if only `srvr` is allowed. */
function refusedInLogs(facts: LogFacts, nowMs: number): FindingDraft[] {
  return logged(facts, 'too-many-connections')
    .filter((each) => !each.isOver && isRecent(each, nowMs, WINDOW_MS, REFUSED_MIN))
    .map(({ event: { client: host, limit }, where: { name }, about }) => ({
      ...(host === null ? about : aboutClient(host)),
      key: name,
      level: 'now',
      words: say((t) => t.hostConnections.logged({ host, name, limit })),
      ...lookAt(inServerLog('Too many connections')),
    }));
}
