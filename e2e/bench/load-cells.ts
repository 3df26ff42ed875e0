import { measureAlone } from './alone.ts';
import { type LoadCell, loadCells } from './cells.ts';
import { type Figures, TARGETS, type Target } from './figures.ts';
import type { Generators } from './generators.ts';
import type { LoadJob } from './load/job.ts';
import { LoadConnection } from './load/load-connection.ts';
import { CHILDREN, CHILDREN_PARENT, createFrame, KEY_PARENT, KEYS, keyPath } from './load/requests.ts';
import type { Subject, Subjects } from './subject.ts';

/** Warm-up for each kind of request and each member. The JVM takes much longer than Node.js to compile its hot code. */
const WARM_UP_MS: Readonly<Record<Target, number>> = { apache: 4_000, vivarium: 500 };

export interface Timing {
  readonly repetitions: number;
  readonly warmUpMs: number;
  readonly durationMs: number;
}

/** Creates the znodes that the load benchmarks read and write. */
export async function prepareKeys(subject: Subject): Promise<void> {
  const connection = await LoadConnection.open(subject.ports[0] as number, 1);
  await connection.ask(createFrame(KEY_PARENT, null));
  const data = new Uint8Array(100).fill(120);
  for (let key = 0; key < KEYS; key++) await connection.ask(createFrame(keyPath(key), data));
  await connection.ask(createFrame(CHILDREN_PARENT, null));
  for (let child = 0; child < CHILDREN; child++)
    await connection.ask(createFrame(`${CHILDREN_PARENT}/child-${String(child).padStart(4, '0')}`, null));
  connection.destroy();
}

/** Distributes the connections of one benchmark row evenly over the load generators. */
function jobsOf(
  cell: LoadCell,
  ports: readonly number[],
  generators: number,
  timing: Timing,
  run: number,
): LoadJob[] {
  const count = Math.min(generators, cell.connections);
  return Array.from({ length: count }, (_, at) => ({
    kind: 'load',
    // Rotate the ports for each generator. Otherwise generators with few connections would all use the first members.
    ports: [...ports.slice(at % ports.length), ...ports.slice(0, at % ports.length)],
    connections: Math.floor(cell.connections / count) + (at < cell.connections % count ? 1 : 0),
    inFlight: cell.inFlight,
    operation: cell.operation,
    dataBytes: cell.dataBytes,
    warmUpMs: timing.warmUpMs,
    durationMs: timing.durationMs,
    ratePerSecond: cell.ratePerSecond / count,
    label: `r${run}g${at}`,
  }));
}

let runs = 0;

/** Sends each kind of request to each server. Without this the first rows would understate Apache's speed. */
export async function warmUp(subjects: Subjects, generators: Generators): Promise<void> {
  for (const target of TARGETS) {
    const { ports } = subjects[target];
    const timing = { repetitions: 1, warmUpMs: 0, durationMs: WARM_UP_MS[target] * ports.length };
    const cells = loadCells(ports.length).filter((cell) => cell.inFlight === 16 && cell.ratePerSecond === 0);
    for (const cell of cells) await generators.run(jobsOf(cell, ports, generators.count, timing, ++runs));
  }
}

export async function measureLoadCell(
  cell: LoadCell,
  subjects: Subjects,
  generators: Generators,
  timing: Timing,
  figures: Figures,
): Promise<void> {
  for (let repetition = 0; repetition < timing.repetitions; repetition++) {
    for (const target of TARGETS) {
      if (cell.connections * cell.inFlight === 1) {
        const { operation, dataBytes } = cell;
        const { warmUpMs, durationMs } = timing;
        const job = { operation, dataBytes, warmUpMs, durationMs };
        const histogram = await measureAlone(subjects[target].ports[0] as number, job);
        figures.note(cell, target, histogram.quantileMs(0.5));
        continue;
      }
      const result = await generators.run(
        jobsOf(cell, subjects[target].ports, generators.count, timing, ++runs),
      );
      if (cell.figure === 'perSecond') figures.note(cell, target, result.perSecond);
      else figures.note(cell, target, result.histogram.quantileMs(cell.figure === 'p50' ? 0.5 : 0.99));
    }
  }
}
