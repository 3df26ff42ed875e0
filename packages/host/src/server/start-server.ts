import { durabilityWarning } from '@vivarium/platform';
import type { ZooConfig } from '../config/zoo-config.ts';
import { LatencyMeter } from '../metrics/latency-meter.ts';
import { memberLogin } from '../quorum/member-login.ts';
import { type SocketSteps, socketSteps } from '../quorum/member-socket.ts';
import { memberTls } from '../quorum/member-tls.ts';
import { ConfigurationFiles } from '../storage/configuration-files.ts';
import type { DiskResult } from '../storage/log-store.ts';
import { openStorage } from '../storage/open-storage.ts';
import { now } from './clock.ts';
import { EnsembleServer } from './ensemble-server.ts';
import type { EventListener } from './event-feed.ts';
import { LastingServer, type StartMember } from './lasting-server.ts';
import type { Logger } from './logger.ts';
import type { MemberServer, ServerParts } from './member-server.ts';
import { restrainedLogger } from './restrained-logger.ts';
import type { RunningServer } from './running-server.ts';
import { ServerPorts } from './server-ports.ts';
import { StandaloneServer } from './standalone-server.ts';
import { addAdvice, foldersLine, tailWarning } from './start-advice.ts';

/** Options for starting a server that do not come from zoo.cfg. */
export interface ServerOptions {
  readonly logger: Logger;
  /** Listener for the member's timeline events, subscribed before the first one is emitted. */
  readonly events?: EventListener;
}

/**
 * Starts a standalone server or a member of an ensemble, depending on the configuration. Resolves when
 * clients can connect. Opens the ports before writing anything, so that a failure leaves the data unchanged.
 *
 * @throws ConfigError, StartError, StorageError, LogError: see `operatorMessage`
 */
export async function startServer(
  config: ZooConfig,
  { logger, events }: ServerOptions,
): Promise<RunningServer> {
  const connectionLogger = restrainedLogger(logger, () => now().monotonicMs);
  const { ensemble } = config;
  const configuration = ensemble === null ? null : await ConfigurationFiles.open(config, ensemble, logger);
  const warning = durabilityWarning();
  if (warning !== null) logger.warn(warning);
  const ports = new ServerPorts(config, connectionLogger);
  const memberSockets = await prepareMemberSockets(config, configuration, connectionLogger);
  const startMember: StartMember = (prepare) =>
    startMemberServer({ config, configuration, memberSockets, logger, connectionLogger, ports }, prepare);
  try {
    await ports.open();
    return await LastingServer.start(ports, logger, startMember, events);
  } catch (error) {
    ports.close();
    throw error;
  }
}

/** Returns the setup steps (TLS, SASL) for connections between members, in order. @throws ConfigError */
async function prepareMemberSockets(
  { ensemble }: ZooConfig,
  configuration: ConfigurationFiles | null,
  logger: Logger,
): Promise<SocketSteps | null> {
  const tls = ensemble?.tls ?? null;
  const members = () => (configuration?.known ?? ensemble)?.membership.members.values() ?? [];
  const hosts = () => [...members()].map(({ host }) => host);
  return socketSteps(tls === null ? null : await memberTls(tls, hosts, logger), memberLogin(ensemble?.sasl));
}

type GivenParts = Pick<
  ServerParts,
  'config' | 'configuration' | 'memberSockets' | 'logger' | 'connectionLogger' | 'ports'
>;

/** Recovers the directory and starts a member. Calls `prepare` before the member serves. */
async function startMemberServer(
  given: GivenParts,
  prepare: (server: MemberServer) => void,
): Promise<MemberServer> {
  const { config, configuration, logger } = given;
  logger.info(foldersLine(config));
  const startedMs = now().monotonicMs;
  const fsyncs = new LatencyMeter(config.storage.fsyncWarningMs);
  let deliver: (report: DiskResult) => void = () => {};
  const storage = await openStorage({
    ...config.storage,
    dataDir: config.dataDir,
    dataLogDir: config.dataLogDir,
    hasEpochs: config.ensemble !== null,
    report: (report) => deliver(report),
    storeConfiguration: async (order) => configuration?.store(order),
    synced: (elapsedMs) => {
      fsyncs.add(elapsedMs);
      if (elapsedMs > config.storage.fsyncWarningMs)
        logger.warn(
          `writing the transaction log took ${Math.round(elapsedMs)} ms; is the disk overloaded? (fsync-ing the write ahead log)`,
        );
    },
  }).catch((error: unknown) => {
    addAdvice(error, config);
    throw error;
  });
  try {
    for (const note of storage.recovered.notes) logger.warn(note);
    for (const tail of storage.tails) logger.warn(tailWarning(tail, config));
    const recoveryMs = now().monotonicMs - startedMs;
    const parts = { ...given, storage, fsyncs, startedMs, recoveryMs };
    const server =
      config.ensemble === null ? new StandaloneServer(parts) : new EnsembleServer(parts, config.ensemble);
    deliver = server.report;
    prepare(server);
    if (server instanceof EnsembleServer) await server.listen();
    server.serve();
    return server;
  } catch (error) {
    await storage.close();
    throw error;
  }
}
