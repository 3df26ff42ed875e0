import { LAST_ERRORS, lookAt } from '../../engine/look.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import type { Warning } from './en.ts';
import { aboutWriters, isRecent, logged, outcome, recurring } from './logged.ts';
import { say } from './say.ts';

const RECENT_MS = 600_000;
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
const HARMFUL: readonly Warning[] = ['digest-mismatch', 'slow-fsync', 'pause'];

export const logWarnings = defineRule({
  id: 'log-warnings',
  // One entry proves no incident. The rules that measure these things decide that.
  level: 'advice',
  title: say((t) => t.logWarnings.title),
  when: "a member's log has a known warning in the last 10 minutes, such as a slow fsync, a pause or a failed TLS handshake",
  command: LAST_ERRORS,
  needs: { status, serverLogs },
  check(facts, { nowMs }) {
    const repeats = recurring(facts, nowMs);
    const found = KINDS.flatMap((kind) => {
      const rate = repeats.findLast((each) => each.kind === kind)?.rate;
      const all = logged(facts, kind).filter(
        (each) => each.isPasted || (!each.isOver && isRecent(each, nowMs, RECENT_MS)),
      );
      const { about, name } = aboutWriters(facts, all);
      return all.slice(-1).map(
        ({ where }): FindingDraft => ({
          ...about,
          key: kind,
          level: rate && HARMFUL.includes(kind) ? 'soon' : 'advice',
          words: say((t) => t.logWarnings.found(kind, { ...where, name }, rate)),
          ...(kind === 'purge-off' && { procedure: 'restart', ...lookAt("grep '^autopurge' zoo.cfg") }),
        }),
      );
    });
    return outcome(facts, found);
  },
});
