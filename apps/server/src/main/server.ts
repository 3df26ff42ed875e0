import { setMaxListeners } from 'node:events';
import { mkdir } from 'node:fs/promises';
import type { DeclaredAlerts } from '@vivarium/config';
import type { Right } from '@vivarium/contract';
import { CloseStack } from '@vivarium/platform';
import Fastify, { type FastifyInstance, type FastifyPluginAsync } from 'fastify';
import { entryUrl } from '../auth/entry-url.ts';
import { addressOf, basePathOf } from '../auth/public-address.ts';
import { runDetached } from '../base/detach.ts';
import type { Principal } from '../base/principal.ts';
import { SerialQueue } from '../base/serial-queue.ts';
import { AddedEnsembles } from '../connections/added-ensembles.ts';
import type { ServeOptions } from '../connections/connection-host.ts';
import type { DemoSize } from '../features/demo/demo-runner.ts';
import { DemoStartup } from '../features/demo/demo-startup.ts';
import { overloadReporter } from '../health/alerts/overload-reporter.ts';
import type { NotRunningEnsemble } from '../health/ensemble-card.ts';
import { dashboard, home } from '../http/app.ts';
import { type Directory, Dispatcher, type UnavailableReason } from '../http/dispatcher/dispatcher.ts';
import { LazyApp } from '../http/dispatcher/lazy-app.ts';
import { compileAhead, lazyCompilers, STRICT } from '../http/lazy-compilers.ts';
import type { ConnectedEnsemble } from '../source/connection/connected-ensemble.ts';
import { notePagePort } from '../source/connection/refusal-cause.ts';
import { assembleServices, type Services } from './assemble.ts';
import type { MonitoringOptions } from './monitoring-services.ts';
import { openConnected, type PageOptions } from './open-connected.ts';
import { openShared, type SharedOptions, type SharedServices } from './shared.ts';
import type { GuardFlags } from './write-services.ts';

export interface EnsembleOptions extends MonitoringOptions {
  /** Demo to start together with the ensemble. Default: none. On embedded members, a demo can also be started later. */
  readonly demo?: boolean | DemoSize;
}

/** The dashboard of one ensemble. */
export interface ServedEnsemble {
  readonly name: string;
  readonly deps: Services;
}

interface RunningEnsemble extends ServedEnsemble {
  close(): Promise<void>;
}

export interface DashboardServerOptions
  extends Omit<SharedOptions, 'port' | 'isServerStarting' | 'onLoadMeasured'> {
  /** Whether users may add ensembles on the page. Default: false. */
  readonly canAdd?: boolean;
  /** Alerts of the ensembles that users add. */
  readonly alerts?: DeclaredAlerts | undefined;
  /** The file from which `alerts` are read, whether it exists or not. */
  readonly alertsFile?: string;
  readonly guardFlags?: GuardFlags;
  /** For a server of opened files: returns the name of the copy that pages open by default. */
  readonly firstCopy?: () => Promise<string>;
}

/** Serves the pages of one or more ensembles at one address. */
export class DashboardServer {
  readonly shared: SharedServices;
  /** Manages the ensembles that users add in the web UI; null if adding is not allowed. */
  readonly added: AddedEnsembles | null;
  readonly #dispatcher: Dispatcher;
  readonly #stack: CloseStack;
  readonly #page: PageOptions;
  readonly #guardFlags: GuardFlags;
  readonly #running = new Map<string, RunningEnsemble>();
  readonly #mounted: string[] = [];
  /** Names of the ensembles whose last start has failed. */
  readonly #failed = new Set<string>();
  #port = 0;
  /** Ensembles start and stop one at a time. */
  readonly #queue = new SerialQueue();
  /** Number of ensembles in `#queue` that have not started yet. */
  #queuedStarts = 0;
  readonly #stopping = new AbortController();

  private constructor(
    options: DashboardServerOptions,
    shared: SharedServices,
    dispatcher: Dispatcher,
    stack: CloseStack,
  ) {
    const { canAdd = false, alerts, alertsFile, dataDir, log, print = () => undefined } = options;
    this.#page = { alerts, alertsFile, dataDir, print, log };
    this.shared = shared;
    this.#dispatcher = dispatcher;
    this.#stack = stack;
    // Each starting ensemble may listen.
    setMaxListeners(0, this.#stopping.signal);
    this.#guardFlags = options.guardFlags ?? {};
    stack.defer(() => this.#removeAll());
    this.added = canAdd ? stack.use(new AddedEnsembles(this, this.#page)) : null;
    shared.team?.onFault?.(() => {
      for (const { deps } of this.ensembles)
        deps.hub.publish({ kind: 'guard', guard: deps.writes.safeMode.view });
    });
    // When the configuration changes, apply its masks, its alerts and the write guard's state immediately.
    shared.team?.onChange((team) => {
      for (const { deps } of this.ensembles) {
        deps.masks.update();
        deps.applyAlertSettings(team.alerts);
        deps.hub.publish({ kind: 'guard', guard: deps.writes.safeMode.view });
        // Somebody who has just got a role may be asked to approve a job that their page has not received.
        for (const job of deps.jobs.list())
          if (job.endedAtMs === null) deps.hub.publish({ kind: 'job', job });
      }
    });
  }

  static open(options: DashboardServerOptions): Promise<DashboardServer> {
    return CloseStack.open(async (stack) => {
      await mkdir(options.dataDir, { recursive: true });
      // A stall can end a period before `server` exists.
      let ensembles = (): readonly ServedEnsemble[] => [];
      const onLoadMeasured = overloadReporter({
        ...options,
        alerts: () => ensembles().map(({ deps }) => deps.alerts),
      });
      const shared = await openShared(
        {
          ...options,
          port: () => server.port,
          isServerStarting: () => server.#queuedStarts > 0,
          onLoadMeasured,
        },
        stack,
      );
      const routes = home({
        ...shared,
        may: (principal, right) => shared.may(principal, right, null),
        ensembles: () => server.ensembles,
        notRunning: () => server.notRunning,
        added: () => server.added,
        visibleNames: (principal) => server.#names.filter((name) => shared.may(principal, 'view', name)),
        browserScopeOf: (name, principal) => server.#browserScopeOf(name, principal),
        streamPositionOf: (name) => server.#running.get(name)?.deps.hub,
        prepareOverview: (name) => server.#running.get(name)?.deps.onOverviewAsked(),
        firstCopy: options.firstCopy,
      });
      const directory: Directory = {
        names: () => server.#names,
        whyUnavailable: (name) => server.#whyUnavailable(name),
      };
      const dispatcher = new Dispatcher(stack.use(await appOf(routes, shared)), directory, {
        basePath: basePathOf(shared),
        tls: shared.team?.current().server.tls ?? null,
        onRenewed: (fault) =>
          fault === null
            ? shared.logEvent('certificate-renewed', {})
            : shared.logEvent('certificate-refused', { fault }),
      });
      const server: DashboardServer = new DashboardServer(options, shared, stack.use(dispatcher), stack);
      ensembles = () => server.ensembles;
      return server;
    });
  }

  get port(): number {
    return this.#port;
  }

  get ensembles(): readonly ServedEnsemble[] {
    return this.#names.flatMap((name) => this.#running.get(name) ?? []);
  }

  /** The ensembles of a team's configuration that are starting or have failed to start. */
  get notRunning(): NotRunningEnsemble[] {
    const declared = this.shared.team?.current().ensembles ?? [];
    return declared.flatMap(({ name, title, tag }) =>
      this.#running.has(name)
        ? []
        : { name, title: title ?? name, tag, startup: this.#failed.has(name) ? 'failed' : 'starting' },
    );
  }

  get isStopping(): boolean {
    return this.#stopping.signal.aborted;
  }

  /** Aborts when the server begins to stop. */
  get stopSignal(): AbortSignal {
    return this.#stopping.signal;
  }

  /** The names of all ensembles in the order of their configuration, which does not depend on which of them run. */
  get #names(): string[] {
    const configured = this.added?.order ?? this.#teamNames;
    return [...new Set([...configured, ...this.#running.keys(), ...this.#mounted])];
  }

  get #teamNames(): string[] {
    return this.shared.team?.current().ensembles.map(({ name }) => name) ?? [];
  }

  #whyUnavailable(name: string): UnavailableReason | null {
    if (!this.#names.includes(name) || this.added?.isDisconnected(name)) return null;
    return this.#failed.has(name) ? 'START_FAILED' : 'STARTING';
  }

  /**
   * Starts listening. If the port is taken, rejects with EADDRINUSE; the caller may then try another port. If no
   * sign-in is configured, the caller must make sure that the server is reachable only over loopback.
   */
  async listen(port: number, host = '127.0.0.1'): Promise<void> {
    this.#port = await this.#dispatcher.listen(host, port);
    this.#stack.defer(notePagePort(this.#port));
  }

  /** Starts serving the dashboard of an ensemble. Its members need not be running yet. Rejects once the server is stopping. */
  add(options: EnsembleOptions): Promise<ServedEnsemble> {
    this.#queuedStarts += 1;
    const started = this.#queue.run(async () => {
      if (this.isStopping) throw new Error('the server is closed');
      return this.#add(options);
    });
    return started.finally(() => {
      this.#queuedStarts -= 1;
    });
  }

  serveSaved(external: ConnectedEnsemble, options: ServeOptions): Promise<ServedEnsemble> {
    return openConnected(this, external, { ...this.#page, ...options });
  }

  /** Rejects the starts that are still waiting, so that a shutdown need not wait for them. */
  cancelStarts(): void {
    this.#stopping.abort();
  }

  /** Notes whether the last start of an ensemble of the configuration has failed. */
  setFailed(name: string, hasFailed: boolean): void {
    if (hasFailed) this.#failed.add(name);
    else this.#failed.delete(name);
  }

  /** Serves routes below `/api/c/NAME` that belong to no running ensemble. Close the result before the server. */
  async mount(name: string, routes: FastifyPluginAsync): Promise<{ close(): Promise<void> }> {
    const app = await appOf(routes, this.shared);
    this.#dispatcher.set(encodeURIComponent(name), app);
    this.#mounted.push(encodeURIComponent(name));
    return { close: () => app.close() };
  }

  /** Stops serving an ensemble. From this call on, no request reaches it. */
  remove(name: string): Promise<void> {
    this.#dispatcher.remove(name);
    return this.#queue.run(() => this.#remove(name));
  }

  /** Replaces the served ensemble `name` with the one in `options`. Rejects once the server is closed. */
  replace(name: string, options: EnsembleOptions): Promise<ServedEnsemble> {
    return this.#queue.run(async () => {
      if (this.isStopping) throw new Error('the server is closed');
      this.#dispatcher.remove(name);
      await this.#running.get(name)?.close();
      return this.#add(options).catch((error: unknown) => {
        this.setFailed(name, true);
        throw error;
      });
    });
  }

  /** Returns a sign-in URL with a new single-use token. It grants `rights`, by default all. */
  newUrl(rights?: ReadonlySet<Right>): string {
    return entryUrl(this.shared.secrets, addressOf(this.shared), rights);
  }

  close(): Promise<void> {
    this.cancelStarts();
    this.#dispatcher.stopListening();
    return this.#stack.close();
  }

  #browserScopeOf(name: string, principal: Principal): string | undefined {
    const served = this.#running.get(name);
    return served?.deps.may(principal, 'view') ? served.deps.browserScope : undefined;
  }

  #add({ demo = false, ...options }: EnsembleOptions): Promise<ServedEnsemble> {
    return CloseStack.open(async (stack) => {
      const startup = demo === false ? null : new DemoStartup(demo === true ? 'small' : demo);
      const watched = startup === null ? options.watched : { ...options.watched, readsAfter: startup.seeded };
      const deps = await assembleServices(
        { ...options, watched, guardFlags: this.#guardFlags, hasSavedSchedule: this.added !== null },
        this.shared,
        stack,
      );
      const app = stack.use(new LazyApp(() => appOf(dashboard(deps), this.shared)));
      // The first ensemble gets the first page and /metrics.
      if (this.#running.size === 0) await app.open();
      // The browser can load the page meanwhile, but its requests wait until the demo is complete.
      const demoReady = startup && stack.use(startup).run(deps);
      const served = demoReady === null ? app : new LazyApp(() => demoReady.then(() => app.open()));
      const running = { name: deps.name, deps, close: () => stack.close() };
      this.#running.set(deps.name, running);
      this.shared.comparable.set(deps.name, deps.ensembleHandles.current);
      stack.defer(() => void this.shared.comparable.delete(deps.name));
      this.#dispatcher.set(deps.name, served);
      if (this.shared.webRoot !== null) runDetached(compileAhead());
      return running;
    });
  }

  #removeAll(): Promise<void> {
    return this.#queue.run(async () => {
      // In parallel, because each ensemble may need seconds to copy its last transactions.
      const removals = [...this.#running.keys()].map((name) => this.#remove(name));
      for (const result of await Promise.allSettled(removals))
        if (result.status === 'rejected') throw result.reason;
    });
  }

  async #remove(name: string): Promise<void> {
    this.#dispatcher.remove(name);
    await this.#running.get(name)?.close();
    this.#running.delete(name);
  }
}

/** Creates a Fastify app that is ready for requests but does not listen on a port. */
async function appOf(
  plugin: FastifyPluginAsync,
  { trustedProxies }: SharedServices,
): Promise<FastifyInstance> {
  const app = Fastify({
    trustProxy: trustedProxies.length === 0 ? false : [...trustedProxies],
    schemaController: { compilersFactory: lazyCompilers },
    bodyLimit: 131_072,
    ajv: { customOptions: STRICT },
    // Turn off Ajv's optimiser: it only shortens the generated code, and it delays the first response of each route.
    serializerOpts: { ajv: { code: { optimize: false } } },
  });
  await app.register(plugin);
  await app.ready();
  return app;
}
