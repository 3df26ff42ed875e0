/** The file or environment variable that holds a secret. The configuration file never contains secrets. */
export type SecretSource = { readonly file: string } | { readonly env: string };

export type DeclaredLogin =
  | { readonly scheme: string; readonly secret: SecretSource }
  | { readonly scheme: 'sasl'; readonly username: string; readonly secret: SecretSource };

/** TLS settings of an ensemble. Certificates and keys are given as paths of PEM, PKCS#12 or JKS files. */
export interface DeclaredTls {
  /** Certificates of the CA that signs the servers' certificates; null for the CAs that Node.js trusts. */
  readonly ca: string | null;
  readonly caPassword: SecretSource | null;
  /** Our own certificate. Unless `key` is set, this file also contains the private key. */
  readonly cert: string | null;
  readonly key: string | null;
  readonly password: SecretSource | null;
  /** Host name to expect in the servers' certificates, if it differs from the host that we connect to. */
  readonly serverName: string | null;
  /** If false, accept any name in a certificate that the CA signed. */
  readonly checkName: boolean;
}

/** A validated entry of `ensembles:`. Missing values are null or empty. Secrets are not read yet. */
export interface DeclaredEnsemble {
  /** Identifies the ensemble in URLs, records and folder names. */
  readonly name: string;
  readonly title: string | null;
  readonly tag: string | null;
  /** Servers and chroot in the form of a client's connect string. */
  readonly connect: string;
  readonly auth: readonly DeclaredLogin[];
  /** Null for plain TCP. */
  readonly tls: DeclaredTls | null;
  readonly watch: {
    readonly pollMs: number | null;
    readonly probe: boolean | null;
    readonly tap: boolean | null;
    readonly maxReadsPerSecond: number | null;
    /** Paths of the audit log files that the ZooKeeper servers write. */
    readonly zookeeperAudit: readonly string[];
  };
  readonly writes: {
    /** The least strict write protection mode that users may select in the dashboard. */
    readonly mode: 'open' | 'review' | 'locked' | null;
    readonly protect: readonly string[];
    readonly isReasonRequired: boolean;
    /** Whether writes need a second person's approval. With `subtree`, writes to a whole subtree do. */
    readonly approval: 'none' | 'subtree';
  };
  /** Paths of the znodes whose data the dashboard hides. */
  readonly mask: readonly string[];
}
