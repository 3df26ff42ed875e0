import { hex64, OpCode } from '@vivarium/jute';
import { type End, SessionEnds } from '../../src/source/sessions/session-ends.ts';
import type { LiveSource } from '../../src/source/source.ts';

export const OWN_SESSION = 3n;

type Listener = (...values: unknown[]) => void;

/** Returns a record of session ends, and functions that play its data sources. `held` has the ephemerals by session. */
export function endsBench(held: Readonly<Record<string, readonly string[]>> = {}) {
  const listeners = new Map<'tap' | 'member' | 'cons', Listener>();
  const ends = new SessionEnds({
    transactions: {
      history: null,
      listen: ({ before }: { before: Listener }) => listeners.set('tap', before),
      tree: { ephemeralsOf: (id: bigint) => held[String(id)] ?? [] },
      reader: { maySee: (path: string) => path !== '/secret' },
    },
    status: { subscribe: (each: Listener) => listeners.set('member', each), ownSessions: () => [] },
    sessions: { listen: (each: Listener) => listeners.set('cons', each) },
    writer: { clients: { hasOpened: (id: bigint) => id === OWN_SESSION } },
  } as unknown as LiveSource);
  return {
    ends,
    tap(id: bigint, how: End, timeMs = 0): void {
      const header = { sessionId: BigInt.asIntN(64, id), cxid: how === 'expired' ? 0 : 7, timeMs };
      listeners.get('tap')?.({ header, body: { type: OpCode.closeSession } });
    },
    member(id: bigint, cause: End): void {
      listeners.get('member')?.({ type: 'sessionClosed', session: hex64(id), cause });
    },
    cons(ids: readonly bigint[], isWhole = true): void {
      const lines = ids.map((session) => ({ session, timeoutMs: 30_000 }));
      listeners.get('cons')?.(lines, isWhole);
    },
  };
}
