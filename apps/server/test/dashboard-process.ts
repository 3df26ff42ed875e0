import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { Asker } from './asker.ts';
import type { TestDashboard } from './dashboard.ts';

const LAUNCHER = fileURLToPath(new URL('../../cli/bin/vivarium.js', import.meta.url));

/** Runs the built dashboard in its own process, so that a test can kill it. */
export class DashboardProcess {
  readonly asker: Asker;
  readonly #child: ChildProcess;

  private constructor(child: ChildProcess, asker: Asker) {
    this.#child = child;
    this.asker = asker;
  }

  /** Resolves when the dashboard has a session with the member. `dataDir` may be that of an earlier process. */
  static async begin({ member }: Pick<TestDashboard, 'member'>, dataDir: string): Promise<DashboardProcess> {
    const options = ['--connect', member, '--admin-port', '0', '--safe-mode', 'open'];
    const [child, url] = await startBuilt(dataDir, ...options);
    const asker = await Asker.enter({ serving: { newUrl: () => url }, base: new URL(url).origin });
    return new DashboardProcess(child, asker);
  }

  /** Sends a signal; resolves when the process has exited. */
  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    const ended = once(this.#child, 'exit');
    this.#child.kill(signal);
    await ended;
  }
}

/** Starts `vivarium up` and returns its process with the address that it prints. */
export async function startBuilt(
  dataDir: string,
  ...options: readonly string[]
): Promise<[ChildProcess, string]> {
  const args = [LAUNCHER, 'up', '--port', '0', '--data', dataDir, ...options];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  for await (const line of createInterface({ input: child.stdout })) {
    const url = /http:\S+/.exec(line)?.[0];
    if (url !== undefined) return [child, url];
  }
  throw new Error('no dashboard');
}
