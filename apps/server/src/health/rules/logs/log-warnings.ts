import { STALL_MS } from '../../../source/server-logs/log-event.ts';
import type { RecurrenceRate } from '../../../source/server-logs/recurrence.ts';
import { diagnostic, LAST_ERRORS } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import type { Warning } from './en.ts';
import { localize } from './localize.ts';
import {
  aboutWriters,
  isRecent,
  type LogFacts,
  type LogFindingInput,
  lifetimeOf,
  loggedProblems,
  logRuleOutcome,
  recurringWarnings,
  sortedUnique,
} from './logged.ts';

const RECENT_MS = 600_000;
/** Health checks send HTTP or text to the client port, and a scanner sends TLS once. Only a client keeps sending it. */
const TLS_OCCASIONS_MIN = 5;
const TLS_RESOLVE_AFTER_MS = 60_000;
const KINDS: readonly Warning[] = [
  'digest-mismatch',
  'snapshot-skipped',
  'slow-fsync',
  'pause',
  'too-many-connections',
  'session-expired',
  'tls-failed',
  'wrong-protocol',
  'purge-off',
];
/** These need action if they keep coming, even if the commands that measure them are blocked. */
const HARMFUL: readonly Warning[] = ['slow-fsync', 'pause', 'too-many-connections', 'tls-failed'];

const lengthOf = ({ event }: LogFindingInput<Warning>): number => ('ms' in event ? event.ms : 0);

/** Whether a single entry proves an incident. */
const isProof = (entry: LogFindingInput<Warning>): boolean =>
  entry.event.kind === 'digest-mismatch' || lengthOf(entry) >= STALL_MS;

const isTls = ({ event }: LogFindingInput<Warning>): boolean =>
  event.kind === 'wrong-protocol' && event.sent === 'tls';

export const logWarnings = defineRule({
  id: 'log-warnings',
  area: 'quorum',
  level: 'advice',
  title: localize((t) => t.logWarnings.title),
  when: "a member's log has a known warning in the last 10 minutes, such as a slow fsync, a pause, a failed TLS handshake or TLS on the plaintext port; action is needed for a recurring warning, a digest mismatch, or a stall of at least 4 s",
  command: LAST_ERRORS,
  needs: { status, serverLogs },
  check(facts, clock) {
    const repeats = recurringWarnings(facts, clock);
    const findings = KINDS.flatMap((kind) => {
      const rate = repeats.findLast((each) => each.kind === kind)?.rate;
      const all = loggedProblems(facts, kind).filter(
        (each) => each.isPasted || (!each.isOver && isRecent(each, clock, RECENT_MS)),
      );
      const tls = all.filter(
        (each) =>
          rate && isTls(each) && isRecent(each, clock, lifetimeOf(repeats, kind, TLS_RESOLVE_AFTER_MS)),
      );
      if (tls.some((each) => isRecent(each, clock, RECENT_MS, TLS_OCCASIONS_MIN)))
        return tlsOnPlainPort(facts, tls, rate);
      const proofs = all.filter(isProof);
      const shown = (proofs.length > 0 ? proofs : all).toSorted((a, b) => lengthOf(a) - lengthOf(b));
      const { about, name } = aboutWriters(facts, shown);
      return shown.slice(-1).map(
        (entry): FindingDraft => ({
          ...about,
          key: kind,
          level: isProof(entry) || (rate && HARMFUL.includes(kind)) ? 'soon' : 'advice',
          texts: localize((t) =>
            t.logWarnings.found(kind, { ...entry.where, name, ms: lengthOf(entry) }, rate),
          ),
          ...(kind === 'purge-off' && { procedure: 'restart', ...diagnostic("grep '^autopurge' zoo.cfg") }),
        }),
      );
    });
    return logRuleOutcome(facts, findings);
  },
});

function tlsOnPlainPort(
  facts: LogFacts,
  all: readonly LogFindingInput<Warning>[],
  rate?: RecurrenceRate,
): FindingDraft[] {
  const { about, name } = aboutWriters(facts, all);
  const hosts = sortedUnique(all.flatMap(({ event }) => ('client' in event ? (event.client ?? []) : [])));
  return all.slice(-1).map(({ where, event }) => ({
    ...about,
    key: event.kind,
    level: 'soon',
    texts: localize((t) => t.logWarnings.tlsOnPlainPort({ ...where, name, hosts }, rate)),
  }));
}
