import { OPEN_FILES } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import { localize } from './localize.ts';
import { aboutWriters, isRecent, isUnresolved, loggedProblems, logRuleOutcome } from './logged.ts';

/** A member that fails on the transaction may rejoin and fail again, so a recent entry counts even after a recovery. */
const RECENT_MS = 60_000;

export const oversizedTransaction = defineRule({
  id: 'oversized-transaction',
  area: 'data',
  level: 'now',
  title: localize((t) => t.oversizedTransaction.title),
  when: "a member's log shows a transaction larger than jute.maxbuffer, either in the last minute or since it last served requests",
  command: OPEN_FILES,
  needs: { status, serverLogs },
  check(facts, clock) {
    const all = loggedProblems(facts, 'oversized-transaction')
      .filter((each) => isUnresolved(facts, each) || isRecent(each, clock, RECENT_MS))
      .sort((a, b) => b.event.bytes - a.event.bytes);
    const { about, name } = aboutWriters(facts, all);
    const findings = all.slice(0, 1).map(
      ({ where, event: { bytes } }): FindingDraft => ({
        ...about,
        value: bytes,
        texts: localize((t) => t.oversizedTransaction.found({ ...where, name, size: bytes })),
      }),
    );
    return logRuleOutcome(facts, findings);
  },
});
