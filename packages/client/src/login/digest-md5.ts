import { createHash, randomBytes } from 'node:crypto';
import { DigestMd5Client, SaslError } from '@vivarium/jute';
import { LoginRefused, type SaslExchange } from '../machine/login.ts';

const NO_DIGEST_MD5 =
  'offers no SASL login by DIGEST-MD5: ZooKeeper 3.9.6 and later want -Dzookeeper.fips-mode=false for it';
const NO_SASL = 'has no SASL login: no jaas configuration with a section "Server"';

/** Logs in with a user name and a password by DIGEST-MD5, as configured in ZooKeeper's JAAS files. */
export class DigestMd5 implements SaslExchange {
  /** In DIGEST-MD5 the server sends the first challenge; an empty token asks for it. */
  readonly firstToken = new Uint8Array();
  refusalByClose: LoginRefused | null = null;
  private readonly username: string;
  private readonly login: DigestMd5Client;

  constructor(username: string, password: string, clientNonce = randomBytes(24).toString('base64')) {
    this.username = username;
    const md5 = (bytes: Uint8Array) => createHash('md5').update(bytes).digest();
    this.login = new DigestMd5Client(username, password, { md5, nonce: clientNonce });
  }

  respond(challenge: Uint8Array): Uint8Array | null {
    try {
      const proof = this.login.respond(challenge);
      this.refusalByClose = new LoginRefused(
        `rejected the SASL login of ${this.username}: wrong user name or password`,
      );
      return proof;
    } catch (error) {
      throw error instanceof SaslError ? new LoginRefused(error.message) : error;
    }
  }

  withoutToken(isError: boolean): never {
    throw this.refusalByClose ?? new LoginRefused(isError ? NO_DIGEST_MD5 : NO_SASL, 'not-offered');
  }
}
