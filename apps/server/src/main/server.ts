import { mkdir } from 'node:fs/promises';
import type { Right } from '@vivarium/contract';
import Fastify, { type FastifyInstance, type FastifyPluginAsync } from 'fastify';
import { entryUrl } from '../auth/entry-url.ts';
import { addressOf, basePathOf } from '../auth/public-address.ts';
import { STRICT } from '../base/fits.ts';
import type { DemoSize } from '../features/demo/demo-runner.ts';
import { dashboard, home } from '../http/app.ts';
import { Front } from '../http/front/front.ts';
import { lazyCompilers } from '../http/lazy-compilers.ts';
import { type AssembleOptions, assemble } from './assemble.ts';
import type { Deps, HomeDeps } from './deps.ts';
import type { AddedEnsembles } from './ensembles/added-ensembles.ts';
import { openShared, type Shared, type SharedOptions } from './shared.ts';

export interface EnsembleOptions extends AssembleOptions {
  /** Demo to start together with the ensemble. Default: none. On embedded members, a demo can also be started later. */
  readonly demo?: boolean | DemoSize;
}

/** The dashboard of one ensemble. */
export interface ServedEnsemble {
  readonly name: string;
  readonly deps: Deps;
}

interface Running extends ServedEnsemble {
  close(): Promise<void>;
}

/** Serves the pages of one or more ensembles at one address. */
export class DashboardServer {
  readonly shared: Shared;
  /** Manages the ensembles that users add in the web UI; null if adding is not allowed. */
  added: AddedEnsembles | null = null;
  readonly #front: Front;
  readonly #home: FastifyInstance;
  /** The served ensembles by name, in start order unless `arrange` has reordered them. */
  readonly #running = new Map<string, Running>();
  readonly #trustedProxies: readonly string[];
  #port = 0;
  /** Promise chain that makes ensembles start and stop one at a time. */
  #turn: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  private constructor(
    shared: Shared,
    front: Front,
    ownApp: FastifyInstance,
    trustedProxies: readonly string[],
  ) {
    this.#trustedProxies = trustedProxies;
    this.shared = shared;
    this.#front = front;
    this.#home = ownApp;
  }

  static async open(options: Omit<SharedOptions, 'port'>): Promise<DashboardServer> {
    await mkdir(options.dataDir, { recursive: true });
    const shared = await openShared({ ...options, port: () => server.port });
    const declared = shared.team?.current().server;
    const trusted = declared?.trustedProxies ?? [];
    const own: HomeDeps = {
      ...shared,
      may: (principal, right) => shared.may(principal, right, null),
      ensembles: () => server.ensembles,
      added: () => server.added,
    };
    const ownApp = await appOf(home(own), trusted);
    // When the configuration changes, push the write guard's state to open pages, so that they update immediately.
    shared.team?.onChange(() => {
      for (const { deps } of server.ensembles)
        deps.hub.publish({ kind: 'guard', guard: deps.writes.safeMode.view });
    });
    const front = new Front(ownApp, {
      basePath: basePathOf(shared),
      tls: declared?.tls ?? null,
      onRenewed: (fault) =>
        fault === null
          ? shared.tell('certificate-renewed', {})
          : shared.tell('certificate-refused', { fault }),
    });
    const server: DashboardServer = new DashboardServer(shared, front, ownApp, trusted);
    return server;
  }

  get port(): number {
    return this.#port;
  }

  get ensembles(): readonly ServedEnsemble[] {
    return [...this.#running.values()];
  }

  /**
   * Starts listening. If the port is taken, rejects with EADDRINUSE; the caller may then try another port. If no
   * sign-in is configured, the caller must make sure that the server is reachable only over loopback.
   */
  async listen(port: number, host = '127.0.0.1'): Promise<void> {
    this.#port = await this.#front.listen(host, port);
  }

  /** Starts serving the dashboard of an ensemble. Its members need not be running yet. */
  add(options: EnsembleOptions): Promise<ServedEnsemble> {
    return this.#inTurn(() => this.#add(options));
  }

  /** Stops serving an ensemble. */
  remove(name: string): Promise<void> {
    return this.#inTurn(() => this.#remove(name));
  }

  /** Replaces the served ensemble `name` with the one in `options`. Does nothing once the server is closed. */
  replace(name: string, options: EnsembleOptions): Promise<void> {
    return this.#inTurn(async () => {
      if (this.#isClosed) return;
      this.#front.set(name, null);
      await this.#running.get(name)?.close();
      await this.#add(options);
    });
  }

  /** Sorts the ensembles into the order of `names`. Requests that name no ensemble go to the first one. */
  arrange(names: readonly string[]): void {
    for (const name of names) {
      const running = this.#running.get(name);
      if (running === undefined) continue;
      this.#running.delete(name);
      this.#running.set(name, running);
    }
    this.#front.arrange(names);
  }

  /** Returns a sign-in URL with a new single-use token. It grants `rights`, by default all. */
  newUrl(rights?: ReadonlySet<Right>): string {
    return entryUrl(this.shared.secrets, addressOf(this.shared), rights);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.added?.close();
    this.#front.refuse();
    await this.#inTurn(async () => {
      for (const name of [...this.#running.keys()]) await this.#remove(name);
    });
    await this.#home.close();
    this.#front.close();
    await this.shared.people?.close();
    await this.shared.audit.close();
  }

  async #add({ demo = false, ...options }: EnsembleOptions): Promise<ServedEnsemble> {
    const { deps, close } = await assemble(options, this.shared);
    const { name } = deps;
    const app = await appOf(dashboard(deps), this.#trustedProxies).catch(async (error: unknown) => {
      await close();
      throw error;
    });
    const running = {
      name,
      deps,
      async close() {
        await app.close();
        await close();
      },
    };
    this.#running.set(name, running);
    this.#front.set(name, app);
    if (demo !== false) deps.demo.start(demo === true ? 'small' : demo);
    return running;
  }

  async #remove(name: string): Promise<void> {
    await this.#running.get(name)?.close();
    this.#front.remove(name);
    this.#running.delete(name);
  }

  #inTurn<T>(act: () => Promise<T>): Promise<T> {
    const mine = this.#turn.then(act);
    this.#turn = mine.catch(() => undefined);
    return mine;
  }
}

/**
 * Creates a Fastify app that is ready for requests but does not listen on a port. `trusted` lists the proxies whose
 * forwarded client addresses are accepted.
 */
async function appOf(plugin: FastifyPluginAsync, trusted: readonly string[]): Promise<FastifyInstance> {
  const app = Fastify({
    trustProxy: trusted.length === 0 ? false : [...trusted],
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

export interface ServeOptions extends EnsembleOptions, Pick<SharedOptions, 'print'> {
  /** Port to listen on; 0 for any free port. */
  readonly port: number;
  /**
   * Listens on 0.0.0.0 instead of 127.0.0.1. Use it only in a container whose port is published on the host's loopback
   * address.
   */
  readonly isPublishedOnLoopback: boolean;
}

/** A dashboard that is being served. */
export interface Serving {
  /** Sign-in URL with a single-use token. */
  readonly url: string;
  readonly port: number;
  /** Returns a new single-use sign-in URL, for another browser. It grants `rights`, by default all. */
  newUrl(rights?: ReadonlySet<Right>): string;
  close(): Promise<void>;
}

/** Serves the page of one ensemble. */
export async function serve({
  port,
  isPublishedOnLoopback,
  print,
  ...ensemble
}: ServeOptions): Promise<Serving> {
  const { dataDir, log } = ensemble;
  const server = await DashboardServer.open({ dataDir, log, ...(print === undefined ? {} : { print }) });
  try {
    await server.add(ensemble);
    await server.listen(port, isPublishedOnLoopback ? '0.0.0.0' : '127.0.0.1');
  } catch (error) {
    await server.close();
    throw error;
  }
  return {
    url: server.newUrl(),
    port: server.port,
    newUrl: (rights) => server.newUrl(rights),
    close: () => server.close(),
  };
}
