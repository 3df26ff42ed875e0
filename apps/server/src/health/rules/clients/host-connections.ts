import { count, plain } from '@vivarium/base';
import { connectionsByHost } from '../../../source/sessions/connections-by-host.ts';
import { diagnostic, inServerLog } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft, type RuleClock } from '../../engine/rule.ts';
import type { MemberIdentity } from '../../engine/subjects.ts';
import { aboutClient, aboutMember } from '../../engine/subjects.ts';
import { conf, cons } from '../../facts/commands.ts';
import { counterIncrease } from '../../facts/member-history.ts';
import { metric, mntr } from '../../facts/mntr.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { isServing, notReported, statusWithCounters } from '../../facts/status.ts';
import { aboutWriters, type LogFacts, sortedUnique } from '../logs/logged.ts';
import { portOf, processesOf } from './busy-hosts.ts';
import { localize } from './localize.ts';
import { locksUsOut, loggedRefusals, REFUSED_MIN, WINDOW_MS } from './own-host.ts';

/** Default of `maxClientCnxns`. */
const USUAL_LIMIT = 60;

export const hostConnections = defineRule({
  id: 'host-connections',
  area: 'clients',
  level: 'soon',
  title: localize((t) => t.hostConnections.title),
  when: 'a host uses at least this percentage of `maxClientCnxns` on one member, or a member keeps rejecting connections',
  limit: 80,
  needs: { status: statusWithCounters },
  uses: { cons, conf, mntr, serverLogs },
  check({ status, serverLogs = null, cons: lists = [], conf: configs = [], mntr = [] }, context) {
    const { limit: percent, gapsOf } = context;
    const { members } = status;
    const refusedBy = (id: number): number => {
      const answer = mntr.find(({ member }) => member.id === id);
      return (
        (answer && counterIncrease(answer, (each) => metric(each, 'connection_rejected'), WINDOW_MS)?.by) ?? 0
      );
    };
    const findings: FindingDraft[] = [];
    const unlimited: MemberIdentity[] = [];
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
        findings.push({
          ...aboutClient(host),
          key: name,
          level: connections >= limit ? 'now' : 'soon',
          value: Math.round((100 * connections) / limit),
          texts: localize((t) =>
            t.hostConnections.found({ host, name, connections, limit, refused: refusedBy(id) }),
          ),
          ...processesOf([{ member }]),
        });
      }
    }
    const reported = findings.map(({ subject }) => subject.name);
    const inLogs = refusedInLogs({ status, serverLogs }, context);
    findings.push(...inLogs.filter(({ subject }) => !reported.includes(subject.name)));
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
      const isExplained = findings.some(({ key, level }) => key === name && level === 'now');
      if (isExplained || !(isRefusing || (facts.isBlocked && facts.connections >= USUAL_LIMIT))) continue;
      const texts = localize((t) => t.hostConnections.hint(facts));
      const level = !isRefusing ? 'advice' : facts.isBlocked ? 'now' : 'soon';
      findings.push({
        ...aboutMember(member),
        level,
        texts,
        ...diagnostic(`ss -Htn 'sport = :${portOf(member)}'`),
      });
    }
    const gaps = [...gapsOf(cons), ...gapsOf(conf), ...notReported('maxClientCnxns', unlimited)];
    return { findings, gaps, summary: plain(count(most)) };
  },
});

function refusedInLogs(facts: LogFacts, clock: RuleClock): FindingDraft[] {
  const all = loggedRefusals(facts, clock);
  const common = { level: 'now', ...diagnostic(inServerLog('Too many connections')) } as const;
  const found = all
    .filter((each) => !locksUsOut(each))
    .map(({ event: { client: host, limit }, where: { name }, about }) => ({
      ...(host === null ? about : aboutClient(host)),
      ...common,
      key: name,
      texts: localize((t) => t.hostConnections.logged({ host, name, limit })),
    }));
  const own = all.filter(locksUsOut);
  if (own[0] === undefined) return found;
  const { about, name } = aboutWriters(facts, own);
  const seen = {
    name,
    limit: own[0].event.limit,
    hosts: sortedUnique(own.flatMap(({ event }) => event.client ?? [])),
  };
  return [
    ...found,
    { ...about, ...common, key: 'own-host', texts: localize((t) => t.hostConnections.own(seen)) },
  ];
}
