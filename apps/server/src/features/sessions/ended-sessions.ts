import type { EndedSession, EndedSessions as EndedView } from '@vivarium/contract';
import { hex64, OpCode } from '@vivarium/jute';
import type { TxnListener } from '@vivarium/observe';
import type { Transactions } from '../../source/source.ts';
import type { SessionAliases } from '../../storage/session-aliases.ts';
import { NOBODY_ASKED } from '../recipes/reign-end.ts';

const DAY_MS = 86_400_000;
const KEPT_MAX = 200;
/** Maximum number of ephemeral node paths that are stored for each ended session. */
const PATHS_MAX = 20;

interface Ended extends Omit<EndedSession, 'alias' | 'id' | 'client'> {
  readonly session: bigint;
}

export interface EndedSessionsOptions {
  readonly transactions: Pick<Transactions, 'listen' | 'reader' | 'tree'>;
  readonly aliases: SessionAliases;
  readonly isOwn: (id: bigint) => boolean;
  /** Returns a session's role, such as Kafka broker, by the session's alias; null if the role is unknown. */
  readonly clientOf: (alias: string) => EndedSession['client'];
  readonly wallMs: () => number;
}

/**
 * Remembers the client sessions that ended in the last 24 hours, based on the transactions that the dashboard receives
 * as an observer. Omits sessions without ephemeral nodes, such as those of short commands and of abandoned connection
 * attempts.
 */
export class EndedSessions implements TxnListener {
  readonly #options: EndedSessionsOptions;
  #ended: Ended[] = [];
  #sinceMs: number | null = null;

  constructor(options: EndedSessionsOptions) {
    this.#options = options;
    options.transactions.listen(this);
  }

  /** Returns the ended sessions, latest first; null if no transactions were observed. */
  view(withIds: boolean): EndedView | null {
    const { aliases, clientOf, wallMs } = this.#options;
    const fromMs = wallMs() - DAY_MS;
    if (this.#sinceMs === null) return null;
    const recent = this.#ended.filter(({ atMs }) => atMs >= fromMs);
    return {
      sinceMs: Math.max(this.#sinceMs, fromMs),
      sessions: recent.reverse().map(({ session, ...rest }) => {
        const alias = aliases.of(session);
        return { ...rest, alias, id: withIds ? hex64(session) : null, client: clientOf(alias) };
      }),
    };
  }

  before({ header, body }: Parameters<TxnListener['before']>[0]): void {
    const { transactions, isOwn } = this.#options;
    this.#sinceMs ??= header.timeMs;
    if (body.type !== OpCode.closeSession) return;
    const session = BigInt.asUintN(64, header.sessionId);
    const held = transactions.tree?.ephemeralsOf(header.sessionId) ?? [];
    const how = header.cxid === NOBODY_ASKED ? 'expired' : 'closed';
    if (isOwn(session) || held.length === 0) return;
    const paths = held.slice(0, PATHS_MAX).filter((path) => transactions.reader?.maySee(path) === true);
    this.#ended.push({ session, atMs: header.timeMs, how, paths, ephemeralCount: held.length });
    if (this.#ended.length > 2 * KEPT_MAX) this.#ended = this.#ended.slice(-KEPT_MAX);
  }

  after(): void {}
}
