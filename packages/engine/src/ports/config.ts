import type { SaslLogins } from './sasl.ts';

/** The part of zoo.cfg that a member needs; times in ms. docs/reference/zoo-cfg.md lists the defaults. */
export interface MemberConfig {
  /** Server id; a standalone server uses 1. */
  readonly sid: number;
  readonly tickTimeMs: number;
  readonly minSessionTimeoutMs: number;
  readonly maxSessionTimeoutMs: number;
  /** jute.maxbuffer: largest frame from a client. */
  readonly maxBufferBytes: number;
  readonly globalOutstandingLimit: number;
  readonly snapCount: number;
  readonly snapSizeLimitBytes: number;
  readonly extendedTypesEnabled: boolean;
  readonly enforceQuota: boolean;
  /** multiRead.maxOps, and multiRead.maxResponseBytes for the data and names in a reply. 0 or absent: no limit. */
  readonly multiReadMaxOps?: number;
  readonly multiReadMaxBytes?: number;
  readonly skipAcl: boolean;
  /**
   * Whether clients may change the membership. A standalone server always refuses: with UNIMPLEMENTED if this is true,
   * otherwise with RECONFIGDISABLED.
   */
  readonly reconfigEnabled: boolean;
  /** readonlymode.enabled: while this member has no leader, it serves reads to clients that accept read-only mode. */
  readonly readOnlyEnabled: boolean;
  readonly containerCheckIntervalMs: number;
  readonly containerMaxPerMinute: number;
  readonly containerMaxNeverUsedIntervalMs: number;
  /** `user:base64(sha1)` of zookeeper.DigestAuthenticationProvider.superDigest. */
  readonly superDigest: string | null;
  /** X509AuthenticationProvider.superUser: a client whose certificate has this subject bypasses all ACLs. */
  readonly superCertificate?: string | null;
  readonly digestAlgorithm: 'SHA1';
  readonly digestAuthEnabled: boolean;
  readonly enforceAuthEnabled: boolean;
  readonly enforceAuthSchemes: readonly string[];
  /** authProvider.sasl: whether new ACLs may use the scheme `sasl`. */
  readonly saslAclsEnabled?: boolean;
  /** letAnySaslUserDoX: ACL entries for this SASL user apply to every SASL user. */
  readonly anySaslUser?: string | null;
  /**
   * ensembleAuthName: the names that a login with the scheme `ensemble` may give; empty if any name is accepted. Null or
   * missing if the scheme is off.
   */
  readonly ensembleNames?: readonly string[] | null;
  /** nio.sessionlessCnxnTimeout: time for a new connection to send its ConnectRequest. */
  readonly sessionlessTimeoutMs?: number;
  /** Whether latencies and sizes of requests are counted in histograms too. */
  readonly hasHistograms?: boolean;
  /** Null or missing if clients cannot log in with SASL. */
  readonly sasl?: SaslLogins | null;
}

/** Default of `sessionlessTimeoutMs`. */
export const SESSIONLESS_TIMEOUT_MS = 10_000;

/** Returns the size of the largest log entry or packet that members can read. Source: Apache's BinaryInputArchive. */
export function entryBytesMax({ maxBufferBytes }: Pick<MemberConfig, 'maxBufferBytes'>): number {
  return maxBufferBytes + Math.max(maxBufferBytes, 1024);
}
