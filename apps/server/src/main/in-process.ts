// A command that connects directly calls the dashboard's routes in its own process, so its writes have the same checks,
// audit records and undo. The services of a route start when the command first calls it.
import { setTimeout as delay } from 'node:timers/promises';
import { ROUTES, type RouteKey } from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import type { CloseStack } from '@vivarium/platform';
import { terminalAuthor } from '../auth/login/change-authors.ts';
import { NO_BACKUPS } from '../backups/backup-settings.ts';
import type { Author } from '../base/author.ts';
import { keepJobMemory } from '../base/garbage-collection.ts';
import { RIGHTS } from '../base/principal.ts';
import { AddedEnsembles } from '../connections/added-ensembles.ts';
import type { ConnectionHost } from '../connections/connection-host.ts';
import { actionNotice } from '../history/notices/action-notice.ts';
import { callRoute, type RouteRequest } from '../http/call-route.ts';
import { guardRoutes } from '../http/routes/guard.ts';
import type { Routes } from '../http/routes/implement.ts';
import { jobRoutes } from '../http/routes/jobs.ts';
import { transferRoutes } from '../http/routes/transfer.ts';
import { type ConnectedEnsemble, withWatch } from '../source/connection/connected-ensemble.ts';
import { isLeaderless } from '../source/ensemble/views/leaderless.ts';
import { inheritLock, type OpenedState, twinFolders } from '../storage/state/open-state.ts';
import { auditedChange } from '../writes/guard/audited-change.ts';
import { convertForCommand } from '../writes/transfer/convert-apart.ts';
import { type Core, openCore } from './core-services.ts';
import type { MonitoringOptions } from './monitoring-services.ts';
import { openConnected, type PageOptions } from './open-connected.ts';
import { openShared } from './shared.ts';
import { openJobs } from './write-services.ts';

const CONNECT_MS = 15_000;
const POLL_MS = 2;

type Parts = ReturnType<typeof partsOf>;

/** The resources that commands use, each with the services that it needs. */
const RESOURCES: Partial<Record<keyof typeof ROUTES, (parts: Parts) => Promise<Routes>>> = {
  guard: async ({ core }) => guardRoutes(core),
  jobs: async ({ jobs }) => jobRoutes(await jobs()),
  transfer: async ({ jobs }) => transferRoutes(await jobs()),
  status: async ({ core }) => (await import('../http/routes/status.ts')).statusRoutes(core),
  shell: async ({ shells }) =>
    (await import('../http/routes/shell.ts')).shellRoutes({ shells: await shells() }),
  undo: async ({ jobs, shells }) =>
    (await import('../http/routes/undo.ts')).undoRoutes({ ...(await jobs()), shells: await shells() }),
  audit: async ({ core }) => (await import('../http/routes/audit.ts')).auditRoutes(core),
  changes: async ({ core }) => (await import('../http/routes/changes.ts')).changeRoutes(core),
  locks: async ({ core }) => (await import('../http/routes/locks.ts')).lockRoutes(core),
  sessions: async ({ core }) => (await import('../http/routes/sessions.ts')).sessionRoutes(core),
  past: async ({ monitoring, jobs }) =>
    (await import('../http/routes/past.ts')).pastRoutes({ ...(await monitoring()), ...(await jobs()) }),
  health: async ({ monitoring }) =>
    (await import('../http/routes/health.ts')).healthRoutes(await monitoring()),
};

export interface InProcessOptions extends Pick<PageOptions, 'print' | 'alerts' | 'checkUpMs'> {
  /** No other process may use it. */
  readonly dataDir: string;
  readonly backupsDir?: string;
  /** Whether to observe the ensemble as a dashboard does, even without a session. Default: wait for one, and only read. */
  readonly observes?: boolean;
  readonly signal: AbortSignal;
}

/** Opens the routes of one ensemble for the user of the terminal. @throws StartError */
export async function openInProcess(
  external: ConnectedEnsemble,
  options: InProcessOptions,
  stack: CloseStack,
) {
  keepJobMemory();
  const parts = await connect(external, options, stack);
  const { core } = parts;
  const author: Author = { ...terminalAuthor(), rights: RIGHTS };
  const opened = new Map<string, Promise<Routes>>();
  const { safeMode } = core.writes;
  return {
    async call(key: RouteKey, request: RouteRequest): Promise<unknown> {
      const entry = Object.entries(RESOURCES).find(([name]) => key in ROUTES[name as keyof typeof ROUTES]);
      if (entry === undefined) throw new Error(`${key} belongs to none of the RESOURCES`);
      const [name, open] = entry;
      return callRoute(await opened.getOrInsertComputed(name, () => open(parts)), key, author, request);
    },
    jobEnded: async (id: string) => (await parts.jobs()).jobs.ended(id),
    decidedMode: () => safeMode.decided,
    /** Unlocks until the command ends, however long it writes. An unlock is never stored. */
    unlock(reason: string): Promise<void> {
      const body = { action: 'unlock', name: safeMode.view.connection, reason } as const;
      return auditedChange(core, body, author, () => safeMode.unlock(body.name, author, body, Infinity));
    },
  };
}

async function connect(
  external: ConnectedEnsemble,
  { backupsDir, observes = false, ...options }: InProcessOptions,
  stack: CloseStack,
): Promise<Parts> {
  const { dataDir, signal } = options;
  const log = (): void => undefined;
  const shared = await openShared({ dataDir, log, port: () => 0 }, stack);
  const unsupported = (): never => {
    throw new Error('a command opens exactly one ensemble');
  };
  // The saved connections are never opened here, but their tags hold.
  const idle: ConnectionHost = {
    ensembles: [],
    port: 0,
    serveSaved: unsupported,
    remove: unsupported,
    setFailed: unsupported,
  };
  const added = stack.use(new AddedEnsembles(idle, { dataDir, print: log, log }));
  const add = async (given: MonitoringOptions): Promise<Parts> => {
    // A command that only reads or writes needs no exact times of elections, which take a session at each member.
    const watched = observes ? given.watched : { ...given.watched, isOneShot: true, busyPollMs: undefined };
    const ensemble = { ...given, watched };
    return partsOf(await openCore(ensemble, shared, stack), ensemble);
  };
  const beforeServing = async ({ state }: OpenedState): Promise<void> => {
    const { folders } = await twinFolders(dataDir, state.name, external.clients.below(''));
    await inheritLock(state.dir, folders);
  };
  const parts = await openConnected(
    { shared, added, add, replace: unsupported },
    observes ? external : withWatch(external, { probe: false, tap: false }),
    { ...options, declaredBackups: { ...NO_BACKUPS, to: backupsDir ?? null }, log, warn: log, beforeServing },
  );
  const untilMs = performance.now() + CONNECT_MS;
  while (!observes && parts.core.viewModel.view().client.state !== 'connected') {
    if (performance.now() > untilMs)
      throw new StartError(
        isLeaderless(parts.core.viewModel.view().standing)
          ? `could not open a session with ${parts.core.connection()}, because the ensemble has no quorum. Run "vivarium status" to see its members`
          : `could not open a session with ${parts.core.connection()}. Run "vivarium doctor" to find out why`,
      );
    await delay(POLL_MS, undefined, { signal });
  }
  return parts;
}

/** Returns the core services, and functions that start the others once. */
function partsOf(opened: Core, options: MonitoringOptions) {
  const { deps: core, eventLog, context } = opened;
  // The next dashboard lists the command's writes under its important events. Monitoring records them itself.
  const stopNoting = core.audit.listen((action) => {
    const facts = actionNotice(action, core.viewModel.nameOf);
    if (facts !== null) eventLog.add({ kind: 'highlight', facts }, core.hub.nowMs);
  });
  context.stack.defer(stopNoting);
  const monitoring = once(async () => {
    const services = await (await import('./monitoring-services.ts')).openMonitoring(opened, options);
    stopNoting();
    return { ...core, ...services };
  });
  const jobs = once(async () => {
    // Only approvals on a team server raise alerts.
    const services = await openJobs(opened, {
      alerts: { report: () => undefined, sendEvent: () => undefined },
      past: { treeAt: async (at) => (await monitoring()).past.treeAt(at) },
    });
    services.uploads.convert = convertForCommand;
    core.comparable.set(core.name, services.ensembleHandles.current);
    return { ...core, ...services };
  });
  const shells = once(async () => {
    const { ShellSessions } = await import('../writes/shell/shell-sessions.ts');
    return context.stack.use(new ShellSessions(await jobs()));
  });
  return { stack: context.stack, core, monitoring, shells, jobs };
}

function once<T>(start: () => Promise<T>): () => Promise<T> {
  let started: Promise<T> | undefined;
  return () => (started ??= start());
}
