import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freshDirectory } from '../../harness/index.ts';
import { until } from '../../harness/until.ts';

const MIB = 2 ** 20;
/** The types of a snapshot whose name is that of a class or a function. The name of a string is its text. */
const NAMED_TYPES = ['object', 'closure', 'native'];

/** The sizes of what a heap holds, MiB, by V8's type and the name of the class. */
export type Census = ReadonlyMap<string, number>;

/** The beginning of a heap snapshot. `nodes` has the `node_fields` of one object after the other, and the type is the first. */
interface HeapSnapshot {
  readonly snapshot: { readonly meta: { readonly node_fields: string[]; readonly node_types: [string[]] } };
  readonly nodes: readonly number[];
}

/** Measures the heap of another Node.js process right after a full garbage collection. */
export class HeapProbe {
  /** The flags with which that process must start. */
  readonly flags: readonly string[];
  readonly #result: string;
  /** A file that the process fills with a snapshot, if it exists. */
  readonly #snapshot: string;

  constructor() {
    const dir = freshDirectory('heap');
    const script = join(dir, 'probe.cjs');
    this.#result = join(dir, 'bytes');
    this.#snapshot = join(dir, 'snapshot');
    this.flags = ['--expose-gc', '--require', script];
    writeFileSync(
      script,
      `process.on('SIGUSR2', () => {
        gc();
        const { heapUsed, arrayBuffers } = process.memoryUsage();
        const snapshot = __dirname + '/snapshot';
        if (require('node:fs').existsSync(snapshot)) require('node:v8').writeHeapSnapshot(snapshot);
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
    return bytes / MIB;
  }

  /**
   * Pauses the process for a heap snapshot, and sums it up. The kind `code` is V8's compiled code, bytecode and type
   * feedback; `getHeapCodeStatistics` leaves out the feedback and the data for deoptimization.
   */
  async census(pid: number): Promise<Census> {
    writeFileSync(this.#snapshot, '');
    await this.liveMiB(pid);
    const file = readFileSync(this.#snapshot);
    rmSync(this.#snapshot);
    // The whole file can be too long for a string.
    const head = file.toString('utf8', 0, file.indexOf(']', file.indexOf('"nodes":')));
    const { snapshot, nodes } = JSON.parse(`${head}]}`) as HeapSnapshot;
    const { node_fields: fields, node_types: types } = snapshot.meta;
    const tail = file.toString('utf8', file.indexOf('"strings":', head.length));
    const { strings } = JSON.parse(`{${tail}`) as { strings: string[] };
    const [name, size] = [fields.indexOf('name'), fields.indexOf('self_size')];
    const sizes = new Map<string, number>();
    for (let at = 0; at < nodes.length; at += fields.length) {
      const type = types[0][nodes[at] ?? 0] ?? '';
      const kind = NAMED_TYPES.includes(type) ? `${type} ${strings[nodes[at + name] ?? 0]}` : type;
      sizes.set(kind, (sizes.get(kind) ?? 0) + (nodes[at + size] ?? 0) / MIB);
    }
    return sizes;
  }
}
