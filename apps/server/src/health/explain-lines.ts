import type { ExplainedLines, Finding } from '@vivarium/contract';
import { readLogText } from '../source/server-logs/log-reader.ts';
import type { LogReport } from '../source/server-logs/member-log.ts';
import { CheckRunner } from './engine/checks.ts';
import type { Collector, Reading } from './engine/collector.ts';
import { healthOf } from './engine/health-view.ts';
import { type MemberLogFact, serverLogs } from './facts/server-logs.ts';
import { status } from './facts/status.ts';
import { LOG_RULES } from './rules/logs/list.ts';
import { joinLoop } from './rules/quorum/join-loop.ts';
import { lastError } from './rules/unexplained/last-error.ts';

/**
 * Applies the rules for server logs to pasted lines, and keeps nothing. The lines may be old or from another ensemble,
 * so the rules get no members.
 */
export function explainLines(text: string): ExplainedLines {
  const reports = readLogText(text);
  const logs = reports.map((report) => ({
    ...report,
    path: writerOf(report),
    member: null,
    isPasted: true,
  }));
  const lasting = findingsIn(
    logs.map((log) => ({ ...log, problems: log.problems.filter(({ isOver }) => !isOver) })),
  );
  return {
    entries: reports.reduce((sum, { entries }) => sum + entries, 0),
    causes: findingsIn(logs).map(({ id, rule, level, text, evidence, consequence, fix, copy, procedure }) => {
      const isOver = !lasting.some((each) => each.id === id);
      return {
        id,
        rule,
        level,
        text,
        evidence,
        consequence,
        fix,
        copy,
        isOver,
        ...(procedure && { procedure }),
      };
    }),
  };
}

function findingsIn(logs: readonly MemberLogFact[]): Finding[] {
  const settings = [...LOG_RULES, lastError, joinLoop].map((rule) => ({
    rule,
    limit: null,
    alertAfterMs: null,
  }));
  const facts: Readonly<Record<string, unknown>> = {
    [serverLogs.name]: logs,
    [status.name]: { members: [] },
  };
  const latest = <T>(collector: Collector<T>): Reading<T> => ({
    value: facts[collector.name] as T,
  });
  const results = new CheckRunner(settings, 0).step(latest, 0);
  return healthOf({ results, muteOf: () => null, isUnreachable: false }).findings;
}

/** Returns a name for the server that reads the same in every language. */
function writerOf({ origin, identity: { serverId } }: LogReport): string {
  return origin || (serverId ? `server.${serverId}` : 'ZooKeeper');
}
