import {
  clientExpiries,
  type ExpiryCount,
  type SessionEnd,
  type SessionRecords,
  sessionsOf,
} from '@vivarium/timeline';
import type { Collector } from '../engine/collector.ts';
import { metric, mntr } from './mntr.ts';
import { serverLogs } from './server-logs.ts';
import { sessions } from './sessions.ts';

/** How long an expiry is reported, ms. */
export const ENDS_RETENTION_MS = 600_000;

/** One session of a record of ends. */
export interface SessionEndFact extends Pick<SessionEnd, 'fromMs' | 'atMs'> {
  readonly alias: string;
  readonly host: string | null;
  readonly timeoutMs: number | null;
  readonly ephemerals: number;
  /** Whether it was seen connected but silent before its deadline. */
  readonly wasSilent: boolean;
  /** The data source that gave its cause, if one did. */
  readonly reportedBy: 'tap' | 'member' | 'log' | null;
}

export interface ExpirySigns {
  /** Whether a leader's `dump` or its count of expiries is available. */
  readonly isObserved: boolean;
  /** The sessions of other programs that are known to have expired, and those that ended for an unknown reason. */
  readonly expired: readonly SessionEndFact[];
  readonly unknown: readonly SessionEndFact[];
  /** The leader's counts, without Vivarium's own sessions. */
  readonly counts: readonly ExpiryCount[];
}

const REPORTS = ['tap', 'member', 'log'] as const;

/** The last minutes of the record of session ends. Following `sessions` keeps `dump` and `cons` coming. */
export const sessionEnds: Collector<ExpirySigns> = {
  name: 'session-ends',
  cost: 'commands',
  open({ source, aliases, sessionEnds: record }, follow) {
    const [listed, metrics, logs] = [follow(sessions), follow(mntr), follow(serverLogs)];
    const factsOf = (end: SessionEnd): SessionEndFact[] => {
      const { fromMs, atMs, evidence } = end;
      const wasSilent = evidence.includes('silence');
      const reportedBy = REPORTS.find((each) => evidence.includes(each)) ?? null;
      return sessionsOf(end).map(({ session, host, timeoutMs, ephemerals }) => ({
        ...{ alias: aliases.of(session), host, timeoutMs, ephemerals: ephemerals ?? 0 },
        ...{ fromMs, atMs, wasSilent, reportedBy },
      }));
    };
    let last:
      | { readonly records: SessionRecords; readonly key: string; readonly value: ExpirySigns }
      | undefined;
    return {
      everyMs: 0,
      read({ nowMs }) {
        const problems = (logs().value ?? []).flatMap((log) => log.problems);
        record.readLoggedExpiries(
          problems.flatMap(({ event }) =>
            event.kind === 'session-expired' && event.session ? BigInt(event.session) : [],
          ),
        );
        const own = source.writer.clients.own.sessions;
        record.readLost(own.expired);
        if (record.isExpiring) own.settleLost();
        const { records } = record;
        const isRecent = ({ atMs }: { readonly atMs: number }): boolean => nowMs - atMs < ENDS_RETENTION_MS;
        const ends = records.ends.filter((end) => isRecent(end) && end.how !== 'closed');
        // A count must not outlast the records of its sessions, or they would be reported again without their names.
        const isCurrent = ({ fromMs }: ExpiryCount): boolean => isRecent({ atMs: fromMs });
        const isObserved =
          (listed().value?.expiriesAtMs ?? null) !== null ||
          (metrics().value ?? []).some(({ value }) => metric(value, 'stale_sessions_expired') !== null);
        const key = [isObserved, ends.length, records.expiries.filter(isCurrent).length].join();
        if (last?.records === records && last.key === key) return { value: last.value };
        const others = ends.filter(({ isOwn }) => !isOwn);
        const value = {
          isObserved,
          expired: others.filter(({ how }) => how === 'expired').flatMap(factsOf),
          unknown: others.filter(({ how }) => how === 'unknown').flatMap(factsOf),
          counts: clientExpiries(records.expiries, records.ends).filter(isCurrent),
        };
        last = { records, key, value };
        return { value };
      },
    };
  },
};
