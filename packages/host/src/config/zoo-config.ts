import type { MemberConfig } from '@vivarium/engine';
import type { AdminConfig } from './admin-settings.ts';
import type { EnsembleConfig } from './ensemble-settings.ts';
import type { ServerList } from './server-list.ts';

/** Address of a client port. If `address` is null, the server listens on all interfaces. */
export interface ListenAddress {
  readonly address: string | null;
  /** 0 = any free port. */
  readonly port: number;
}

/** The TLS settings that exist both for the client port (`ssl.*`) and for links between members (`ssl.quorum.*`). */
export interface TlsKeys {
  /** Prefix of the keys, for error messages. */
  readonly prefix: 'ssl' | 'ssl.quorum';
  /** The keys of the stores, such as `ssl.server.trustStore`. Default: `keyStore` and `trustStore` below `prefix`. */
  readonly storeNames?: { readonly keyStore?: string; readonly trustStore?: string };
  /** Path of the key store. Key and trust stores may be PEM, PKCS#12 or JKS files. */
  readonly keyStorePath: string;
  readonly keyStorePassword: string | null;
  /** File that holds the key store's password. The password may change when the key store is replaced. */
  readonly keyStorePasswordPath?: string | null;
  readonly trustStorePath: string | null;
  readonly trustStorePassword: string | null;
  readonly trustStorePasswordPath?: string | null;
  readonly clientAuth: 'none' | 'want' | 'need';
  readonly minVersion: 'TLSv1.2' | 'TLSv1.3';
  readonly maxVersion: 'TLSv1.2' | 'TLSv1.3';
  /** Cipher suites as OpenSSL or IANA names, joined by ":"; null to use the defaults of Node.js. */
  readonly ciphers: string | null;
  readonly handshakeTimeoutMs: number;
  /** Whether to reload changed key and trust stores for new connections. */
  readonly reload: boolean;
}

export interface TlsConfig extends TlsKeys {
  /** ssl.clientHostnameVerification: a client's certificate must be valid for the address that it connects from. */
  readonly checksAddresses: boolean;
  /** Maximum number of simultaneous TLS handshakes; further handshakes are rejected. */
  readonly maxHandshakes: number;
}

export interface StorageConfig {
  readonly preAllocBytes: number;
  /** 0 = no limit. */
  readonly txnLogSizeLimitBytes: number;
  readonly fsyncWarningMs: number;
  /** If false, writes are acknowledged before they are on disk. */
  readonly forceSync: boolean;
  readonly trustEmptySnapshot: boolean;
  readonly snapRetainCount: number;
  /** 0 = off. */
  readonly purgeIntervalMs: number;
}

export interface MetricsConfig {
  readonly host: string;
  readonly port: number;
}

/** Users that may log in with SASL DIGEST-MD5. */
export interface SaslConfig {
  readonly passwords: ReadonlyMap<string, string>;
  /** Users that bypass all ACL checks. */
  readonly superUsers: ReadonlySet<string>;
  /** allowSaslFailedClients: a client whose login fails stays connected, unauthenticated. */
  readonly keepsFailed: boolean;
}

/** SASL DIGEST-MD5 authentication between members. */
export interface QuorumSaslConfig {
  /** Passwords by user name, for other members that log in to this one. */
  readonly passwords: ReadonlyMap<string, string>;
  /** quorum.auth.serverRequireSasl: members that do not log in are refused. */
  readonly isRequired: boolean;
  /** Credentials with which this member logs in to others; null unless quorum.auth.learnerRequireSasl is on. */
  readonly user: { readonly name: string; readonly password: string } | null;
}

/** The validated content of a zoo.cfg. Paths are absolute. */
export interface ZooConfig {
  /** Path of the zoo.cfg file as it was specified; null if the configuration was built in code. */
  readonly file: string | null;
  readonly dataDir: string;
  readonly dataLogDir: string;
  readonly clientPort: ListenAddress | null;
  readonly secureClientPort: ListenAddress | null;
  /** -1 = the system's default. */
  readonly listenBacklog: number;
  /** Maximum number of connections from one address; 0 = no limit. */
  readonly maxClientCnxns: number;
  /** Maximum total number of connections; 0 = no limit. */
  readonly maxCnxns: number;
  readonly tls: TlsConfig | null;
  /** client.portUnification: `clientPort` accepts TLS too. */
  readonly hasUnifiedPort?: boolean;
  /** Allowed four-letter commands, with `*` expanded. */
  readonly fourLetterWords: ReadonlySet<string>;
  readonly metrics: MetricsConfig | null;
  /** Null if there is no AdminServer. */
  readonly admin: AdminConfig | null;
  readonly storage: StorageConfig;
  readonly member: MemberConfig;
  /** Null or missing if clients cannot log in with SASL. */
  readonly sasl?: SaslConfig | null;
  readonly servers: ServerList;
  /** Null for a standalone server. */
  readonly ensemble: EnsembleConfig | null;
  /** Warnings for the log, in the order in which they were found. */
  readonly warnings: readonly string[];
}
