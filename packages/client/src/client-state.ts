import type { Endpoint } from './machine/host-list.ts';

/** Why a login was refused: wrong `credentials`, or the server does not support this kind of login (`not-offered`). */
export type LoginRefusal = 'credentials' | 'not-offered';

/** Why a Kerberos login failed, for programs that show their own messages. */
export type KerberosFaultCode =
  /** The package `koffi` is not installed. */
  | 'no-module'
  | 'no-library'
  /** The ticket cache is missing, belongs to another principal, or its ticket has expired. */
  | 'no-ticket'
  /** The keytab has no key for the principal, or an outdated one. */
  | 'keytab'
  | 'unknown-principal'
  | 'unknown-service'
  | 'clock'
  | 'no-kdc'
  /** ZooKeeper refused a ticket that the KDC issued. */
  | 'ticket-refused'
  | 'not-offered'
  | 'other';

export interface KerberosFault {
  readonly code: KerberosFaultCode;
  /** Message of the Kerberos library; for `ticket-refused`, the principal that the ticket is for. */
  readonly about: string;
}

interface KerberosCause {
  /** Set if `cause` is a failed Kerberos login. */
  readonly kerberos?: KerberosFault;
}

/** Session and server of a live connection. */
export interface SessionFacts {
  /**
   * Session id as ZooKeeper prints it: "0x…". Anyone who has this id and the session's password can use the session.
   */
  readonly sessionId: string;
  /** Session timeout that the server granted. */
  readonly timeoutMs: number;
  readonly server: Endpoint;
  /** True when this connection continues an existing session, false when the session is new. */
  readonly reattached: boolean;
}

/** All states of a client; the last three are final. */
export type ClientState =
  | ({ readonly name: 'connecting'; readonly cause: string | null } & KerberosCause)
  | ({ readonly name: 'connected' } & SessionFacts)
  /** Connected to a member without quorum: reads work but may be stale, writes fail with NOTREADONLY. */
  | ({ readonly name: 'read-only' } & SessionFacts)
  /** The session may still exist; the client keeps reconnecting. */
  | ({ readonly name: 'disconnected'; readonly cause: string } & KerberosCause)
  | { readonly name: 'expired' }
  /** `cause` names the server and the login that it refused. */
  | ({ readonly name: 'auth-failed'; readonly cause: string; readonly refusal: LoginRefusal } & KerberosCause)
  | { readonly name: 'closed' };
