import type { DeclaredBackups, DeclaredKerberos } from '@vivarium/config';
import type { SafeMode } from '@vivarium/contract';
import type { EnsembleSize } from '@vivarium/host';
import type { DemoSize } from '../features/demo/demo-runner.ts';
import type { ConnectConfig } from '../source/connection/connection-description.ts';

/** Flags about backups. They have priority over `backups:` in the file of the connection. */
export type BackupFlags = {
  readonly [Key in Exclude<keyof DeclaredBackups, 's3'>]?: NonNullable<DeclaredBackups[Key]> | undefined;
} & {
  /** YAML file with the keys of `s3:`. */
  readonly s3File?: string | undefined;
};

/** Options of `vivarium up`. */
export interface DashboardOptions {
  /**
   * HTTP port of the dashboard. Default: 8080 or the next free port. With 0, the dashboard and the embedded members all
   * use arbitrary free ports.
   */
  readonly port?: number;
  /**
   * Whether to listen on all network interfaces. Use it only inside a container whose port is published on the host's
   * loopback address alone.
   */
  readonly isPublishedOnLoopback?: boolean;
  /** Default: `.vivarium` in the working folder. */
  readonly dataDir?: string;
  /**
   * Number of voters and observers to start in this process. Default: as many as the data directory has, or 3 voters
   * and 1 observer if the directory is new. 1 voter and 0 observers give a standalone server.
   */
  readonly size?: EnsembleSize;
  /** Client port of the first embedded member; the others use the following ports. Default: free ports from 2181 on. */
  readonly clientPort?: number;
  /**
   * Start of the port range for the embedded members' quorum and election ports, two per member. Default: free ports.
   */
  readonly quorumPort?: number;
  /**
   * Number of snapshots that each embedded member keeps, together with the logs written after them. The minimum and the
   * default are 3. With `all`, nothing is deleted.
   */
  readonly keepSnapshots?: number | 'all';
  /** zoo.cfg settings for all embedded members. `checkChosenSettings` validates them. */
  readonly settings?: Readonly<Record<string, string>>;
  /**
   * Connect string of an external ensemble: `host:port,host:port/chroot`. If neither this nor `connectConfig` is given,
   * an embedded ensemble is started.
   */
  readonly connect?: string;
  /** Whether to open only the connections that were made on the page, and start no embedded ensemble. */
  readonly isSavedOnly?: boolean;
  /** Alternative to `connect`: a file that declares an external ensemble with its TLS settings and logins. */
  readonly connectConfig?: ConnectConfig;
  /** Kerberos login at the external ensemble. It has priority over the SASL login in `connectConfig`. */
  readonly kerberos?: DeclaredKerberos;
  /**
   * Whether to run the election probe, which asks external servers for their votes on their election ports. Embedded
   * members are always probed.
   */
  readonly probe?: boolean;
  /**
   * Whether to run the observer tap, which receives the transactions of external servers from the leader's quorum port.
   * Embedded members are always tapped.
   */
  readonly tap?: boolean;
  /** Whether to read the tree of external servers while nobody waits for the result. Default: true. */
  readonly backgroundReads?: boolean;
  /** Whether the login may go to members that are not in the connect string. Default: false. */
  readonly trustFoundMembers?: boolean;
  /** Paths of external servers' audit logs (`audit.enable=true`), which contain the addresses of their clients. */
  readonly zookeeperAudit?: readonly string[];
  /** Logs of external servers for the health rules, each as `FILE` or `HOST:PORT=FILE`. */
  readonly serverLog?: readonly string[];
  /**
   * HTTP port to query when an external server refuses a four-letter command; only the hosts in `connect` are queried.
   * 0 disables this fallback. Default: 8080 for ZooKeeper and 9182 for ClickHouse Keeper.
   */
  readonly adminPort?: number;
  /** SOCKS5 proxy for all connections to external servers: `socks5://HOST:PORT`. Default: none. */
  readonly proxy?: string;
  /** Jump host to which `ssh` opens a tunnel for all connections: `[USER@]HOST[:PORT]`. */
  readonly ssh?: string;
  /** A Service or StatefulSet that `kubectl` reaches, in place of `connect`: `[NAMESPACE/]NAME[:PORT][/CHROOT]`. */
  readonly kube?: string;
  /** Default: kubectl's current context at the start. */
  readonly kubeContext?: string;
  /** Interrupts the wait for a tunnel. */
  readonly signal?: AbortSignal;
  /** Files of other programs with logins or TLS settings for the external servers, such as a JAAS file. */
  readonly clientFiles?: readonly string[];
  /** Demo to run on the embedded members; `true` means `small`. Default: no demo. */
  readonly demo?: boolean | DemoSize;
  /**
   * Name under which the dashboard stores its state for the ensemble given in `connect`. If this is not set, the
   * dashboard finds the stored state by matching the ensemble's hosts and znode tree.
   */
  readonly name?: string;
  /**
   * Least strict safe mode (write protection) that users may choose, in every ensemble. Without it, the
   * default is `open` for an embedded ensemble and `review` for an external one.
   */
  readonly safeMode?: SafeMode;
  /** Paths at and below which writes must be confirmed. `/zookeeper` is always protected in this way. */
  readonly protectedPrefixes?: readonly string[];
  /**
   * YAML file whose `alerts:` section says which problems trigger an alert and where alerts are sent. By default,
   * problems are only shown on the page.
   */
  readonly alertsFile?: string;
  /** Default: no schedule, and backups from the page go into the data folder. */
  readonly backups?: BackupFlags;
  /** Prints lines for the user. Default: standard output. */
  readonly print?: (line: string) => void;
}
