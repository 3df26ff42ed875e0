import { type ByteReader, type ByteWriter, ErrorCode, JuteError, saslToken } from '@vivarium/jute';
import type { LoginRefusal } from '../client-state.ts';
import { writeAuth, writeSasl } from './frames.ts';

/** One SASL login: answers the server's challenges. */
export interface SaslExchange {
  /** User name, for error messages. */
  readonly username: string;
  /**
   * Returns the answer to a challenge; null after the last one.
   *
   * @throws Error for an invalid challenge
   */
  respond(challenge: Uint8Array): Uint8Array | null;
}

/** Credentials that a client sends first on each connection. Secrets are read again each time. */
export interface LoginPlan {
  readonly auth: readonly { readonly scheme: string; read(): Uint8Array }[];
  /** Creates the SASL exchange for a connection; null if no SASL login is configured. */
  readonly sasl: (() => SaslExchange) | null;
}

/** The server refused these credentials. */
export class LoginRefused extends Error {
  readonly refusal: LoginRefusal;

  constructor(message: string, refusal: LoginRefusal = 'credentials') {
    super(message);
    this.refusal = refusal;
  }
}

/**
 * A SASL login counts as refused when the server has closed the connection this many times in a row after our proof of
 * the password. A single disconnect may be a coincidence.
 */
const CLOSED_IS_REFUSED = 2;

/** Sends the configured credentials on each new connection and waits until the server has accepted them. */
export class Login {
  private readonly plan: LoginPlan;
  private schemes: string[] = [];
  private sasl: SaslExchange | null = null;
  private saslXid = 0;
  /** True if we have sent our proof of the password and the server has not confirmed it yet. */
  private hasProved = false;
  private closedAfterProof = 0;

  constructor(plan: LoginPlan) {
    this.plan = plan;
  }

  get isNeeded(): boolean {
    return this.plan.auth.length > 0 || this.plan.sasl !== null;
  }

  /**
   * Starts the login: appends the auth packets and the first SASL token to `out`.
   *
   * @throws Error when a secret cannot be read
   */
  begin(out: ByteWriter, xid: number): void {
    const packets = this.plan.auth.map(({ scheme, read }) => ({ scheme, auth: read() }));
    this.sasl = this.plan.sasl?.() ?? null;
    this.schemes = packets.map(({ scheme }) => scheme);
    this.hasProved = false;
    for (const { scheme, auth } of packets) writeAuth(out, scheme, auth);
    // In DIGEST-MD5 the server sends the first challenge; an empty token asks for it.
    if (this.sasl !== null) this.send(out, xid, new Uint8Array());
  }

  /**
   * Handles the reply to an auth packet. Returns true when all credentials are accepted.
   *
   * @throws LoginRefused
   */
  authAnswered(err: number, offset: number): boolean {
    const scheme = this.schemes.shift();
    if (scheme === undefined) throw new JuteError('malformed', 'an auth reply to no request', offset);
    if (err !== ErrorCode.ok) throw new LoginRefused(`refused the credentials of scheme ${scheme}`);
    return this.isDone;
  }

  /**
   * Handles a SASL token and appends the answer. Returns true when all credentials are accepted.
   *
   * @throws LoginRefused
   */
  saslAnswered(reader: ByteReader, xid: number, err: number, out: ByteWriter): boolean {
    const { sasl } = this;
    if (sasl === null || xid !== this.saslXid)
      throw new JuteError('malformed', `a reply with xid ${xid} during the login`, reader.offset);
    if (err !== ErrorCode.ok) {
      if (this.hasProved) throw new LoginRefused(wrongPassword(sasl));
      throw new LoginRefused(NO_DIGEST_MD5, 'not-offered');
    }
    const { token } = saslToken.read(reader);
    if (token === null) {
      if (this.hasProved) throw new LoginRefused(wrongPassword(sasl));
      throw new LoginRefused(
        'has no SASL login: no jaas configuration with a section "Server"',
        'not-offered',
      );
    }
    const response = sasl.respond(token);
    if (response === null) {
      this.sasl = null;
      this.closedAfterProof = 0;
      return this.isDone;
    }
    this.send(out, xid + 1, response);
    this.hasProved = true;
    return false;
  }

  /**
   * Call when the connection closes during the login. Returns an error message if the close counts as a refusal,
   * otherwise null. ZooKeeper 3.4 refuses a SASL login only by closing the connection.
   */
  closed(): string | null {
    if (this.sasl === null || !this.hasProved) return null;
    this.closedAfterProof += 1;
    return this.closedAfterProof < CLOSED_IS_REFUSED ? null : wrongPassword(this.sasl);
  }

  /** Xid of the last login packet; the xids of ordinary requests continue from there. */
  get lastXid(): number {
    return this.saslXid;
  }

  private get isDone(): boolean {
    return this.schemes.length === 0 && this.sasl === null;
  }

  private send(out: ByteWriter, xid: number, token: Uint8Array): void {
    this.saslXid = xid;
    writeSasl(out, xid, token);
  }
}

const NO_DIGEST_MD5 =
  'offers no SASL login by DIGEST-MD5: ZooKeeper 3.9 and later want -Dzookeeper.fips-mode=false for it';

function wrongPassword({ username }: SaslExchange): string {
  return `refused the SASL login of ${username}: wrong user name or password`;
}
