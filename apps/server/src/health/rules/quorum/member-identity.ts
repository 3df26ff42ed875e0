import { hostOf } from '@vivarium/contract';
import { diagnostic } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutEnsemble, aboutMember, namesOf } from '../../engine/subjects.ts';
import { conf } from '../../facts/commands.ts';
import { type ElectionServerLine, isWildcard, serverLines } from '../../facts/election-ports.ts';
import type { MemberState } from '../../facts/member-state.ts';
import { newestLogOf, serverLogs } from '../../facts/server-logs.ts';
import { isServing, status } from '../../facts/status.ts';
import { localize } from './localize.ts';

const SERVER_LINES = diagnostic("grep '^server\\.' zoo.cfg");

export const memberIdentity = defineRule({
  id: 'member-identity',
  area: 'quorum',
  level: 'soon',
  title: localize((t) => t.memberIdentity.title),
  when: 'two members have the same myid, or a server line points to a machine other than the member with that ID',
  pendingMs: 5_000,
  needs: { status },
  uses: { conf, serverLogs },
  check({ status: { members, standing }, conf: answers, serverLogs: logs }, { gapsOf }) {
    if (logs === null || members.length < 2) return { isUnused: true };
    const claims = members.flatMap((member) => {
      const settings = answers?.find((each) => each.member.id === member.id)?.value;
      // An answer to `conf` can be minutes old, and a member that does not serve gives none.
      const logged = isServing(member) && settings ? null : newestLogOf(logs, member.id)?.identity?.serverId;
      const sid = logged ?? Number(settings?.get('serverId'));
      return sid >= 0 && member.mode !== 'standalone' ? [{ member, sid, settings }] : [];
    });
    const findings: FindingDraft[] = [];
    for (const sid of new Set(claims.map((each) => each.sid))) {
      const holders = claims.filter((each) => each.sid === sid).map(({ member }) => member);
      const isReported = standing.reasons.some((each) => each.kind === 'sidTwice' && each.sid === sid);
      // Two addresses at which a member serves with one id are usually two names of one server.
      if (holders.length < 2 || isReported || holders.every(isServing)) continue;
      const texts = localize((t) => t.memberIdentity.twice(sid, namesOf(holders)));
      findings.push({ ...aboutEnsemble(holders), key: `myid=${sid}`, level: 'now', texts });
    }
    for (const { member, sid, settings } of claims) {
      const texts =
        settings && isServing(member) && wrongLine(member, sid, [...serverLines(settings).values()], members);
      if (texts) findings.push({ ...aboutMember(member), ...SERVER_LINES, texts });
    }
    return { findings, gaps: gapsOf(conf) };
  },
});

function wrongLine(
  { id, name, address }: MemberState,
  sid: number,
  lines: readonly ElectionServerLine[],
  members: readonly MemberState[],
): FindingDraft['texts'] | null {
  const own = lines.find((line) => line.sid === sid);
  if (own === undefined) return null;
  const whereOf = ({ host, electionPort }: ElectionServerLine): string => `${host}:${electionPort}`;
  for (const line of lines.filter((each) => each !== own)) {
    const twin = lines.find((each) => each !== line && whereOf(each) === whereOf(line));
    const values = { name, sid: line.sid, at: whereOf(line) };
    if (twin !== undefined)
      return localize((t) => t.memberIdentity.sameAddress({ ...values, twin: twin.sid }));
    if (isWildcard(line.host) && line.electionPort === own.electionPort)
      return localize((t) => t.memberIdentity.dialsItself(values));
  }
  const hosts = members.map((each) => hostOf(each.address));
  const other = members.find((each) => each.id !== id && hostOf(each.address) === own.host);
  const listed = lines.find(({ host }) => host === hostOf(address));
  if (new Set(hosts).size < hosts.length || other === undefined || listed === undefined) return null;
  return localize((t) => t.memberIdentity.swapped({ name, sid, other: other.name, listed: listed.sid }));
}
