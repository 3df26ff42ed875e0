import type { KerberosFaultCode } from '../client-state.ts';
import type { SaslExchange } from '../machine/login.ts';
import { GssWorker, type TicketSource } from './gss-worker.ts';
import type { KerberosCredentials } from './kerberos-credentials.ts';
import { KerberosFailed } from './kerberos-fault.ts';
import { servicePrincipalOf } from './service-principal.ts';

/** A principal that no KDC has, so that no cache has a ticket for it either. */
const CLOCK_CHECK = 'vivarium/clock-check';

let logins = 0;

/**
 * Fetches a ticket for a server, and returns the login that presents it.
 *
 * @throws KerberosFailed
 */
export async function prepareKerberos(
  credentials: KerberosCredentials,
  host: string,
  address: string | null,
): Promise<SaslExchange> {
  const { principal, keytab, ticketCache, krb5Conf } = credentials;
  const service = await servicePrincipalOf(credentials, host, address);
  if (keytab === undefined || ticketCache !== undefined) {
    try {
      return await Kerberos.begin({ principal, keytab: undefined, ticketCache, krb5Conf }, service);
    } catch (error) {
      if (keytab === undefined || !hasFault(error, 'no-ticket')) throw error;
    }
  }
  return Kerberos.begin({ principal, keytab, ticketCache: undefined, krb5Conf }, service);
}

const hasFault = (error: unknown, code: KerberosFaultCode): boolean =>
  error instanceof KerberosFailed && error.kerberos.code === code;

/** One login by the SASL mechanism GSSAPI (RFC 4752). */
class Kerberos implements SaslExchange {
  firstToken: Uint8Array = new Uint8Array();
  private readonly source: TicketSource;
  private readonly service: string;
  private readonly worker: GssWorker;
  private readonly login = logins++;
  private progress: 'ticket' | 'accepted' | 'last' = 'ticket';

  private constructor(source: TicketSource, service: string) {
    this.source = source;
    this.service = service;
    this.worker = GssWorker.of(source);
  }

  static async begin(source: TicketSource, service: string): Promise<Kerberos> {
    const exchange = new Kerberos(source, service);
    const { worker, login } = exchange;
    try {
      const { token } = await worker.ask({
        type: 'begin',
        login,
        principal: source.principal ?? null,
        service,
      });
      exchange.firstToken = token;
      return exchange;
    } catch (error) {
      exchange.end();
      // Start the next process afresh, so that it finds a package or library that is installed in the meantime.
      if (hasFault(error, 'no-module') || hasFault(error, 'no-library')) worker.retire();
      throw error;
    }
  }

  async respond(challenge: Uint8Array): Promise<Uint8Array> {
    const isDigest = this.progress === 'ticket' && /nonce="/.test(new TextDecoder().decode(challenge));
    if (isDigest) throw new KerberosFailed({ code: 'not-offered', about: 'it offers DIGEST-MD5' });
    const { token, isLast } = await this.worker.ask({ type: 'step', login: this.login, token: challenge });
    this.progress = isLast ? 'last' : 'accepted';
    return token;
  }

  withoutToken(isError: boolean): Promise<never> | null {
    // The server confirms the last token with a reply that has none.
    if (!isError && this.progress === 'last') return null;
    // A server with allowSaslFailedClients answers like one without SASL.
    if (!isError)
      throw new KerberosFailed({
        code: 'not-offered',
        about: `or does not accept a ticket for ${this.service}`,
      });
    return this.explainRefusal();
  }

  get refusalByClose(): KerberosFailed {
    return new KerberosFailed({ code: 'ticket-refused', about: this.service });
  }

  end(): void {
    this.worker.ask({ type: 'end', login: this.login }).catch(() => undefined);
  }

  /**
   * ZooKeeper does not say why it refuses a ticket, and a cached ticket needed no KDC. So ask the KDC for one more: it
   * compares the clocks before it looks for the principal.
   */
  private async explainRefusal(): Promise<never> {
    const error = await Kerberos.begin(this.source, CLOCK_CHECK).then(
      (check) => check.end(),
      (failure: unknown) => failure,
    );
    // The server's key may have changed since our ticket was issued.
    this.worker.retire();
    throw hasFault(error, 'clock') ? error : this.refusalByClose;
  }
}
