import assert from 'node:assert/strict';
import type { ChildProcess } from 'node:child_process';
import { setTimeout as delay } from 'node:timers/promises';
import type { EnsembleView, SetResult } from '@vivarium/contract';
import { commandLineOf } from '@vivarium/platform';
import { DashboardClient } from '../../../harness/dashboard-client.ts';
import { type Finished, freePort, freshDirectory, run, vivariumCommand } from '../../../harness/index.ts';
import { forward, kill, type NetworkHost } from '../../../harness/network.ts';
import { until } from '../../../harness/until.ts';
import { Vivarium } from '../../../harness/vivarium-up.ts';
import type { SuiteReport } from '../../report.ts';
import { creation } from '../dashboard-edits.ts';

export interface Running {
  readonly dashboard: DashboardClient;
  readonly child: ChildProcess;
}

/** A host that reaches the servers only through `ssh` or `kubectl`. */
export class Laptop {
  readonly host: NetworkHost;
  readonly env: NodeJS.ProcessEnv;

  constructor(host: NetworkHost, env: NodeJS.ProcessEnv) {
    this.host = host;
    this.env = { ...process.env, ...env };
  }

  vivarium(...args: string[]): Promise<Finished> {
    return this.host.run(vivariumCommand.file, [...vivariumCommand.args, ...args], { env: this.env });
  }

  /** Runs a command, and checks its exit code and its output. */
  async expect(args: readonly string[], code: number, pattern: RegExp): Promise<Finished> {
    const finished = await this.vivarium(...args);
    const output = finished.stdout + finished.stderr;
    assert.match(output, pattern);
    assert.equal(finished.code, code, output);
    return finished;
  }

  async up(flags: readonly string[], data = freshDirectory('laptop')): Promise<Running> {
    const vivarium = await this.start(flags, data);
    return { child: vivarium.process, dashboard: await DashboardClient.enter(vivarium) };
  }

  /** Starts `vivarium up`, whose page this process can reach. */
  async start(flags: readonly string[], data: string): Promise<Vivarium> {
    const port = await freePort();
    forward({ port }, { host: this.host, port });
    const args = [...vivariumCommand.args, 'up', '--port', String(port), '--data', data, ...flags];
    const child = this.host.spawn(vivariumCommand.file, args, {
      env: this.env,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    return Vivarium.of(child, data, '');
  }

  /** Saves a value and undoes that, while `vivarium cli` with these flags reads it. */
  async editAndUndo(dashboard: DashboardClient, flags: readonly string[]): Promise<void> {
    const [path, guard] = ['/edited', { reviewed: true }];
    await dashboard.post('/api/tree/create', creation(path, 'one'));
    const { stat } = await dashboard.get<{ stat: { czxid: string } }>('/api/tree/node', { path });
    const change = { path, guard, version: 0, czxid: stat.czxid, data: btoa('two') };
    const { undo } = await dashboard.post<SetResult>('/api/tree/set', change);
    await this.expect(['cli', ...flags, 'get', path], 0, /^two$/m);
    await dashboard.post('/api/undo', { id: undo?.id, guard });
    await this.expect(['cli', ...flags, 'get', path], 0, /^one$/m);
  }

  /** Drops all packets to `other` for a minute, as a lost VPN does. */
  async surviveCut(
    report: SuiteReport,
    dashboard: DashboardClient,
    other: NetworkHost,
    fault: string,
  ): Promise<void> {
    await inventsNothing(dashboard, async () => {
      await this.host.cutFrom([other]);
      try {
        await Promise.all([delay(60_000), untilFault(dashboard, fault)]);
      } finally {
        await this.host.cutFrom([]);
      }
      const healedMs = Date.now();
      await dashboard.until('a live page', isLive, 10_000);
      report.note(`live again ${Date.now() - healedMs} ms after the cut`);
      // A return is reported once it has lasted.
      await delay(5_000);
      for (const { facts, atMs } of await dashboard.notices())
        if (facts.what === 'memberBack' && atMs >= healedMs)
          assert(facts.wasUnreachable, JSON.stringify(facts));
    });
  }

  async expectNoChildAfterKill({ child }: Running): Promise<void> {
    const listening = (await this.host.run('ss', ['-Hltn'])).stdout.trim().split('\n');
    assert.deepEqual(
      listening.filter((line) => !line.includes(' 127.0.0.1:')),
      [],
    );
    const children = (await run('pgrep', ['-P', String(child.pid)])).stdout.trim().split('\n').map(Number);
    assert(children.some((pid) => /ssh|kubectl/.test(commandLineOf(pid) ?? '')));
    await kill(child);
    await until('the end of all children', () => children.every((pid) => !commandLineOf(pid)), 20_000);
  }
}

export function isLive({ client, standing, members, failovers }: EnsembleView): boolean {
  return (
    client.state === 'connected' &&
    client.problem === undefined &&
    standing.verdict.kind === 'led' &&
    members.length >= 3 &&
    members.every(({ condition }) => condition?.reason === 'answers') &&
    failovers.every(({ state }) => state === 'ended')
  );
}

export function untilFault(dashboard: DashboardClient, fault: string): Promise<EnsembleView> {
  return dashboard.until(fault, ({ client: { problem }, standing }) => {
    const isNamed = problem?.reason?.code === 'proxyFailed' && problem.reason.tunnel === fault;
    return isNamed && standing.verdict.kind === 'unknown';
  });
}

export interface Sample {
  readonly atMs: number;
  readonly view: EnsembleView;
}

/** Returns what the page showed while `action` ran. */
export async function sampled(dashboard: DashboardClient, action: () => Promise<unknown>): Promise<Sample[]> {
  const samples: Sample[] = [];
  const done = action().then(() => true);
  while (!(await Promise.race([done, delay(200, false)])))
    samples.push({ atMs: Date.now(), view: await dashboard.view() });
  return samples;
}

/** Checks that a break of the route makes no member down, and leaves no record of an election or an outage. */
export async function inventsNothing(
  dashboard: DashboardClient,
  action: () => Promise<unknown>,
): Promise<void> {
  const recordsOf = ({ failovers }: EnsembleView) => failovers.map(({ id, cause }) => `${id} ${cause.kind}`);
  const before = recordsOf(await dashboard.until('a live page', isLive));
  const views = (await sampled(dashboard, action)).map(({ view }) => view);
  for (const view of [...views, await dashboard.view()]) {
    assert.deepEqual(
      view.members.filter(({ condition }) => condition?.state === 'down'),
      [],
    );
    assert.deepEqual(recordsOf(view), before);
  }
}
