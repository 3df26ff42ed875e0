import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { claimPort } from '@vivarium/client';
import { isInvalidKeep, loadAlerts, unreadVariables, widenedPath } from '@vivarium/config';
import type { Right } from '@vivarium/contract';
import { EmbeddedEnsemble, lineLogger } from '@vivarium/host';
import { CloseStack, DEFAULT_DATA_DIR, durabilityWarning, isPortTaken } from '@vivarium/platform';
import { terminalAuthor } from '../auth/login/change-authors.ts';
import { withFlags } from '../backups/backup-settings.ts';
import { RIGHTS } from '../base/principal.ts';
import { KNOWN_RULES, unusedRules } from '../health/rule-settings.ts';
import { type ConnectedEnsemble, connectedEnsemble } from '../source/connection/connected-ensemble.ts';
import { embeddedWatch } from '../source/ensemble/settings/watch-settings.ts';
import { isLoginPending, isUnreachable } from '../source/tunnels/faults.ts';
import { kubeLogins } from '../source/tunnels/kube-logins.ts';
import { openServerLog } from '../storage/files/server-log.ts';
import { explainFullDisk, openDataFolder } from '../storage/state/data-folder.ts';
import { openEmbeddedState } from '../storage/state/open-state.ts';
import type { DashboardOptions } from './dashboard-options.ts';
import { openConnected, type PageOptions } from './open-connected.ts';
import { DashboardServer } from './server.ts';
import { openTestAccess, type TestAccess } from './test-access.ts';

const DEFAULT_PORT = 8080;
/** Name of the file in the data folder that stands in for `--alerts`. */
const ALERTS_FILE = 'alerts.yaml';
const PORTS_TRIED = 100;
/** Longest wait for the members to start before the page's URL is printed anyway, ms. */
const SLOW_START_MS = 3_000;

interface AlertsSource {
  readonly alertsFile: string;
  /** Whether the user named the file. The one in the data folder does not cover the embedded members. */
  readonly isAlertsGiven: boolean;
}

export interface Dashboard {
  /** Sign-in URL with a single-use token. */
  readonly url: string;
  readonly port: number;
  /** The connect string for ZooKeeper clients: `host:port` of every member. */
  readonly member: string;
  /** Null without `isEmbeddedOnly`. */
  readonly testAccess: TestAccess | null;
  /** Returns a new single-use sign-in URL, for another browser. It grants `rights`, by default all. */
  newUrl(rights?: ReadonlySet<Right>): string;
  close(): Promise<void>;
}

/**
 * Starts the members and serves their dashboard until `close`. Prints the single-use sign-in URL as the last line. If
 * the members start slowly, a URL is printed earlier too, because the page shows their progress.
 * @throws StartError and other errors with a message for the operator; TypeError for an unreadable `connect`
 */
export async function startDashboard(given: DashboardOptions = {}): Promise<Dashboard> {
  const print = given.print ?? ((line: string) => void process.stdout.write(`${line}\n`));
  const warn = (warning: string): void => print(`Warning: ${warning}`);
  const configWarnings: string[] = [];
  const warnOfGuard = (warning: string): void => {
    configWarnings.push(warning);
    warn(warning);
  };
  const dataDir = resolve(given.dataDir ?? DEFAULT_DATA_DIR);
  const isAlertsGiven = given.alertsFile !== undefined;
  const alertsFile = given.alertsFile ?? join(dataDir, ALERTS_FILE);
  const hasAlerts = isAlertsGiven || existsSync(alertsFile);
  const files = [given.connectConfig?.file, hasAlerts ? alertsFile : null, given.backups?.s3File].flatMap(
    (file) => file ?? [],
  );
  const noEffect = 'has no effect on "vivarium up": use one of the flags listed in --help';
  for (const warning of unreadVariables(process.env, files, noEffect)) warnOfGuard(warning);
  const protectedPrefixes = (given.protectedPrefixes ?? []).flatMap((path) =>
    widenedPath(path, (mistake, meant) =>
      warnOfGuard(
        `--protect: ${mistake}: use ${meant.join(',')}. Until then, all of those paths are protected`,
      ),
    ),
  );
  const options = { ...given, print, protectedPrefixes, configWarnings };
  kubeLogins.hasDashboard = true;
  const external = await connectedEnsemble(
    options,
    warn,
    warnOfGuard,
    (failure) => isUnreachable(failure) || isLoginPending(failure),
  );
  if (external !== null) configWarnings.push(...remarks(external, options));
  // A later start from another terminal may lack a variable, and must still open the dashboard.
  const alerts = hasAlerts
    ? await loadAlerts(alertsFile, KNOWN_RULES, isAlertsGiven ? undefined : warn)
    : undefined;
  const alerting = { alerts, alertsFile: resolve(alertsFile), isAlertsGiven };
  const declaredBackups = await withFlags(external?.backups, options.backups);
  if (isInvalidKeep(options.backups?.keep)) warn(`--backup-keep: ${options.backups.keep.message}`);
  return CloseStack.open((stack) =>
    start(stack, dataDir, external, { ...options, ...alerting, declaredBackups }),
  ).catch(explainFullDisk(dataDir));
}

async function start(
  stack: CloseStack,
  dataDir: string,
  external: ConnectedEnsemble | null,
  options: DashboardOptions &
    Pick<PageOptions, 'alerts' | 'declaredBackups' | 'configWarnings' | 'print'> &
    AlertsSource,
): Promise<Dashboard> {
  const { print, alerts, alertsFile, isSavedOnly = false, isEmbeddedOnly = false } = options;
  const lock = await openDataFolder(dataDir, stack, print);
  // Members log to a file beside their data, because the user does not need their output in the terminal.
  const { add: log } = stack.use(openServerLog(dataDir));
  const taken: number[] = [];
  const ensemble = external === null && !isSavedOnly ? await prepare(options, dataDir, log, taken) : null;
  if (ensemble !== null) {
    // Register the client ports, so that clients in this process never talk to another program that binds the port of
    // a stopped member.
    for (const { clientPort } of ensemble.members)
      stack.defer(claimPort(clientPort, () => ensemble.holds(clientPort)));
    stack.defer(() => ensemble.stop());
  }
  const server = stack.use(
    await DashboardServer.open({
      dataDir,
      log,
      print,
      alerts,
      alertsFile,
      canAdd: !isEmbeddedOnly,
      guardFlags: options,
    }),
  );
  if (ensemble !== null) await openEmbedded(server, ensemble, { ...options, dataDir, log, print });
  if (external !== null)
    await openConnected(server, external, {
      ...options,
      defaultMode: options.safeMode,
      beforeServing: async (opened) => server.added?.prepareGiven(opened, options.declaredBackups),
      dataDir,
      log,
      print,
    });
  for (const { name, deps } of server.ensembles)
    for (const line of unusedRules(options.alerts ?? null, name, deps.rules().tag)) print(`Warning: ${line}`);
  await listen(server, options, taken);
  const opening = server.added?.start();
  // Not earlier: a file that stops the start is named by the error.
  server.shared.fileNotices.follow(({ message }) => print(message));
  const token = server.shared.secrets.newProcessToken({ who: terminalAuthor().who, rights: RIGHTS });
  await lock.serves(`http://127.0.0.1:${server.port}`, token);
  const url = server.newUrl();
  const early = setTimeout(() => print(`Vivarium is at ${url}`), SLOW_START_MS);
  await ensemble?.start().finally(() => clearTimeout(early));
  clearTimeout(early);
  await opening;
  const testAccess =
    isEmbeddedOnly && ensemble !== null ? await openTestAccess(server, ensemble, options.signal) : null;
  const member = external?.clients.connectString ?? connectStringOf(ensemble);
  if (taken.length > 0)
    print(`Ports already in use: ${taken.join(', ')}. Use --port and --client-port to choose ports`);
  print(
    isSavedOnly || external?.clients.tunnel
      ? `Data is stored in ${dataDir}`
      : `ZooKeeper clients connect to ${member}; data is stored in ${dataDir}`,
  );
  if (!options.signal?.aborted)
    for (const line of [...remarks(external, options), `Vivarium is at ${url}`]) print(line);
  return {
    url,
    port: server.port,
    member,
    testAccess,
    newUrl: (rights) => server.newUrl(rights),
    close: () => stack.close(),
  };
}

function connectStringOf(ensemble: EmbeddedEnsemble | null): string {
  return (ensemble?.members ?? []).map(({ clientPort }) => `127.0.0.1:${clientPort}`).join(',');
}

/** Returns the notes to print after startup: ignored settings, or which demo is running. */
function remarks(external: ConnectedEnsemble | null, { demo = false }: DashboardOptions): string[] {
  if (external !== null) {
    const { unused } = external;
    return unused.length === 0
      ? []
      : [`Ignored because "vivarium up" has a single user with full access: ${unused.join(', ')}`];
  }
  if (demo === 'large')
    return ['A demo is running under /demo, simulating Kafka, ClickHouse, Solr and HBase with 40,000 znodes'];
  return demo === false
    ? []
    : ['A demo is running under /demo with at most ten writes per second; use --no-demo to turn it off'];
}

function prepare(
  { size, port, clientPort, quorumPort, keepSnapshots = 3, settings = {} }: DashboardOptions,
  dataDir: string,
  log: (line: string) => void,
  taken: number[],
): Promise<EmbeddedEnsemble> {
  return EmbeddedEnsemble.prepare({
    dataDir,
    size: size ?? null,
    anyPorts: port === 0,
    portTaken: (port) => taken.push(port),
    ...(clientPort === undefined ? {} : { clientPort }),
    ...(quorumPort === undefined ? {} : { quorumPort }),
    logger: lineLogger(log),
    settings: {
      ...(keepSnapshots === 'all'
        ? { 'autopurge.purgeInterval': '0' }
        : { 'autopurge.snapRetainCount': String(keepSnapshots) }),
      ...settings,
    },
  });
}

/** Serves the dashboard for the embedded members, which run in this process. */
async function openEmbedded(
  server: DashboardServer,
  ensemble: EmbeddedEnsemble,
  options: DashboardOptions & PageOptions & AlertsSource,
): Promise<void> {
  const {
    dataDir,
    log,
    print,
    alerts,
    alertsFile,
    declaredBackups,
    safeMode,
    protectedPrefixes = [],
    demo = false,
  } = options;
  // The members say this too, but only in their log file.
  const warning = durabilityWarning();
  if (warning !== null) print(`Warning: ${warning}`);
  const { state, known } = await openEmbeddedState({ dataDir, log: print });
  await server.add({
    dataDir,
    state,
    describe: (name) => known.describe(name),
    watched: embeddedWatch(ensemble, join(state.dir, 'history')),
    protectedPrefixes,
    safeMode,
    ...(options.isAlertsGiven && { alerts, alertsFile }),
    backups: declaredBackups,
    configWarnings: options.configWarnings,
    warn: (text) => print(`Warning: ${text}`),
    demo,
    log,
  });
}

/**
 * Listens on the requested port. If no port was requested, counts up from the default port until one is free, and
 * appends the busy ports to `taken`.
 */
export async function listen(
  server: DashboardServer,
  { port: requested, isPublishedOnLoopback = false }: DashboardOptions,
  taken: number[],
): Promise<void> {
  for (let port = requested ?? DEFAULT_PORT; ; port += 1) {
    try {
      return await server.listen(port, isPublishedOnLoopback ? '0.0.0.0' : '127.0.0.1');
    } catch (error) {
      const isTaken = isPortTaken(error);
      if (requested !== undefined || !isTaken || port >= DEFAULT_PORT + PORTS_TRIED) throw error;
      taken.push(port);
    }
  }
}
