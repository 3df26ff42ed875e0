import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { EnsembleView, ServerMessage } from '@vivarium/contract';
import { DashboardClient } from '../../../harness/dashboard-client.ts';
import { freePort, vivariumCommand } from '../../../harness/index.ts';
import { forward } from '../../../harness/network.ts';
import { until } from '../../../harness/until.ts';
import { Vivarium } from '../../../harness/vivarium-up.ts';
import { isRelease } from '../../form.ts';
import { ALERTS_YAML, readAlerts, readMetrics, readTree } from './grade-monitoring.ts';
import { readPage } from './grade-page.ts';
import type { Reading } from './reading.ts';
import type { Viewpoint } from './viewpoint.ts';
import type { Link } from './ways.ts';

const SAMPLE_MS = 1_000;

/** Returns the arguments of Node.js for a command of `vivarium` that connects over a link. */
export function commandOver({ connect, flags = [] }: Link, ...args: readonly string[]): string[] {
  return [...vivariumCommand.args, ...args, '--connect', connect, ...flags];
}

/** Starts `vivarium up` on the machine of a link, and forwards its port to this one. */
export async function upOver(
  link: Link,
  folder: string,
  flags: readonly string[],
): Promise<{ vivarium: Vivarium; endForward: () => Promise<void> }> {
  const [port, data] = [await freePort(), join(folder, 'data')];
  const endForward = forward({ port }, { host: link.host, port });
  const args = commandOver(link, 'up', '--port', String(port), '--data', data, ...flags);
  const child = link.host.spawn(vivariumCommand.file, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const vivarium = await Vivarium.of(child, data, '');
  await until('the forward to the dashboard', () => fetch(vivarium.origin).catch(() => null));
  return { vivarium, endForward };
}

/** A process of `vivarium up` with an open page. It reads each view of the stream, and all else once a second. */
export class Dashboard {
  readonly api: DashboardClient;
  readonly #vivarium: Vivarium;
  readonly #endForward: () => Promise<void>;
  #view: EnsembleView;
  #state: 'running' | 'asleep' | 'stopped' = 'running';
  #failure: unknown;

  private constructor(
    vivarium: Vivarium,
    api: DashboardClient,
    view: EnsembleView,
    endForward: () => Promise<void>,
  ) {
    this.api = api;
    this.#vivarium = vivarium;
    this.#view = view;
    this.#endForward = endForward;
  }

  static async start(
    viewpoint: Viewpoint,
    folder: string,
    note: (reading: Reading) => void,
  ): Promise<Dashboard> {
    const alerts = join(folder, 'alerts.yaml');
    writeFileSync(alerts, ALERTS_YAML);
    const { vivarium, endForward } = await upOver(viewpoint.link, folder, ['--alerts', alerts]);
    const api = await DashboardClient.enter(vivarium);
    const dashboard = new Dashboard(vivarium, api, await api.view(), endForward);
    dashboard.#read(viewpoint, note);
    return dashboard;
  }

  /** The view of the open page. @throws if the dashboard has failed to answer */
  get view(): EnsembleView {
    if (this.#failure !== undefined) throw this.#failure;
    return this.#view;
  }

  async sleep(forMs: number): Promise<void> {
    this.#state = 'asleep';
    // Let the requests under way finish.
    await delay(SAMPLE_MS);
    this.#vivarium.process.kill('SIGSTOP');
    await delay(forMs);
    this.#vivarium.process.kill('SIGCONT');
    this.#state = 'running';
  }

  async stop(): Promise<void> {
    this.#state = 'stopped';
    await this.#vivarium.stop();
    await this.#endForward();
  }

  #read(viewpoint: Viewpoint, note: (reading: Reading) => void): void {
    const { api } = this;
    const notePage = (): void => note(readPage(this.#view, viewpoint));
    const onMessage = (message: ServerMessage): void => {
      const before = this.#view;
      this.#view = withMessage(before, message);
      if (this.#view !== before) notePage();
    };
    void this.#repeat(() => api.listen(onMessage));
    void this.#repeat(async () => notePage());
    // Waiting for alerts to begin and end would double the time of the short form.
    for (const read of [readMetrics, readTree, ...(isRelease ? [readAlerts] : [])])
      void this.#repeat(async () => (await read(api, viewpoint)).forEach(note));
  }

  async #repeat(body: () => Promise<void>): Promise<void> {
    try {
      for (; this.#state !== 'stopped'; await delay(SAMPLE_MS)) if (this.#state === 'running') await body();
    } catch (error) {
      if (this.#state !== 'stopped') this.#failure ??= error;
    }
  }
}

function withMessage(before: EnsembleView, message: ServerMessage): EnsembleView {
  if (message.type === 'reset') return message.ensemble;
  let view = before;
  for (const change of message.type === 'batch' ? message.changes : []) {
    if (change.kind === 'standing') view = { ...view, standing: change.standing };
    if (change.kind === 'client') view = { ...view, client: change.client };
    if (change.kind === 'member') view = { ...view, members: withItem(view.members, change.member) };
    if (change.kind === 'failover')
      view = {
        ...view,
        failovers: withItem(view.failovers, change.failover).filter((each) => !each.isWithdrawn),
      };
  }
  return view;
}

function withItem<T extends { readonly id: number }>(items: readonly T[], item: T): T[] {
  const at = items.findIndex(({ id }) => id === item.id);
  return at < 0 ? [...items, item] : items.with(at, item);
}
