import type { MemberView } from '@vivarium/contract';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { isServing, isSilent, status } from '../../facts/status.ts';
import { aboutWriters, distinct, outcome, unresolved } from './logged.ts';
import { say } from './say.ts';

const isElecting = (member: MemberView): boolean => !isSilent(member) && !isServing(member);

export const peerUnreachable = defineRule({
  id: 'peer-unreachable',
  level: 'now',
  title: say((t) => t.peerUnreachable.title),
  when: 'a member runs without serving for 10 s, and its log says that it cannot connect to other members',
  // Members that start together log this until the last one listens.
  holdMs: 10_000,
  command: 'nc -z -v HOST PORT',
  needs: { status, serverLogs },
  check(facts) {
    // A peer that cannot start is the cause, and has its own finding.
    const isExplained =
      unresolved(facts, 'cannot-load', 'epoch-files', 'oversized-transaction', 'cannot-listen').length > 0;
    const all = unresolved(facts, 'peer-unreachable').filter(
      ({ member, isPasted }) =>
        isPasted || (!isExplained && (member === null ? facts.status.members : [member]).some(isElecting)),
    );
    const { about, name } = aboutWriters(facts, all);
    const addresses = distinct(all.map(({ event }) => event.address)).join(', ');
    const shown = all.find(({ event }) => event.cause === 'unresolved') ?? all[0];
    const found = (shown === undefined ? [] : [shown]).map(
      ({ where, event: { cause } }): FindingDraft => ({
        ...about,
        words: say((t) => t.peerUnreachable.found({ ...where, name, addresses, cause })),
      }),
    );
    return outcome(facts, found);
  },
});
