import type { SessionId, Zxid } from '@vivarium/jute';
import type { Reply, SimCall } from './call.ts';

/** One request of one client. `reply` stays null if the result is unknown. */
export interface Operation {
  readonly id: number;
  readonly client: number;
  readonly session: SessionId;
  readonly xid: number;
  readonly call: SimCall;
  /** Server id of the member that received the request. */
  readonly member: number;
  readonly invokedUs: number;
  returnedUs: number;
  reply: Reply | null;
}

/** One entry in the ordered list of everything that a session received. */
export type StreamItem =
  | { readonly type: 'reply'; readonly operation: Operation; readonly zxid: Zxid }
  | { readonly type: 'event'; readonly event: number; readonly path: string; readonly zxid: Zxid }
  /** The session got a connection. `zxid` is the last zxid that the client had seen before it connected. */
  | { readonly type: 'attached'; readonly zxid: Zxid; readonly member: number }
  | { readonly type: 'watchesRestored'; readonly zxid: Zxid }
  | { readonly type: 'detached' };

export interface SessionRecord {
  readonly id: SessionId;
  readonly client: number;
  readonly timeoutMs: number;
  readonly openedUs: number;
  /** When a member last received bytes of this session. */
  touchedUs: number;
  /** True if a member told the client that the session has expired. */
  isExpired: boolean;
  readonly stream: StreamItem[];
}

/** Everything that clients did and saw in a run. */
export class RunHistory {
  readonly operations: Operation[] = [];
  readonly sessions = new Map<SessionId, SessionRecord>();

  invoke(fields: Omit<Operation, 'id' | 'returnedUs' | 'reply'>): Operation {
    const operation = {
      ...fields,
      id: this.operations.length,
      returnedUs: Number.POSITIVE_INFINITY,
      reply: null,
    };
    this.operations.push(operation);
    return operation;
  }

  session(id: SessionId): SessionRecord {
    const session = this.sessions.get(id);
    if (session === undefined) throw new Error('a session that was never opened');
    return session;
  }

  get acknowledged(): number {
    return this.operations.reduce((count, each) => count + (each.reply === null ? 0 : 1), 0);
  }
}
