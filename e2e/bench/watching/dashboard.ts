import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import type { ApplicationDetails, ConnectionView, EnsembleList, HealthView } from '@vivarium/contract';
import { freshDirectory, spawnGroup, vivariumCommand } from '../../harness/index.ts';
import type { LargeApplication } from '../../harness/large-applications.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { ms } from '../dashboard/outcome.ts';
import { residentKiB } from '../process-memory.ts';

export const GIVE_UP_MS = 600_000;
export const OUTAGE_GIVE_UP_MS = 180_000;
const POLL_MS = 500;

export type ApplicationAt = Pick<LargeApplication, 'kind' | 'root'>;

export const launcherOf = (checkout: string): string[] => [join(checkout, 'apps/cli/bin/vivarium.js')];

/** A dashboard, and the requests that its page and Prometheus would send. */
export class Dashboard {
  readonly #vivarium: Vivarium;
  readonly #cookie: string;
  readonly #application: ApplicationAt;

  private constructor(vivarium: Vivarium, cookie: string, application: ApplicationAt) {
    this.#vivarium = vivarium;
    this.#cookie = cookie;
    this.#application = application;
  }

  /** Runs `vivarium up` with `flags`. `launcher` selects another checkout's command. */
  static async start(
    application: ApplicationAt,
    flags: readonly string[],
    launcher = vivariumCommand.args,
  ): Promise<Dashboard> {
    const dir = freshDirectory('dashboard');
    const args = [...launcher, 'up', '--port', '0', '--admin-port', '0', '--data', dir, ...flags];
    const child = spawnGroup(vivariumCommand.file, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    const vivarium = await Vivarium.of(child, dir);
    const cookie = (await fetch(vivarium.url)).headers.get('set-cookie')?.split(';', 1)[0];
    if (cookie === undefined) throw new Error('the printed address opened no session');
    return new Dashboard(vivarium, cookie, application);
  }

  close(): Promise<void> {
    return this.#vivarium.discard();
  }

  get pid(): number | undefined {
    return this.#vivarium.process.pid;
  }

  get residentMiB(): number {
    return Math.round(residentKiB(this.pid) / 1_024);
  }

  #get(path: string): Promise<Response> {
    return fetch(`${this.#vivarium.origin}${path}`, { headers: { cookie: this.#cookie } });
  }

  async showTree(page: Page): Promise<void> {
    const { origin } = this.#vivarium;
    const [name = '', value = ''] = this.#cookie.split('=');
    await page.context().addCookies([{ name, value, url: origin }]);
    const { ensembles } = (await (await this.#get('/api/server/ensembles')).json()) as EnsembleList;
    await page.goto(`${origin}/c/${ensembles[0]?.name}/tree`, { timeout: GIVE_UP_MS });
    await page.getByRole('treeitem').nth(1).waitFor({ timeout: GIVE_UP_MS });
  }

  async isTapped(): Promise<boolean> {
    return (
      ((await (await this.#get('/api/connections')).json()) as ConnectionView).replica?.streaming === true
    );
  }

  /** Fetches the heading and the first units, as the page does. Returns null while there are no rows. */
  async open(): Promise<ApplicationDetails | null> {
    const { kind, root } = this.#application;
    const query = new URLSearchParams({ id: `${kind}:${root}` });
    const [details, units] = await Promise.all([
      this.#get(`/api/applications/details?${query}`),
      this.#get(`/api/applications/units?${query}`),
    ]);
    const [heading, page] = await Promise.all([details.json(), units.json()]);
    return details.ok && units.ok && (page as { total: number }).total > 0
      ? (heading as ApplicationDetails)
      : null;
  }

  async isComplete(): Promise<boolean> {
    return (await this.open())?.unread === null;
  }

  /** Counts as an open page. */
  async health(): Promise<HealthView> {
    return (await (await this.#get('/api/health')).json()) as HealthView;
  }

  /** Returns the first sample of a metric; undefined if it is absent. */
  async metric(name: string): Promise<string | undefined> {
    return new RegExp(`^${name}(?:{.*})? (.+)`, 'm').exec(await (await this.#get('/metrics')).text())?.[1];
  }

  /** Asks as Prometheus does, which does not count as an open page. */
  async findings(): Promise<string[]> {
    return (await (await this.#get('/metrics')).text()).match(/(?<=^vivarium_finding){.*}/gm) ?? [];
  }

  async hasOutage(): Promise<boolean> {
    const labels = ['level="now"', `subject="${this.#application.root}`];
    return (await this.findings()).some((line) => labels.every((label) => line.includes(label)));
  }
}

/** Returns how long it takes until a condition holds, ms; infinite if it does not within the limit. */
export async function timeUntil(
  holds: () => Promise<boolean>,
  limitMs = GIVE_UP_MS,
  pollMs = POLL_MS,
): Promise<number> {
  const startMs = performance.now();
  while (!(await holds())) {
    if (performance.now() - startMs > limitMs) return Number.POSITIVE_INFINITY;
    await delay(pollMs);
  }
  return performance.now() - startMs;
}

export const timeText = (time: number, limitMs = GIVE_UP_MS): string =>
  Number.isFinite(time) ? ms(time) : `over ${limitMs / 1_000} s`;
