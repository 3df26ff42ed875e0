import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { freshDirectory } from '../../harness/index.ts';
import { until } from '../../harness/until.ts';

const ROOT = join(import.meta.dirname, '../../..');

/** `vivarium serve` in a process of its own, with one ensemble for each connect string. */
export class TeamProcess {
  readonly #child: ChildProcessByStdio<null, Readable, null>;
  readonly #size: number;
  #started = 0;
  /** The names of the events in its log. */
  readonly events: string[] = [];

  readonly metricsUrl: string;

  /** @param more further sections of the configuration file */
  constructor(connectStrings: readonly string[], checkout = ROOT, more = '', metricsPort = 0) {
    this.metricsUrl = `http://127.0.0.1:${metricsPort}/metrics`;
    const metrics = metricsPort === 0 ? '' : `, metrics: { listen: 127.0.0.1:${metricsPort} }`;
    const file = join(freshDirectory(`team-of-${connectStrings.length}`), 'vivarium.yaml');
    const entries = connectStrings.map(
      (text, at) => `  - { name: ensemble-${at}, connect: "${text}", watch: { adminPort: 0 } }\n`,
    );
    writeFileSync(
      file,
      `version: 1\nserver: { listen: 127.0.0.1:0${metrics} }\nensembles:\n${entries.join('')}${more}`,
    );
    const launcher = join(checkout, 'apps/cli/bin/vivarium.js');
    this.#size = connectStrings.length;
    this.#child = spawn(process.execPath, [launcher, 'serve', '--config', file], {
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    createInterface({ input: this.#child.stdout }).on('line', (line) => {
      const { event } = JSON.parse(line) as { readonly event: string };
      this.events.push(event);
      if (event === 'ensemble-started') this.#started += 1;
    });
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** Resolves when all ensembles have started. */
  async started(): Promise<void> {
    await until(`${this.#size} ensembles have started`, () => {
      if (this.#child.exitCode !== null) throw new Error(`only ${this.#started} ensembles started`);
      return this.#started === this.#size;
    });
  }

  async stop(): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    this.#child.kill('SIGTERM');
    await once(this.#child, 'exit');
  }
}
