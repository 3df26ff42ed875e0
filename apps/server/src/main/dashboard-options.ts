import type { EnsembleSize } from '@vivarium/host';
import type { BackupFlags } from '../backups/backup-settings.ts';
import type { DemoSize } from '../features/demo/demo-runner.ts';
import type { CommandConnection } from '../source/connection/connection-description.ts';

/** Options of `vivarium up`. */
export interface DashboardOptions extends CommandConnection {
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
  /** Whether to open only the connections that were made on the page, and start no embedded ensemble. */
  readonly isSavedOnly?: boolean;
  /** Whether to neither open nor add saved connections, and to wait until the embedded members are serving. */
  readonly isEmbeddedOnly?: boolean;
  /** Demo to run on the embedded members; `true` means `small`. Default: no demo. */
  readonly demo?: boolean | DemoSize;
  /**
   * YAML file whose `alerts:` section says which problems trigger an alert and where alerts are sent. Default:
   * `alerts.yaml` in the data folder, if it exists, for all ensembles but the embedded one.
   */
  readonly alertsFile?: string;
  /** Default: the schedule that was set on the page, and backups from the page go into the data folder. */
  readonly backups?: BackupFlags;
}
