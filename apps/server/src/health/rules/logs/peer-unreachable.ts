import { isSilent } from '@vivarium/timeline';
import { defineRule, type FindingDraft, type RuleClock } from '../../engine/rule.ts';
import { aboutMember } from '../../engine/subjects.ts';
import type { MemberState } from '../../facts/member-state.ts';
import { newestLogOf, serverLogs } from '../../facts/server-logs.ts';
import { isServing, status } from '../../facts/status.ts';
import { localize } from './localize.ts';
import {
  aboutWriters,
  type LogFacts,
  type LogFindingInput,
  loggedProblems,
  logRuleOutcome,
  sortedUnique,
  unresolvedProblems,
} from './logged.ts';

/** An electing member calls the others at least once a minute, and each call makes them dial it. */
const DIALLED_MS = 90_000;
/** Attempts this soon after the start of an election may be for a member that had just stopped. */
const ELECTION_MS = 10_000;

const isElecting = (member: MemberState): boolean => !isSilent(member) && !isServing(member);

/** Returns the entries in which serving members keep failing to connect to a member that is electing. */
export function failedDialsTo(
  facts: LogFacts,
  target: MemberState,
  clock: RuleClock,
): LogFindingInput<'peer-unreachable'>[] {
  const id = target.server ?? newestLogOf(facts.serverLogs, target.id)?.identity?.serverId;
  if (!id || !isElecting(target)) return [];
  return loggedProblems(facts, 'peer-unreachable').filter(({ member, event, recentAtMs }) => {
    if (member === null || !isServing(member) || event.peerId !== id) return false;
    const { trouble, lagMs = 0 } = newestLogOf(facts.serverLogs, member.id) ?? {};
    const electedMs = Math.max(
      ...[...(trouble?.starts ?? []), ...(trouble?.elections ?? [])].map(({ at }) => at),
    );
    const since = recentAtMs.filter((atMs) => atMs > electedMs + lagMs + ELECTION_MS);
    return since.length >= 2 && since.some((atMs) => clock.nowMs - atMs < DIALLED_MS);
  });
}

function unreachedBy(
  all: readonly LogFindingInput<'peer-unreachable'>[],
  target: MemberState,
): FindingDraft[] {
  const name = sortedUnique(all.map(({ where }) => where.name)).join(', ');
  return all.slice(-1).map(({ where, event: { address, cause } }) => ({
    ...aboutMember(target),
    texts: localize(({ peerUnreachable: t }) => ({
      ...t.found({ ...where, addresses: address, cause }),
      ...t.inbound({ ...where, name, target: target.name, address }),
    })),
  }));
}

export const peerUnreachable = defineRule({
  id: 'peer-unreachable',
  area: 'quorum',
  level: 'now',
  title: localize((t) => t.peerUnreachable.title),
  when: 'a member has been running without serving requests for 10 s, and the logs show that it cannot connect to other members or that they cannot connect to it',
  // Members that start together log this until the last one listens.
  pendingMs: 10_000,
  command: 'nc -z -v HOST PORT',
  needs: { status, serverLogs },
  check(facts, clock) {
    // A peer that cannot start is the cause, and has its own finding.
    const isExplained =
      unresolvedProblems(facts, 'cannot-load', 'epoch-files', 'oversized-transaction', 'cannot-listen')
        .length > 0;
    const all = unresolvedProblems(facts, 'peer-unreachable').filter(
      ({ member, isPasted }) =>
        isPasted || (!isExplained && (member === null ? facts.status.members : [member]).some(isElecting)),
    );
    const { about, name } = aboutWriters(facts, all);
    const addresses = sortedUnique(all.map(({ event }) => event.address)).join(', ');
    const shown = all.find(({ event }) => event.cause === 'unresolved') ?? all[0];
    const findings = (shown === undefined ? [] : [shown]).map(
      ({ where, event: { cause } }): FindingDraft => ({
        ...about,
        texts: localize((t) => t.peerUnreachable.found({ ...where, name, addresses, cause })),
      }),
    );
    const unreached = facts.status.members
      .filter(({ id }) => !isExplained && !all.some(({ member }) => member?.id === id))
      .flatMap((target) => unreachedBy(failedDialsTo(facts, target, clock), target));
    return logRuleOutcome(facts, [...findings, ...unreached]);
  },
});
