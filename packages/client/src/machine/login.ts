import { type ByteReader, type ByteWriter, ErrorCode, JuteError, saslToken } from '@vivarium/jute';
import type { KerberosFault, LoginRefusal } from '../client-state.ts';
import { writeAuth, writeSasl } from './frames.ts';

/** The next token for the server, or null if the login is complete. A promise rejects with LoginRefused. */
export type SaslAnswer = Uint8Array | null | Promise<Uint8Array>;

/** One SASL login: answers the server's challenges. Its methods throw LoginRefused. */
export interface SaslExchange {
  readonly firstToken: Uint8Array;
  respond(challenge: Uint8Array): SaslAnswer;
  /** Handles a reply that has no token. `isError` is true if it has an error code instead. */
  withoutToken(isError: boolean): SaslAnswer;
  /** The cause to report if the server closes the connection now; null if it has nothing to refuse yet. */
  readonly refusalByClose: LoginRefused | null;
  /** Frees what the login holds. */
  end?(): void;
}

/** Credentials that a client sends first on each connection. Secrets are read again each time. */
export interface LoginPlan {
  readonly auth: readonly { readonly scheme: string; read(): Uint8Array }[];
  /** Creates the SASL exchange for a connection; null if there is none, or if `prepare` creates it. */
  readonly sasl: (() => SaslExchange) | null;
  /**
   * Creates a SASL exchange that needs time, such as for fetching a ticket. Runs before the session is requested, so
   * that the wait does not count towards its timeout. Rejects with LoginRefused.
   */
  readonly prepare?: (host: string, address: string | null) => Promise<SaslExchange>;
}

/** The login failed. The message continues a sentence that begins with the server. */
export class LoginRefused extends Error {
  readonly refusal: LoginRefusal;
  readonly kerberos: KerberosFault | undefined;

  constructor(message: string, refusal: LoginRefusal = 'credentials', kerberos?: KerberosFault) {
    super(message);
    this.refusal = refusal;
    this.kerberos = kerberos;
  }

  /** Fields that the client's state gets in addition to the cause. */
  get details(): { readonly kerberos?: KerberosFault } {
    return this.kerberos === undefined ? {} : { kerberos: this.kerberos };
  }

  /** Whether to try again: a KDC may come back, and somebody may run `kinit` in time to save a session. */
  isTemporary(hasSession: boolean): boolean {
    return this.kerberos?.code === 'no-kdc' || (hasSession && this.kerberos?.code === 'no-ticket');
  }
}

/**
 * A SASL login counts as refused when the server has closed the connection this many times in a row after our proof of
 * identity. A single disconnect may be a coincidence.
 */
const CLOSED_IS_REFUSED = 2;

/** Sends the configured credentials on each new connection and waits until the server has accepted them. */
export class Login {
  /** The exchange that `LoginPlan.prepare` created for this connection. */
  prepared: SaslExchange | null = null;
  /** The answer that the exchange is still working on. Its token goes to `send`. */
  pending: Promise<Uint8Array> | null = null;
  private readonly plan: LoginPlan;
  private schemes: string[] = [];
  private sasl: SaslExchange | null = null;
  private saslXid = 0;
  private closedAfterProof = 0;

  constructor(plan: LoginPlan) {
    this.plan = plan;
  }

  get isNeeded(): boolean {
    return this.plan.auth.length > 0 || this.plan.sasl !== null || this.prepared !== null;
  }

  /**
   * Starts the login: appends the auth packets and the first SASL token to `out`.
   *
   * @throws Error when a secret cannot be read
   */
  begin(out: ByteWriter, xid: number): void {
    const packets = this.plan.auth.map(({ scheme, read }) => ({ scheme, auth: read() }));
    this.sasl = this.prepared ?? this.plan.sasl?.() ?? null;
    this.schemes = packets.map(({ scheme }) => scheme);
    for (const { scheme, auth } of packets) writeAuth(out, scheme, auth);
    if (this.sasl === null) return;
    this.saslXid = xid - 1;
    this.send(out, this.sasl.firstToken);
  }

  /**
   * Handles the reply to an auth packet. Returns true when all credentials are accepted.
   *
   * @throws LoginRefused
   */
  authAnswered(err: number, offset: number): boolean {
    const scheme = this.schemes.shift();
    if (scheme === undefined) throw new JuteError('malformed', 'an auth reply to no request', offset);
    if (err !== ErrorCode.ok) throw new LoginRefused(`rejected the credentials of scheme ${scheme}`);
    return this.isDone;
  }

  /**
   * Handles a SASL token, and appends the answer unless that is `pending`. Returns true when all credentials are
   * accepted.
   *
   * @throws LoginRefused
   */
  saslAnswered(reader: ByteReader, xid: number, err: number, out: ByteWriter): boolean {
    const { sasl } = this;
    if (sasl === null || xid !== this.saslXid || this.pending !== null)
      throw new JuteError('malformed', `a reply with xid ${xid} during the login`, reader.offset);
    const token = err === ErrorCode.ok ? saslToken.read(reader).token : null;
    const answer = token === null ? sasl.withoutToken(err !== ErrorCode.ok) : sasl.respond(token);
    if (answer instanceof Promise) this.pending = answer;
    else if (answer !== null) this.send(out, answer);
    else {
      this.leave();
      this.closedAfterProof = 0;
    }
    return this.isDone;
  }

  send(out: ByteWriter, token: Uint8Array): void {
    this.pending = null;
    this.saslXid += 1;
    writeSasl(out, this.saslXid, token);
  }

  /**
   * Call when the connection closes during the login. Returns the refusal if the close counts as one, otherwise null.
   * ZooKeeper 3.4 refuses a SASL login only by closing the connection.
   */
  closed(): LoginRefused | null {
    const refusal = this.sasl?.refusalByClose ?? null;
    if (refusal === null) return null;
    this.closedAfterProof += 1;
    return this.closedAfterProof < CLOSED_IS_REFUSED ? null : refusal;
  }

  /** Ends the SASL exchange of this connection. */
  leave(): void {
    (this.sasl ?? this.prepared)?.end?.();
    this.sasl = null;
    this.prepared = null;
    this.pending = null;
  }

  /** Xid of the last login packet; the xids of ordinary requests continue from there. */
  get lastXid(): number {
    return this.saslXid;
  }

  private get isDone(): boolean {
    return this.schemes.length === 0 && this.sasl === null;
  }
}
