import type { DeclaredAlerts } from './declared-alerts.ts';
import type { DeclaredEnsemble, SecretSource } from './declared-ensemble.ts';

/** The validated content of vivarium.yaml, which configures a dashboard shared by a team. Paths are absolute. */
export interface DeclaredTeam {
  readonly server: DeclaredServer;
  readonly signIn: DeclaredSignIn;
  readonly ensembles: readonly DeclaredEnsemble[];
  readonly access: readonly DeclaredAccess[];
  readonly alerts: DeclaredAlerts | null;
}

/** The `server:` section: the dashboard server's addresses, TLS and data folder. Changes need a restart. */
export interface DeclaredServer {
  readonly listen: { readonly host: string; readonly port: number };
  /** URL at which browsers reach the server. Default: the listen address. */
  readonly publicUrl: URL;
  /** Paths of the certificate and key as PEM files; null if TLS is off. */
  readonly tls: { readonly cert: string; readonly key: string } | null;
  /** Addresses or networks of proxies whose headers are trusted. */
  readonly trustedProxies: readonly string[];
  /** Listen address for Prometheus scrapes and health probes, which need no login; null if disabled. */
  readonly metrics: { readonly host: string; readonly port: number } | null;
  /** Networks that the dashboard's "test a server" feature may connect to. */
  readonly reach: readonly string[];
  readonly dataDir: string;
}

/** The section `login:`. */
export interface DeclaredSignIn {
  readonly oidc: {
    readonly issuer: URL;
    readonly clientId: string;
    readonly clientSecret: SecretSource | null;
    readonly groupsClaim: string;
    /** Name of the OIDC provider on the sign-in button; null shows the provider's host name. */
    readonly title: string | null;
  } | null;
  /** Whether users can sign in with local accounts, which Vivarium stores itself. */
  readonly local: boolean;
  /**
   * Sign-in through a trusted proxy. `user` and `groups` are header names; the proxy must send `secret` in
   * `X-Vivarium-Proxy-Secret`.
   */
  readonly proxy: {
    readonly user: string;
    readonly groups: string | null;
    readonly secret: SecretSource;
  } | null;
  readonly session: { readonly idleMs: number; readonly longestMs: number };
}

export type Role = 'viewer' | 'editor' | 'operator' | 'admin';

/** One rule of the section `access:`. */
export interface DeclaredAccess {
  readonly role: Role;
  /**
   * Users, groups or tokens that get the role, such as `user:ada@example.com`, `group:sre`, `local:ada`, `token:ci`.
   */
  readonly to: readonly string[];
  /** Ensembles that the rule applies to: names, tags such as `tag:PROD`, or `*`. */
  readonly on: readonly string[];
  /** Paths at and below which the role may write; empty for everywhere. */
  readonly below: readonly string[];
  /** Line number of the rule in vivarium.yaml, for messages that cite the rule. */
  readonly line: number;
}
