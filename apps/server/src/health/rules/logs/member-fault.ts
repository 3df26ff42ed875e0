import { type DiagnosticCommand, HEAP_FLAGS, SERVER_LINES } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import { localize } from './localize.ts';
import {
  isRecent,
  isUnresolved,
  type LogFindingInput,
  lifetimeOf,
  loggedProblems,
  logRuleOutcome,
  recurringWarnings,
} from './logged.ts';

/** A member can keep answering after a snapshot has failed or a thread has died. */
const RECENT_MS = 300_000;

export const memberFault = defineRule({
  id: 'member-fault',
  area: 'quorum',
  level: 'now',
  title: localize((t) => t.memberFault.title),
  when: "a member's log reports a full disk, a full heap or a port that it cannot open, either in the last 5 minutes, repeatedly, or since it last served requests",
  needs: { status, serverLogs },
  check(facts, clock) {
    const repeats = recurringWarnings(facts, clock);
    const findings = loggedProblems(facts, 'disk-full', 'out-of-memory', 'cannot-listen')
      .filter(
        (each) =>
          isUnresolved(facts, each) ||
          (each.event.kind !== 'cannot-listen' &&
            isRecent(each, clock, lifetimeOf(repeats, each.event.kind, RECENT_MS))),
      )
      .map(({ about, where, event }): FindingDraft => {
        const texts = localize(({ memberFault: t }) => {
          if (event.kind === 'cannot-listen') return t.cannotListen({ ...where, ...event });
          return event.kind === 'disk-full' ? t.diskFull(where) : t.outOfMemory(where);
        });
        const key = [about.key, event.kind].filter(Boolean).join(' ');
        const draft = { ...about, key, texts, copy: diagnosticFor(event) };
        // None of these faults puts the member's data in doubt. Damaged files have their own rule.
        return event.kind === 'out-of-memory' ? { ...draft, procedure: 'restart' } : draft;
      });
    return logRuleOutcome(facts, findings);
  },
});

type Fault = LogFindingInput<'disk-full' | 'out-of-memory' | 'cannot-listen'>['event'];

function diagnosticFor(fault: Fault): DiagnosticCommand {
  if (fault.kind === 'disk-full') return 'df -h';
  if (fault.kind === 'out-of-memory') return HEAP_FLAGS;
  const isTaken = fault.cause === 'in-use';
  return isTaken && fault.port !== null ? `ss -ltnp 'sport = :${fault.port}'` : SERVER_LINES;
}
