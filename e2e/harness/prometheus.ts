import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { spawnGroup } from './children.ts';
import { freePort } from './free-port.ts';
import { installOnce } from './install-once.ts';
import { until } from './until.ts';
import { freshDirectory } from './work-directory.ts';

/** Installing Debian's package would start its server, and conda-forge's package has no promtool. */
const UNPACK = 'mkdir -p "$0"; cd "$0"; apt-get download prometheus; dpkg -x prometheus_*.deb .';

/** Debian's Alertmanager reads its templates from a fixed path, so it runs only if its package is installed. */
export const ALERTMANAGER = '/usr/bin/prometheus-alertmanager';

/** Returns the path of a program from Debian's package of Prometheus. */
export async function prometheusProgram(name: 'prometheus' | 'promtool'): Promise<string> {
  const directory = await installOnce('prometheus', (target) => ['sh', '-ec', UNPACK, target]);
  return join(directory, 'usr/bin', name);
}

export interface PrometheusSample {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

export interface Prometheus {
  /** Evaluates an expression at the current time. @throws if Prometheus rejects it */
  query(expression: string): Promise<PrometheusSample[]>;
  stop(): void;
}

interface QueryResponse {
  readonly error?: string;
  readonly data: { readonly result: readonly { metric: Record<string, string>; value: [number, string] }[] };
}

/** Starts a Prometheus that scrapes Vivarium every second. `settings` are further keys of prometheus.yml. */
export async function startPrometheus(metricsAddress: string, settings: object = {}): Promise<Prometheus> {
  const directory = freshDirectory('prometheus');
  const file = join(directory, 'prometheus.yml');
  const address = `127.0.0.1:${await freePort()}`;
  const global = { scrape_interval: '1s', evaluation_interval: '1s' };
  const job = { job_name: 'vivarium', static_configs: [{ targets: [metricsAddress] }] };
  writeFileSync(file, JSON.stringify({ global, scrape_configs: [job], ...settings }));
  const server = spawnGroup(
    await prometheusProgram('prometheus'),
    [`--config.file=${file}`, `--storage.tsdb.path=${directory}/data`, `--web.listen-address=${address}`],
    { stdio: 'ignore' },
  );
  await untilReady('Prometheus', address);
  return {
    async query(query) {
      const response = await fetch(`http://${address}/api/v1/query?${new URLSearchParams({ query })}`);
      const { error, data } = (await response.json()) as QueryResponse;
      if (error !== undefined) throw new Error(`${query}: ${error}`);
      return data.result.map(({ metric, value }) => ({ labels: metric, value: Number(value[1]) }));
    },
    stop: () => void server.kill('SIGTERM'),
  };
}

/** Starts an Alertmanager that passes each alert that fires to `webhook` at once, in a notification of its own. */
export async function startAlertmanager(webhook: string): Promise<{ address: string; stop(): void }> {
  const directory = freshDirectory('alertmanager');
  const file = join(directory, 'alertmanager.yml');
  const address = `127.0.0.1:${await freePort()}`;
  const route = { receiver: 'pager', group_by: ['...'], group_wait: '0s', group_interval: '2s' };
  const receivers = [{ name: 'pager', webhook_configs: [{ url: webhook, send_resolved: false }] }];
  writeFileSync(file, JSON.stringify({ route, receivers }));
  const server = spawnGroup(
    ALERTMANAGER,
    [
      `--config.file=${file}`,
      `--storage.path=${directory}/data`,
      `--web.listen-address=${address}`,
      '--cluster.listen-address=',
    ],
    { stdio: 'ignore' },
  );
  await untilReady('Alertmanager', address);
  return { address, stop: () => void server.kill('SIGTERM') };
}

function untilReady(name: string, address: string): Promise<boolean> {
  return until(`${name} is ready`, () =>
    fetch(`http://${address}/-/ready`).then(
      ({ ok }) => ok,
      () => false,
    ),
  );
}
