import { reasonText } from '@vivarium/base';
import {
  isDownUnlessRestarted,
  isPartlySeen,
  isSilent,
  isStoppedOnRequest,
  lacksOtherAddresses,
} from '@vivarium/timeline';
import { isBeforeLogin } from '../../../source/connection/diagnose.ts';
import { LAST_ERRORS } from '../../engine/diagnostic-command.ts';
import { localizeCommon } from '../../engine/localize.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutEnsemble, namesOf } from '../../engine/subjects.ts';
import type { MemberState } from '../../facts/member-state.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { acceptsWrites, isUnresolved, type StatusFact, status, unansweredGaps } from '../../facts/status.ts';
import { mayBeAtLimit } from '../clients/own-host.ts';
import { diagnosisOf } from './diagnosis.ts';
import { localize } from './localize.ts';

export const noLeader = defineRule({
  id: 'no-leader',
  area: 'quorum',
  level: 'now',
  title: localize((t) => t.noLeader.title),
  when: 'there is no leader, or the ensemble’s status is unknown',
  pendingMs: 5_000,
  alert: { forMs: 10_000, resolveAfterMs: 5_000 },
  isOutage: true,
  command: LAST_ERRORS,
  needs: { status },
  uses: { serverLogs },
  check({ status: fact, serverLogs: logs }) {
    const { members, standing, isStarting } = fact;
    const { verdict } = standing;
    const { kind } = verdict;
    if (acceptsWrites(verdict) && !isPartlySeen(verdict)) return {};
    if (verdict.kind === 'unknown' && verdict.isBlocked) return { gaps: unansweredGaps('srvr', members) };
    if (kind === 'unknown' || kind === 'leaderUnseen' || isStarting)
      return { gaps: [{ code: 'noLeader', reason: localizeCommon((t) => t.noLeader), isPending: true }] };
    // The usual alert speaks of a leader, which a single server does not have.
    const isUnobserved = isPartlySeen(verdict) || members.length === 1;
    const general = textsOf(fact);
    const texts = members.every((each) => mayBeAtLimit(each, fact, logs))
      ? localize((t, language) => {
          const { text, fix } = t.maybeAtLimit;
          const rest = general[language].fix.replace(fix, '').trim();
          return {
            ...general[language],
            text,
            fix: [fix, rest].join(language === 'zh' ? '' : ' ').trim(),
          };
        })
      : general;
    return { findings: [{ ...aboutEnsemble(members), texts, isUnobserved }] };
  },
});

function textsOf({
  members,
  standing: { verdict },
  client: { problem },
  configuredIn,
  kubeTarget,
}: StatusFact): FindingDraft['texts'] {
  const isUncertain = isPartlySeen(verdict);
  const down = members.filter(isSilent);
  const silent = namesOf(down);
  const electing = namesOf(members.filter((each) => !isSilent(each) && each.mode === 'looking'));
  const isEnough = !isUncertain && ((verdict.kind === 'electing' && !verdict.unobserved) || silent === '');
  // A problem that says that a server responds is from before the outage.
  const isDiagnosed = problem !== undefined && isBeforeLogin(problem) && problem.kind !== 'notServing';
  return localize(({ noLeader: t, embedded }, language) => {
    if (lacksOtherAddresses(verdict, members)) {
      const alone = t.alone(namesOf(members));
      return { ...alone, fix: (kubeTarget === undefined ? t.giveOthers : t.checkPods) + alone.fix };
    }
    const why = reasonsOf(down).map((reason) => reasonText(reason)[language]);
    const texts =
      verdict.kind === 'unreachable' || down.length === members.length
        ? t.unreachable({
            silent,
            why,
            isUncertain,
            hasGoneDown: isDownUnlessRestarted(verdict, members),
            isSingle: members.length === 1,
            diagnosis: isDiagnosed ? diagnosisOf(problem, language, configuredIn) : null,
            isUnresolved: members.some(isUnresolved),
          })
        : members.length === 1 && !isUncertain
          ? t.alone(namesOf(members))
          : t.found({ silent, why, electing, isEnough, isUncertain });
    return members.some((each) => each.embedded) ? { ...texts, fix: embedded } : texts;
  });
}

/** Returns one reason of each kind for which polls fail. */
function reasonsOf(members: readonly MemberState[]): NonNullable<MemberState['reason']>[] {
  const all = members.flatMap(({ reason }) => (reason === null || isStoppedOnRequest(reason) ? [] : reason));
  return all.filter((reason) => all.find(({ code }) => code === reason.code) === reason);
}
