import type { Zxid } from '@vivarium/jute';
import type { AdminContext } from '../admin/admin-commands.ts';
import { type AdminServer, openAdminServer } from '../admin/admin-server.ts';
import type { ListenAddress, ZooConfig } from '../config/zoo-config.ts';
import { type MetricsServer, openMetricsServer } from '../metrics/metrics-server.ts';
import { AcceptLimits } from '../net/accept-limits.ts';
import { type ClientPort, type ConnectionCounters, openPlainPort, openTlsPort } from '../net/client-port.ts';
import { WaitingRoom } from '../net/waiting-room.ts';
import type { Logger } from './logger.ts';
import { portError } from './start-error.ts';

/**
 * Stops the member, calls `change` to modify its data directory, and restarts the member even if `change` fails.
 * `change` receives the last stored zxid.
 */
export type ReplaceMember = (change: (lastZxid: Zxid) => Promise<void>) => Promise<void>;

/**
 * The listening ports of a server. They stay open while the server's member restarts; clients that connect meanwhile
 * wait until it serves again.
 */
export class ServerPorts {
  readonly counters: ConnectionCounters = {
    rejected: 0,
    unsuccessfulHandshakes: 0,
    handshakesExceeded: 0,
    outstandingHandshakes: 0,
    plainLocal: 0,
    plainRemote: 0,
  };
  readonly waiting = new WaitingRoom();
  plain: ClientPort | null = null;
  secure: ClientPort | null = null;
  metrics: MetricsServer | null = null;
  admin: AdminServer | null = null;
  /** State from which the AdminServer answers requests; null until the server has started serving. */
  adminContext: AdminContext | null = null;
  /** Returns the content of the metrics page; empty until the server has started serving. */
  renderMetrics: () => string = () => '';
  /**
   * Restarts the member with a modified data directory, for `restore`. The server assigns the real function; until
   * then, calls throw.
   */
  replaceMember: ReplaceMember = async () => {
    throw new Error('the server is not serving yet');
  };
  private readonly config: ZooConfig;
  private readonly logger: Logger;

  constructor(config: ZooConfig, logger: Logger) {
    this.config = config;
    this.logger = logger;
  }

  /** @throws StartError for an unavailable port, ConfigError for an unusable key store */
  async open(): Promise<void> {
    const { clientPort, secureClientPort, tls, hasUnifiedPort = false, metrics } = this.config;
    const limits = new AcceptLimits(this.config.maxClientCnxns, this.config.maxCnxns);
    const listenOn = ({ address, port }: ListenAddress) => ({
      host: address,
      port,
      backlog: this.config.listenBacklog,
      limits,
      counters: this.counters,
      logger: this.logger,
      accepted: this.waiting.enter,
    });
    if (clientPort !== null)
      this.plain = await naming('clientPort', clientPort, () =>
        openPlainPort(listenOn(clientPort), hasUnifiedPort ? tls : null),
      );
    if (secureClientPort !== null && tls !== null)
      this.secure = await naming('secureClientPort', secureClientPort, () =>
        openTlsPort(listenOn(secureClientPort), tls),
      );
    if (metrics !== null)
      this.metrics = await naming(
        'metricsProvider.httpPort',
        { address: metrics.host, port: metrics.port },
        () => openMetricsServer(metrics, () => this.renderMetrics()),
      );
    await this.openAdmin();
  }

  /** Opens the AdminServer. If that fails, only logs a warning, because proxies often occupy its default port, 8080. */
  private async openAdmin(): Promise<void> {
    const { admin } = this.config;
    if (admin === null) return;
    const at = { address: admin.host, port: admin.port };
    try {
      this.admin = await naming('admin.serverPort', at, () =>
        openAdminServer(admin, () => this.adminContext),
      );
      this.logger.info(`the AdminServer is listening on port ${this.admin.port} at ${admin.commandUrl}`);
    } catch (error) {
      this.logger.warn(`the AdminServer failed to start: ${(error as Error).message}`);
    }
  }

  close(): void {
    this.plain?.close();
    this.secure?.close();
    this.metrics?.close();
    this.admin?.close();
    this.waiting.close();
  }
}

/** Runs `open`. If the port cannot be opened, throws an error that names the zoo.cfg `key` of that port. */
async function naming<T>(key: string, at: ListenAddress, open: () => Promise<T>): Promise<T> {
  try {
    return await open();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    throw portError(key, at.address, at.port, error);
  }
}
