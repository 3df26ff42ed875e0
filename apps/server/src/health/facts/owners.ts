import { type Trend, Trends } from '@vivarium/base';
import type { Collector } from '../engine/collector.ts';
import { localizeCommon } from '../engine/localize.ts';
import { cons, dump } from './commands.ts';
import { type SessionFact, sessions } from './sessions.ts';

/** A transaction stores the length of each path in this many bytes. */
const LENGTH_BYTES = 4;
/** An expiry that has moved by more than this shows that the client was heard, ms. */
const MOVED_MS = 2_500;

export interface EphemeralOwner extends SessionFact {
  /** Size of the list of paths in the transaction that will end the session. */
  readonly pathBytes: number;
  readonly growth: Trend | null;
  /** Since when it has been in no `cons` and unheard, and up to when that is confirmed by both commands. */
  readonly absent: { readonly sinceMs: number; readonly untilMs: number } | null;
}

export interface OwnersFact {
  readonly owners: readonly EphemeralOwner[];
  readonly hasExpiries: boolean;
  /** `jute.maxbuffer` of embedded members; null for other members, which do not report it. */
  readonly limitBytes: number | null;
}

/** The sessions of other programs that own ephemeral znodes. */
export const owners: Collector<OwnersFact> = {
  name: 'owners',
  cost: 'commands',
  open({ source: { transactions } }, follow) {
    const [listed, connections, dumps] = [follow(sessions), follow(cons), follow(dump)];
    const trends = new Trends();
    let missed = new Map<bigint, { readonly sinceMs: number; readonly expiresMs: number }>();
    return {
      everyMs: Number.POSITIVE_INFINITY,
      read() {
        const { value, gaps = [] } = listed();
        if (value === undefined) return { gaps };
        const answers = dumps().value ?? [];
        const dumpMs = value.expiriesAtMs ?? Math.max(0, ...answers.map(({ atMs }) => atMs));
        const { value: lists = [], gaps: unlisted = [] } = connections();
        const isComplete = lists.length > 0 && unlisted.length === 0;
        const untilMs = Math.min(dumpMs, ...lists.map(({ atMs }) => atMs));
        const before = missed;
        missed = new Map();
        trends.nextRound();
        const all = value.sessions.flatMap((session): EphemeralOwner[] => {
          const { id, alias, isOwn, connection, expiresMs, ephemerals } = session;
          if (isOwn || ephemerals.length === 0) return [];
          const pathBytes = ephemerals.reduce((sum, path) => sum + LENGTH_BYTES + Buffer.byteLength(path), 0);
          const owner = { ...session, pathBytes, growth: trends.note(alias, pathBytes, dumpMs) };
          if (!isComplete || connection !== null || expiresMs === null) return [{ ...owner, absent: null }];
          const old = before.get(id);
          const first = old && expiresMs - old.expiresMs <= MOVED_MS ? old : { sinceMs: dumpMs, expiresMs };
          missed.set(id, first);
          return [{ ...owner, absent: { sinceMs: first.sinceMs, untilMs } }];
        });
        return {
          value: {
            owners: all,
            hasExpiries: value.expiriesAtMs !== null,
            limitBytes: transactions.maxBufferBytes,
          },
          gaps,
          coverage: localizeCommon((t) => t.dumped(value.sessions.length, answers.length)),
        };
      },
    };
  },
};
