import { hex64, OpCode } from '@vivarium/jute';
import { EMPTY_VIEW, type SessionRecords } from '@vivarium/timeline';
import { OwnSessions } from '../../src/source/connection/own-sessions.ts';
import { parseCons } from '../../src/source/four-letter/parse-cons.ts';
import { parseDump } from '../../src/source/four-letter/parse-dump.ts';
import type { OwnedZnodes } from '../../src/source/sessions/ended-owners.ts';
import { type End, SessionEnds } from '../../src/source/sessions/session-ends.ts';
import type { LiveSource } from '../../src/source/source.ts';
import { member, statusOf } from '../health/rule-bench.ts';

export const OWN_SESSION = 3n;

type Listener = (...values: unknown[]) => void;

interface Setting {
  readonly wallMs?: () => number;
  readonly mntr?: () => unknown;
  readonly own?: bigint;
  readonly stored?: SessionRecords | undefined;
  readonly storedOwners?: readonly OwnedZnodes[];
}

/** Returns a record of session ends, and functions that play its data sources. `held` has the ephemerals by session. */
export function endsBench(held: Readonly<Record<string, readonly string[]>> = {}, setting: Setting = {}) {
  const {
    wallMs = () => 0,
    mntr = () => null,
    own = OWN_SESSION,
    stored = { ends: [], expiries: [] },
    storedOwners = [],
  } = setting;
  const listeners = new Map<'tap' | 'member' | 'cons' | 'dump', Listener>();
  const view = statusOf([member(1, { mode: 'standalone' })]);
  const ownSessions = new OwnSessions();
  const source = {
    transactions: {
      history: null,
      listen: ({ before }: { before: Listener }) => listeners.set('tap', before),
      tree: { ephemeralsOf: (id: bigint) => held[String(id)] ?? [] },
      reader: { maySee: (path: string) => path !== '/secret' },
    },
    status: {
      subscribe: (each: Listener) => listeners.set('member', each),
      checkClock: () => {},
      ownSessions: () => [],
      viewModel: { view: () => view, current: { ...EMPTY_VIEW, members: view.members } },
      mntr,
    },
    sessions: {
      listen: (each: Listener) => listeners.set('cons', each),
      onDump: (each: Listener) => listeners.set('dump', each),
    },
    writer: {
      clients: {
        hasOpened: (id: bigint) => id === own || ownSessions.has(id),
        own: { sessions: ownSessions },
      },
    },
  };
  const added: SessionRecords[] = [];
  const addedOwners: OwnedZnodes[] = [];
  const ends = new SessionEnds(
    source as unknown as LiveSource,
    {
      stored,
      storedOwners,
      sinceMs: 0,
      addListed: () => {},
      takeListed: () => [],
      add: (each) => added.push(each),
      addOwners: (each) => addedOwners.push(...each),
    },
    wallMs,
  );
  const answer = (word: 'cons' | 'dump', list: unknown) => {
    const replies = [{ member: 1, list, atMs: wallMs() }];
    if (word === 'cons') listeners.get(word)?.(list, true, { replies, blind: [] });
    else listeners.get(word)?.(replies);
    return { replies, blind: [] };
  };
  return {
    ends,
    ownSessions,
    added,
    addedOwners,
    answer,
    tap(id: bigint, how: End, timeMs = 0): void {
      const header = { sessionId: BigInt.asIntN(64, id), cxid: how === 'expired' ? 0 : 7, timeMs };
      listeners.get('tap')?.({ header, body: { type: OpCode.closeSession } });
    },
    member(id: bigint, cause: End): void {
      listeners.get('member')?.({ type: 'sessionClosed', session: hex64(id), cause });
    },
    /** Lists connected sessions with a timeout of 30 s, by their deadlines in seconds. */
    list(deadlines: readonly (readonly [bigint, number])[]): void {
      const cons = deadlines.map(
        ([id]) => ` /10.0.0.7:5000[1](queued=0,recved=1,sent=1,sid=${hex64(id)},to=30000)`,
      );
      const dump = [...deadlines, [own, wallMs() / 1_000 + 10] as const].map(([id, second]) => {
        const time = new Date(1_000 * second).toISOString().slice(11, 19);
        return `1 expire at Thu Jan 01 ${time} UTC 1970:\n\t${hex64(id)}`;
      });
      answer('cons', parseCons(cons.join('\n')));
      answer('dump', parseDump(dump.join('\n')));
    },
  };
}
