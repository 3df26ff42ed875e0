import { plain, reasonText } from '@vivarium/base';
import { hostOf } from '@vivarium/contract';
import {
  isAnswering,
  isSilent,
  isStoppedOnRequest,
  isUnreachable,
  isVoter,
  marginOf,
  stateName,
} from '@vivarium/timeline';
import { LAST_ERRORS } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutEnsemble, aboutMember, namesOf } from '../../engine/subjects.ts';
import type { MemberState } from '../../facts/member-state.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import {
  isAwaited,
  isServing,
  isUnresolved,
  isUnseen,
  missedUnseen,
  type StatusFact,
  status,
  unansweredGaps,
} from '../../facts/status.ts';
import { mayBeAtLimit } from '../clients/own-host.ts';
import { localize } from './localize.ts';

/** Grace period for a member that times out, ms: its machine may be busy or just back from sleep. */
const SLOW_MS = 15_000;

export const memberSilent = defineRule({
  id: 'member-silent',
  area: 'quorum',
  level: 'now',
  title: localize((t) => t.memberSilent.title),
  when: 'a member is down or unreachable from Vivarium; the delay is 15 s if it accepts connections and the other members have not dropped it',
  // Enough for a member to restart or join.
  pendingMs: 5_000,
  alert: { forMs: 60_000, resolveAfterMs: 10_000 },
  isOutage: true,
  command: LAST_ERRORS,
  needs: { status },
  uses: { serverLogs },
  check({ status: fact, serverLogs: logs }) {
    const { members } = fact;
    const unknown = members.filter((each) => !isAnswering(each) && !isSilent(each));
    return {
      findings: [
        ...members.filter(isSilent).map((each) => silence(each, fact, mayBeAtLimit(each, fact, logs))),
        ...missingFollowers(fact),
      ],
      gaps: unansweredGaps('srvr', unknown).map((gap) => ({ ...gap, isPending: unknown.some(isAwaited) })),
      summary: plain(`${members.length}/${members.length}`),
    };
  },
});

function silence(member: MemberState, fact: StatusFact, isLimitLikely: boolean): FindingDraft {
  const { standing } = fact;
  const { name, reason } = member;
  const losable = marginOf(standing.verdict);
  const isUnobserved = isUnreachable(member);
  const isCounted = isUnobserved && isCountedByOthers(member, fact);
  const state = stateName(member.condition);
  const texts = localize((t, language) => {
    const why = reason === null || isStoppedOnRequest(reason) ? null : reasonText(reason)[language];
    const text = t.memberSilent.found({ name, state, why, losable });
    return {
      ...text,
      ...(isUnobserved ? t.memberSilent.unreachable(isCounted) : {}),
      ...(isUnresolved(member) ? t.memberSilent.unresolved(hostOf(member.address)) : {}),
      ...(isUnobserved && isLimitLikely ? { fix: t.maybeAtLimit.fix } : {}),
      ...(member.embedded
        ? { fix: member.condition.state === 'down' ? t.startEmbedded(name) : t.embedded }
        : {}),
    };
  });
  return {
    ...aboutMember(member),
    texts,
    // A member that the others have left out is more than slow.
    ...(reason?.code === 'noAnswer' && member.condition.reason !== 'leftOut' ? { pendingMs: SLOW_MS } : {}),
    isUnobserved,
    level: isCounted ? 'soon' : 'now',
  };
}

/** Whether the others have not lost a voter: they all follow, so it must lead, or their leader misses nobody. */
function isCountedByOthers(member: MemberState, fact: StatusFact): boolean {
  // Followers notice a dead leader only after syncLimit ticks. Until then the verdict is uncertain.
  if (!isVoter(member) || 'isUncertain' in fact.standing.verdict) return false;
  if (fact.standing.verdict.kind !== 'leaderUnseen') return member.condition.reason === 'countedByLeader';
  const others = fact.members.filter((each) => each !== member && isVoter(each));
  return others.every((each) => isServing(each) && each.mode === 'follower');
}

/** Finds followers that the leader misses among the voters that are not polled, as behind one forwarded port. */
function missingFollowers(fact: StatusFact): FindingDraft[] {
  const unpolled = fact.members.filter((each) => isVoter(each) && isUnseen(each));
  const n = missedUnseen(fact) ?? 0;
  if (unpolled.length === 0 || n <= 0) return [];
  const texts = localize((t) => t.memberSilent.missing(n, namesOf(unpolled)));
  const someOf = { names: unpolled.map((each) => aboutMember(each).subject.name), n };
  return [{ ...aboutEnsemble(fact.members), someOf, texts, isUnobserved: true, pendingMs: SLOW_MS }];
}
