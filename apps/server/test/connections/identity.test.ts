// @module-tag ci
import type { AddEnsembleResult, CreateResult, GuardView, ReachResult, SafeMode } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { Desktop, formOf, SAVED, type Standalone, startStandalone } from './desktop.ts';

const TITLES = ['测试', '线上', 'Payments', 'payments', 'local', ''];
const STEPS = 16;

interface Connection {
  readonly name: string;
  readonly server: Standalone;
  readonly tag: string;
  readonly user: string | null;
  readonly mode: SafeMode;
}

/** A user who adds, edits and removes connections at random, and what each connection must then have. */
class User {
  readonly #desktop: Desktop;
  readonly #servers: Standalone[];
  readonly #connections = new Map<string, Connection>();
  readonly #usedNames = new Set(['local']);
  /** The connection of each undo record; empty once a later connection has got that name. */
  readonly #undos = new Map<string, string>();
  readonly #locked = new Set<Standalone>();
  #seed: number;

  constructor(desktop: Desktop, servers: Standalone[], seed: number) {
    this.#desktop = desktop;
    this.#servers = servers;
    this.#seed = seed;
  }

  step(): Promise<void> {
    if (this.#connections.size === 0) return this.#add();
    const some = this.#pick([...this.#connections.values()]);
    return this.#pick([
      () => this.#add(),
      () => this.#edit(some),
      () => this.#edit(some),
      () => this.#remove(some),
      () => this.#remove(some),
      () => this.#desktop.restart(SAVED),
    ])();
  }

  async check(): Promise<void> {
    const desktop = this.#desktop;
    for (const { name, server, user, mode } of this.#connections.values()) {
      await desktop.connected(name);
      const guard = await desktop.ask<GuardView>(`/c/${name}/guard`);
      expect([guard.mode, guard.doubt]).toEqual([this.#isProd(server) ? 'locked' : mode, undefined]);
      const { hosts } = await desktop.ask<ReachResult>(`/c/${name}/connections/reach`, {
        hosts: server.address,
      });
      const login = hosts[0]?.steps.find(({ step }) => step === 'login');
      expect([login?.ok, login?.text?.match(/user\d+/)?.[0] ?? null]).toEqual([true, user]);
      for (const [id, owner] of this.#undos)
        expect((await desktop.send(`/c/${name}/undo?id=${id}`)).status === 200).toBe(owner === name);
    }
    for (const name of this.#usedNames)
      expect((await desktop.send(`/c/${name}/guard`)).status, name).toBe(
        this.#connections.has(name) ? 200 : 404,
      );
  }

  async #add(): Promise<void> {
    const server = this.#pick(this.#servers);
    const tag = this.#pick(['DEV', 'PROD']);
    const user = this.#pick([null, `user${this.#undos.size}`]);
    const name = await this.#desktop.add(server.address, {
      title: this.#pick(TITLES),
      tag,
      login: user && `${user}:secret`,
    });
    await this.#begin({ name, server, tag, user });
  }

  async #edit(before: Connection): Promise<void> {
    const { name, tag } = before;
    const server = this.#pick(this.#servers);
    const form = { ...formOf(server.address, { title: this.#pick(TITLES), tag }), name };
    const edit = (keep: string[]) =>
      this.#desktop.ask<AddEnsembleResult>('/server/ensembles/edit', { ...form, keep });
    if (server === before.server) return expect((await edit(['digest'])).name).toBe(name);
    if (before.user !== null) expect((await edit(['digest'])).refusal?.kind).toBe('untrusted');
    this.#connections.delete(name);
    await this.#begin({ name: String((await edit([])).name), server, tag, user: null });
  }

  /** Removes a connection. Another ensemble takes over an unused address, as behind a forwarded port. */
  async #remove({ name, server }: Connection): Promise<void> {
    await this.#desktop.ask('/server/ensembles/remove', { name });
    this.#connections.delete(name);
    if ([...this.#connections.values()].some((each) => each.server === server)) return;
    await server.stop();
    this.#servers[this.#servers.indexOf(server)] = await startStandalone('app', server.port);
  }

  /** Checks that a new connection starts afresh, and gives it an undo record and a safe mode. */
  async #begin(made: Omit<Connection, 'mode'>): Promise<void> {
    const { name, server, tag } = made;
    const ask = <T>(path: string, body?: object) => this.#desktop.ask<T>(`/c/${name}${path}`, body);
    expect([...this.#connections.keys()]).not.toContain(name);
    for (const [id, owner] of this.#undos) if (owner === name) this.#undos.set(id, '');
    this.#usedNames.add(name);
    await this.#desktop.connected(name);
    const guard = await ask<GuardView>('/guard');
    const isProd = tag === 'PROD' || this.#isProd(server);
    const firstMode = this.#locked.has(server) ? 'locked' : 'review';
    expect(guard.mode).toBe(isProd ? 'locked' : firstMode);
    await ask('/guard', { action: 'unlock', name: guard.connection, reason: 'to try a first write' });
    const write = {
      path: `/app/${this.#undos.size}`,
      data: '',
      kind: 'persistent',
      guard: { reviewed: true },
    };
    this.#undos.set(String((await ask<CreateResult>('/tree/create', write)).undo?.id), name);
    const mode = this.#pick<SafeMode>(['open', 'open', 'review', 'locked']);
    const chosen = await this.#desktop.send(`/c/${name}/guard`, { action: 'mode', mode });
    expect(chosen.status === 200).toBe(!isProd || mode === 'locked');
    if (mode === 'locked') this.#locked.add(server);
    for (const other of this.#connections.values())
      if (mode === 'locked' && other.server === server) this.#connections.set(other.name, { ...other, mode });
    this.#connections.set(name, { ...made, mode: chosen.status === 200 ? mode : firstMode });
  }

  #isProd(server: Standalone): boolean {
    return [...this.#connections.values()].some((each) => each.server === server && each.tag === 'PROD');
  }

  #pick<T>(choices: readonly T[]): T {
    this.#seed = (Math.imul(this.#seed, 1_664_525) + 1_013_904_223) >>> 0;
    return choices[Math.floor((this.#seed / 2 ** 32) * choices.length)] as T;
  }
}

it.each([1, 2, 3])(
  'passes no safe mode, login or undo record to another ensemble (seed %i)',
  { timeout: 300_000 },
  async (seed) => {
    const servers = [await startStandalone('app'), await startStandalone('app')];
    const user = new User(await Desktop.start(SAVED), servers, seed);
    for (let step = 0; step < STEPS; step += 1) {
      await user.step();
      await user.check();
    }
  },
);

it('gives the address of a removed connection to the next one with its title, and nothing else', async () => {
  const [old, next] = [await startStandalone('old'), await startStandalone('next')];
  const desktop = await Desktop.start(SAVED);
  expect(await desktop.add(old.address, { title: 'Orders' })).toBe('orders');
  await desktop.ask('/c/orders/guard', { action: 'mode', mode: 'open' });
  await desktop.ask('/c/orders/guard', { action: 'protect', prefixes: ['/old'] });
  await desktop.ask('/server/ensembles/remove', { name: 'orders' });
  expect(await desktop.add(next.address, { title: 'orders' })).toBe('orders');
  for (const options of [SAVED, { connect: old.address }, { connect: next.address }]) {
    await desktop.restart(options);
    await desktop.connected('orders');
    await desktop.ask('/c/orders/tree/node?path=/next');
    expect(await desktop.ask('/c/orders/guard')).toMatchObject({ mode: 'review', prefixes: ['/zookeeper'] });
  }
});
