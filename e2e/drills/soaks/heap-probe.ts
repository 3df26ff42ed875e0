import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freshDirectory } from '../../harness/index.ts';
import { until } from '../../harness/until.ts';

/** Measures the heap of another Node.js process right after a full garbage collection. */
export class HeapProbe {
  /** The flags with which that process must start. */
  readonly flags: readonly string[];
  readonly #result: string;

  constructor() {
    const dir = freshDirectory('heap');
    const script = join(dir, 'probe.cjs');
    this.#result = join(dir, 'bytes');
    this.flags = ['--expose-gc', '--require', script];
    writeFileSync(
      script,
      `process.on('SIGUSR2', () => {
        gc();
        const { heapUsed, arrayBuffers } = process.memoryUsage();
        require('node:fs').writeFileSync(__dirname + '/bytes', String(heapUsed + arrayBuffers));
      });`,
    );
  }

  /** Returns the size of the live objects, including buffers. */
  async liveMiB(pid: number): Promise<number> {
    writeFileSync(this.#result, '');
    process.kill(pid, 'SIGUSR2');
    const bytes = await until(
      'the heap is measured',
      () => Number(readFileSync(this.#result, 'utf8')) || false,
    );
    return bytes / 2 ** 20;
  }
}
