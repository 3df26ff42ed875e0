import { expect } from '@playwright/test';
import type { Finished } from '../../../harness/children.ts';
import { DashboardClient } from '../../../harness/dashboard-client.ts';
import { freePort, freshDirectory } from '../../../harness/index.ts';
import { forward, NetworkHost } from '../../../harness/network.ts';
import { vivariumCommand } from '../../../harness/server-command.ts';
import { CLIENT_PORT, HEADLESS, type Pod, SERVICE, type StatefulSet } from '../../../harness/stateful-set.ts';
import { Vivarium } from '../../../harness/vivarium-up.ts';

/** Long, because JVMs and dashboards share the CPU. */
export const PATIENCE_MS = 120_000;

/** The connect string of each way to connect. */
export const WAYS = {
  'all names': ({ pods }: StatefulSet) => pods.map(({ name }) => name).join(),
  'headless name': () => HEADLESS,
  'service address': () => SERVICE,
  'port-forward': () => '127.0.0.1',
} as const;
export type Way = keyof typeof WAYS;

/** A machine from which a user watches the pods in one way: a pod of the cluster, or a laptop with a port-forward. */
export class Watcher {
  readonly way: Way;
  /** The pods that can be reached in this way. */
  readonly visible: readonly Pod[];
  readonly #host: NetworkHost;
  readonly #connect: string;
  #tunnel: { readonly to: NetworkHost; readonly end: () => Promise<void> } | null = null;
  #dashboard: { readonly api: DashboardClient; readonly end: () => Promise<void> } | null = null;

  private constructor(way: Way, visible: readonly Pod[], host: NetworkHost, connect: string) {
    this.way = way;
    this.visible = visible;
    this.#host = host;
    this.#connect = connect;
  }

  static async create(way: Way, set: StatefulSet, forwarded: Pod): Promise<Watcher> {
    const connect = WAYS[way](set);
    if (way !== 'port-forward') return new Watcher(way, set.pods, await set.addClient(), connect);
    const watcher = new Watcher(way, [forwarded], await NetworkHost.isolated(), connect);
    await watcher.renewTunnel([]);
    return watcher;
  }

  get api(): DashboardClient {
    if (this.#dashboard === null) throw new Error('the dashboard is not started');
    return this.#dashboard.api;
  }

  /** `kubectl port-forward` exits when it loses its pod, and the user starts it again when that is possible. */
  async renewTunnel(cutOff: readonly Pod[]): Promise<void> {
    if (this.way !== 'port-forward') return;
    const to = this.visible.find((pod) => !cutOff.includes(pod))?.host ?? null;
    if (this.#tunnel?.to === to) return;
    await this.#tunnel?.end();
    const port = CLIENT_PORT;
    this.#tunnel = to === null ? null : { to, end: forward({ host: this.#host, port }, { host: to, port }) };
  }

  async startDashboard(): Promise<void> {
    const [port, data] = [await freePort(), freshDirectory('dashboard')];
    const end = forward({ port }, { host: this.#host, port });
    const args = this.#argsOf(['up', '--port', String(port), '--data', data]);
    const child = this.#host.spawn(vivariumCommand.file, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    const vivarium = await Vivarium.of(child, data, '');
    await expect(() => fetch(vivarium.origin)).toPass({ timeout: PATIENCE_MS });
    this.#dashboard = { api: await DashboardClient.enter(vivarium), end };
  }

  /** Runs a command of `vivarium` with this way's connect string. */
  run(...args: string[]): Promise<Finished> {
    return this.#host.run(vivariumCommand.file, this.#argsOf(args));
  }

  async end(): Promise<void> {
    await this.#tunnel?.end();
    await this.#dashboard?.end();
    await this.#host.remove();
  }

  #argsOf(args: readonly string[]): string[] {
    return [...vivariumCommand.args, ...args, '--connect', this.#connect];
  }
}
