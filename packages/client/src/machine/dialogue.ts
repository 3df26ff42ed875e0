import type { ClientState } from '../client-state.ts';
import type { Endpoint } from './host-list.ts';
import type { LoginRefused, SaslExchange } from './login.ts';
import type { Request, Watcher, WatchKind } from './request.ts';
import type { ServerAbilities } from './server-abilities.ts';

/** Inputs of the connection state machine. A request is passed in directly, without a wrapper object. */
export type MachineInput<R extends Request> =
  | { readonly type: 'start' }
  /** Current time in ms on a monotonic clock. The state machine's time advances only through this input. */
  | { readonly type: 'tick'; readonly nowMs: number }
  /**
   * The socket has connected. `abilities` records which operations the server supports; all connections to that server
   * share this object.
   */
  | { readonly type: 'connectionUp'; readonly abilities: ServerAbilities; readonly sasl?: SaslExchange }
  /**
   * The socket has connected, but `LoginPlan.prepare` runs first, with its own timeout. `connectionUp` with its result
   * follows, or `loginFailed`.
   */
  | { readonly type: 'loginPreparing' }
  /** The result of `MachineOutbox.saslAnswer`. */
  | { readonly type: 'saslAnswer'; readonly token: Uint8Array }
  | { readonly type: 'loginFailed'; readonly error: LoginRefused }
  /** The query for the server's version has ended. If the server answered, `ServerAbilities` is already updated. */
  | { readonly type: 'versionAsked' }
  | { readonly type: 'connectionDown'; readonly cause: string }
  | { readonly type: 'received'; readonly bytes: Uint8Array }
  /** Adds credentials. `request` is the auth packet, which is sent again on every new connection. */
  | { readonly type: 'addAuth'; readonly request: R }
  /** The caller stopped waiting (AbortSignal). */
  | { readonly type: 'abandon'; readonly request: R }
  /** Removes watchers in this client only. If the watch remains on the server, its later events are ignored. */
  | {
      readonly type: 'forgetWatch';
      readonly kind: WatchKind;
      readonly path: string;
      readonly watcher: Watcher | null;
    }
  /** A probed server reports that it has a quorum. */
  | { readonly type: 'readWriteFound'; readonly server: Endpoint }
  | { readonly type: 'close'; readonly request: R }
  | R;

/** Notices to watchers about the state of the watch itself, as opposed to znode changes. */
export type WatchNotice =
  /** The connection was lost and restored. Changes in between may have been missed, so read again. */
  | 'restored'
  /** The client's persistent watches were removed, because the connected server is too old to support them. */
  | 'unsupported'
  /** The client's persistent watches were removed, because it could not keep up with their events. */
  | 'fell-behind'
  /** The session or the client ended: no more events will follow. */
  | 'expired'
  | 'auth-failed'
  | 'closed';

/** A finished request or an event for watchers. Callers receive them in the order of `MachineOutbox.deliveries`. */
export type Delivery<R extends Request> =
  | R
  | {
      readonly type: 'watchEvent';
      readonly eventType: number;
      readonly path: string;
      /** Zxid of the change if the server sends it (3.9 and later), else -1. */
      readonly zxid: number;
      readonly watchers: readonly Watcher[];
    }
  | { readonly type: 'watchNotice'; readonly notice: WatchNotice; readonly watchers: readonly Watcher[] }
  | { readonly type: 'state'; readonly state: ClientState };

/**
 * Side effects that one step of the connection state machine requests. The caller carries them out and empties the
 * outbox after each step. The bytes to send are in `machine.outgoing`.
 */
export class MachineOutbox<R extends Request> {
  deliveries: Delivery<R>[] = [];
  /**
   * If not null, the caller must close the current connection, even if it is still being established. It must do so
   * before it connects to `dial`. The value is the reason to log.
   */
  hangUp: string | null = null;
  dial: Endpoint | null = null;
  /** If not null, the caller must send `isro` to this server on a separate connection, to learn if it has a quorum. */
  probe: Endpoint | null = null;
  /** If true, the caller must ask the connected server for its version (`srvr`), then send the input `versionAsked`. */
  askVersion = false;
  /** If not null, the caller must wait for this, then send the input `saslAnswer` or `loginFailed`. */
  saslAnswer: Promise<Uint8Array> | null = null;
}
