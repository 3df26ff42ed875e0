import type { FastifyInstance } from 'fastify';

/** A Fastify app that is built at its first request. One takes about 2 MiB, and most ensembles of a fleet get no request. */
export class LazyApp {
  readonly #build: () => Promise<FastifyInstance>;
  #app: Promise<FastifyInstance> | null = null;

  constructor(build: () => Promise<FastifyInstance>) {
    this.#build = build;
  }

  open(): Promise<FastifyInstance> {
    this.#app ??= this.#build();
    return this.#app;
  }

  async close(): Promise<void> {
    // Whoever opened the app has handled a failure to build it.
    const app = await this.#app?.catch(() => null);
    await app?.close();
  }
}
