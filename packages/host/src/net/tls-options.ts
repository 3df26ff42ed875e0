import { createSecureContext, type SecureContextOptions, type TlsOptions } from 'node:tls';
import { ConfigError, KeyStores, stateOf } from '@vivarium/config';
import { passwordIn } from '../config/tls-settings.ts';
import type { TlsKeys } from '../config/zoo-config.ts';
import type { Logger } from '../server/logger.ts';

/** The certificates and the private key of a port that uses TLS. */
export class TlsFiles {
  private readonly tls: TlsKeys;
  private readonly stores: KeyStores;
  private state: string;

  private constructor(tls: TlsKeys, stores: KeyStores) {
    this.tls = tls;
    this.stores = stores;
    this.state = this.stateNow();
  }

  static async open(tls: TlsKeys): Promise<TlsFiles> {
    const paths = [tls.keyStorePath, tls.trustStorePath].filter((path) => path !== null);
    return new TlsFiles(tls, await KeyStores.open(paths));
  }

  /**
   * Reads the key store and the trust store.
   *
   * @throws ConfigError that names the file, if a store is unreadable or lacks a usable key or certificate
   */
  read(): SecureContextOptions {
    const { keyStorePath, trustStorePath } = this.tls;
    const keyStorePassword = this.passwordOf('keyStore');
    const [keyStore, trustStore] = [
      `${this.nameOf('keyStore')}.location`,
      `${this.nameOf('trustStore')}.location`,
    ];
    const own = this.stores.read(keyStorePath, keyStorePassword, keyStore);
    const missing =
      own.privateKey === null ? 'private key' : own.certificates === null ? 'certificate' : null;
    if (missing !== null)
      throw new ConfigError(`${keyStore}: ${keyStorePath} contains no ${missing}; it must have both`);
    const trusted =
      trustStorePath === null
        ? null
        : this.stores.read(trustStorePath, this.passwordOf('trustStore'), trustStore);
    if (trusted !== null && trusted.certificates === null)
      throw new ConfigError(`${trustStore}: ${trustStorePath} contains no certificate`);
    const options: SecureContextOptions = {
      key: own.privateKey as string,
      cert: own.certificates as string,
      ...(keyStorePassword === null ? {} : { passphrase: keyStorePassword }),
      ...(trusted === null ? {} : { ca: trusted.authorities ?? (trusted.certificates as string) }),
      ...(this.tls.ciphers === null ? {} : { ciphers: this.tls.ciphers }),
      minVersion: this.tls.minVersion,
      maxVersion: this.tls.maxVersion,
    };
    try {
      createSecureContext(options);
    } catch (cause) {
      const { message } = cause as Error;
      throw new ConfigError(`${keyStore}: ${keyStorePath} cannot be used for TLS: ${message}`, { cause });
    }
    return options;
  }

  /**
   * Reloads the certificates and key if their files have changed since the last call; otherwise returns null. If the
   * files are unusable, for example half written, logs that once and returns null.
   */
  renewed(logger: Logger): SecureContextOptions | null {
    const state = this.stateNow();
    if (state === this.state) return null;
    this.state = state;
    try {
      const options = this.read();
      logger.info(`using the renewed certificates in ${this.tls.keyStorePath}`);
      return options;
    } catch (error) {
      logger.error(`${(error as Error).message}; still using the previous certificates`);
      return null;
    }
  }

  private nameOf(store: 'keyStore' | 'trustStore'): string {
    return this.tls.storeNames?.[store] ?? `${this.tls.prefix}.${store}`;
  }

  private passwordOf(store: 'keyStore' | 'trustStore'): string | null {
    const { tls } = this;
    const file = tls[`${store}PasswordPath` as const];
    return file == null ? tls[`${store}Password` as const] : passwordIn(file, this.nameOf(store));
  }

  private stateNow(): string {
    const { keyStorePath, keyStorePasswordPath, trustStorePath, trustStorePasswordPath } = this.tls;
    return [keyStorePath, keyStorePasswordPath, trustStorePath, trustStorePasswordPath]
      .map((path) => (path == null ? '' : stateOf(path)))
      .join(' ');
  }
}

/** Returns the TLS server options for client certificates and the handshake timeout. */
export function handshakeOptions(tls: TlsKeys): TlsOptions {
  return {
    requestCert: tls.clientAuth !== 'none',
    rejectUnauthorized: tls.clientAuth === 'need',
    handshakeTimeout: tls.handshakeTimeoutMs,
  };
}
