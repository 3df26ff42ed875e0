import { hostOf, type MemberView } from '@vivarium/contract';
import { hostOf as loggedHost } from '../../../source/server-logs/java-address.ts';
import type { MissingData } from '../../engine/collector.ts';
import { diagnostic } from '../../engine/diagnostic-command.ts';
import { localizeCommon } from '../../engine/localize.ts';
import { defineRule, type FindingDraft, type RuleClock } from '../../engine/rule.ts';
import { aboutMember, namesOf } from '../../engine/subjects.ts';
import { type ElectionPort, electionPorts, isApacheVoter, isLoopback } from '../../facts/election-ports.ts';
import { type MemberLogFact, newestLogOf, serverLogs } from '../../facts/server-logs.ts';
import { isServing, statusWithCounters } from '../../facts/status.ts';
import { localize } from './localize.ts';

const RECENT_MS = 600_000;
/** After a member's start, its name may need this long to resolve everywhere, and clocks differ. */
const SETTLING_MS = 60_000;
const LISTENERS = diagnostic('ss -ltnp');

export const nextElection = defineRule({
  id: 'next-election',
  area: 'quorum',
  level: 'soon',
  title: localize((t) => t.nextElection.title),
  when: 'a voter is serving requests, but its peers cannot connect to its election port, or it could not open its quorum port',
  pendingMs: 5_000,
  needs: { status: statusWithCounters, electionPorts },
  uses: { serverLogs },
  check({ status: { members }, electionPorts: ports, serverLogs: logs }, clock) {
    const voters = members.filter((each) => isServing(each) && isApacheVoter(each));
    if (members.length < 2 || (voters.length === 0 && members.some(isServing))) return { isUnused: true };
    if (voters.length < 2) return { gaps: [{ code: 'noLeader', reason: localizeCommon((t) => t.noLeader) }] };
    const findings: FindingDraft[] = [];
    const untested: MemberView[] = [];
    for (const member of voters) {
      const port = ports.find(({ address }) => address === member.address);
      const log = newestLogOf(logs, member.id);
      const finding =
        cannotLead(member, log) ??
        fromPeers(member, port, logs ?? [], clock) ??
        fromOwnLog(member, port, log, voters) ??
        fromPorts(member, port, ports);
      if (finding !== null) findings.push({ ...aboutMember(member), ...LISTENERS, ...finding });
      else if (port?.state !== 'open') untested.push(member);
    }
    const reason = localize((t) => t.nextElection.untested(namesOf(untested)));
    const gaps: MissingData[] =
      untested.length === 0 ? [] : [{ code: 'untested', reason, members: untested.map(({ name }) => name) }];
    return { findings, gaps };
  },
});

type Finding = Pick<FindingDraft, 'texts' | 'level' | 'isGuess'> | null;

/** Only a leader listens at its quorum port, so the log of a failed attempt is the only evidence. */
function cannotLead({ name, mode }: MemberView, log: MemberLogFact | undefined): Finding {
  const at = log?.failedQuorumAddress ?? null;
  if (log === undefined || at === null || mode === 'leader') return null;
  return { texts: localize((t) => t.nextElection.cannotLead({ name, at, path: log.path })) };
}

/** Another member has failed to connect while this one was serving. */
function fromPeers(
  { name, server, uptimeMs }: MemberView,
  port: ElectionPort | undefined,
  logs: readonly MemberLogFact[],
  clock: RuleClock,
): Finding {
  const spanMs = Math.min(RECENT_MS, (uptimeMs ?? 0) - SETTLING_MS);
  for (const { path, member, problems } of logs)
    for (const { event, recentAtMs, excerpt } of problems) {
      if (event.kind !== 'peer-unreachable' || event.peerId !== server) continue;
      if (event.cause === 'refused' && port?.state === 'open') continue;
      if (!recentAtMs.some((atMs) => Math.abs(clock.nowMs - atMs) < spanMs)) continue;
      const line = excerpt.replaceAll('\n', ' ');
      return {
        texts: localize((t) => t.nextElection.byPeer({ name, peer: member?.name ?? path, path, line })),
      };
    }
  return null;
}

/** The member listens on loopback although its peers are on other machines. A sidecar may forward to it, though. */
function fromOwnLog(
  { name, address }: MemberView,
  port: ElectionPort | undefined,
  log: MemberLogFact | undefined,
  voters: readonly MemberView[],
): Finding {
  const at = log?.electionAddress ?? null;
  if (log === undefined || at === null || !isLoopback(loggedHost(at)) || port?.state === 'open') return null;
  const host = hostOf(address);
  if (isLoopback(host) || voters.every((each) => hostOf(each.address) === host)) return null;
  return { texts: localize((t) => t.nextElection.onLoopback({ name, at, path: log.path })) };
}

/** If no port is open, a firewall or a tunnel lies between Vivarium and the members, and a refusal says nothing. */
function fromPorts(
  { name, address }: MemberView,
  port: ElectionPort | undefined,
  ports: readonly ElectionPort[],
): Finding {
  const open = ports.filter(({ state }) => state === 'open').length;
  if (port?.state !== 'refused' || open === 0) return null;
  // Only on this machine can no firewall of that one member be the cause.
  const isSure = isLoopback(hostOf(address));
  const texts = localize((t) => t.nextElection.refuses({ name, at: port.at ?? '', open, isSure }));
  return isSure ? { texts } : { texts, level: 'advice', isGuess: true };
}
