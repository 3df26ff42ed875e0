import { STALL_MS } from '../../../source/server-logs/log-event.ts';
import type { MissingData } from '../../engine/collector.ts';
import { diagnostic } from '../../engine/diagnostic-command.ts';
import { measured } from '../../engine/measured.ts';
import { defineRule, type FindingDraft, type RuleOutcome } from '../../engine/rule.ts';
import { aboutEnsemble, aboutMember } from '../../engine/subjects.ts';
import { ensemblePast } from '../../facts/ensemble-past.ts';
import { freezeOf } from '../../facts/freezes.ts';
import { counterIncrease, type MemberAnswer } from '../../facts/member-history.ts';
import { type Metrics, metric, mntr, summaryMetric } from '../../facts/mntr.ts';
import { outages } from '../../facts/outages.ts';
import { longestWait, POLLS_RETENTION_MS, polls, stallsIn } from '../../facts/polls.ts';
import { stallOf, stalls } from '../../facts/stalls.ts';
import { notReported } from '../../facts/status.ts';
import { localize } from './localize.ts';
import { frozenFinding, stallFinding } from './stall-finding.ts';

const PAUSES = 'jvm_pause_time_ms';
const WINDOW_MS = 90_000;
/** The monitor also adds up the many short delays of a busy machine. They count only beside a pause this long, ms. */
const LONG_MS = 1_000;
const COLLECTIONS = diagnostic('jstat -gcutil $(pgrep -f QuorumPeerMain) 1000');
/** `doctor` waits for a second stall for this many polls. */
const AWAITED_POLLS = 20;

/** Needs `jvm.pause.monitor=true`. Without it, late answers can show pauses, but cannot rule them out. */
export const memberPauses = defineRule({
  id: 'member-pauses',
  area: 'latency',
  level: 'now',
  title: localize((t) => t.memberPauses.title),
  when: 'the percentage of time that a member is paused exceeds the limit, or one pause lasts 4 s; without the pause monitor, it responds 1 s late twice in 2 min or 4 s late once (Advice if all members do)',
  limit: 8,
  needs: { polls },
  uses: { mntr, stalls, outages, ensemblePast },
  check({ polls, mntr: answers = [], stalls: stalled, ...incidents }, { limit, gapsOf, waitMs, startedMs }) {
    if (polls.length === 0) return { isUnused: true };
    const findings: FindingDraft[] = [];
    const gaps: MissingData[] = [];
    let most = 0;
    // If all members answer late, the way to them is the likelier cause.
    const sharedMs = Math.min(...polls.map((each) => longestWait(each.polls)));
    const isLink = polls.length > 1 && sharedMs >= STALL_MS;
    let isMonitored = true;
    for (const { member, polls: recent } of polls) {
      const { name } = member;
      const answer = answers.find((each) => each.member.id === member.id);
      const samples = answer === undefined ? null : summaryMetric(answer.value, PAUSES, 'count');
      const late = stallsIn(recent);
      const freeze = freezeOf(incidents, member, recent[0]?.atMs ?? 0, recent.at(-1)?.atMs ?? 0);
      // The polls before a member's first answer count only if an earlier run saw it freeze.
      const wasFrozen = freeze !== undefined && freeze.period.fromMs < startedMs;
      const waitedMs = Math.max(longestWait(recent), ...(wasFrozen ? late : []));
      isMonitored &&= (samples ?? 0) > 0;
      if (answer !== undefined && samples !== null && samples > 0) {
        const pauses = pausesOf(answer);
        most = Math.max(most, pauses?.percent ?? 0);
        const stall = stallOf(stalled, member, 'pause');
        if (pauses !== null && (pauses.isHarmful || (pauses.isLong && pauses.percent > limit))) {
          const texts = localize((t) => t.memberPauses.monitored({ name, ...pauses }));
          findings.push({ ...aboutMember(member), value: Math.round(pauses.percent), texts, ...COLLECTIONS });
        } else if (stall !== undefined) findings.push({ ...stallFinding(stall), ...COLLECTIONS });
        else if (pauses === null)
          gaps.push({
            code: 'measuring',
            reason: localize((t) => t.memberPauses.measuring(name)),
            members: [name],
          });
      } else if (late.length > 1 || (late.length === 1 && waitedMs >= STALL_MS && !isLink)) {
        const texts = localize((t) => t.memberPauses.late(name, late.length, Math.max(...late)));
        // This finding sends the alert for the member's slow requests too, so it must name the failover.
        const measurement = stallOf(stalled, member, 'request');
        const finding =
          late.length === 1 && freeze?.failover
            ? frozenFinding(member, freeze, measurement?.afterMs == null ? null : measurement)
            : { ...aboutMember(member), texts, ...COLLECTIONS };
        findings.push({ ...finding, level: late.length > 1 ? 'now' : 'soon' });
      } else if (
        stallsIn(recent.slice(-AWAITED_POLLS)).length === 1 &&
        waitMs(POLLS_RETENTION_MS) < POLLS_RETENTION_MS
      ) {
        // A short run of `doctor` waits a little longer for a second stall.
        gaps.push({
          code: 'lateOnce',
          reason: localize((t) => t.memberPauses.lateOnce(name)),
          members: [name],
          isPending: true,
        });
      } else if (answer === undefined) gaps.push(...gapsOf(mntr));
      else if (samples === null) gaps.push(...notReported(PAUSES, [member]));
      else
        gaps.push({
          code: 'off',
          reason: localize((t) => t.memberPauses.off(name)),
          members: [name],
          setting: 'jvm.pause.monitor=true',
        });
    }
    if (isLink && !isMonitored && findings.length === 0)
      findings.push({
        ...aboutEnsemble(polls.map(({ member }) => member)),
        level: 'advice',
        isGuess: true,
        value: Math.round(sharedMs),
        texts: localize((t) => t.memberPauses.allLate(sharedMs)),
      });
    // The gaps hide nothing: answers to the polls refute a finding, also without the pause monitor.
    const isUnknown: RuleOutcome['isUnknown'] = ({ value: { about } }) =>
      polls.some(({ member, polls: recent }) => member.name === about && !recent.at(-1)?.status);
    const measuring = gaps.flatMap(({ code, members = [] }) => (code === 'measuring' ? members : []));
    const checked = polls.flatMap(({ member: { name }, polls: recent }) =>
      recent.at(-1)?.status && !measuring.includes(name) ? name : [],
    );
    return { findings, gaps, isUnknown, checked, ...measured(most, limit, '%') };
  },
});

function pausesOf(answer: MemberAnswer<Metrics>) {
  const paused = counterIncrease(answer, (each) => summaryMetric(each, PAUSES, 'sum'), WINDOW_MS);
  if (paused === null) return null;
  const longestOf = (metrics: Metrics): number | null => metric(metrics, `max_${PAUSES}`);
  // The Prometheus provider reports no maximum.
  const longestMs = longestOf(answer.value);
  const isRecord = (counterIncrease(answer, longestOf, WINDOW_MS)?.by ?? 0) > 0;
  return {
    pausedMs: paused.by,
    spanMs: paused.spanMs,
    longestMs,
    percent: Math.min(100, (100 * paused.by) / paused.spanMs),
    isLong:
      paused.by >= 1.5 * LONG_MS &&
      (longestMs === null ? paused.by > paused.spanMs / 5 : longestMs >= LONG_MS),
    isHarmful: isRecord && (longestMs ?? 0) >= STALL_MS,
  };
}
