import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { availableParallelism, loadavg } from 'node:os';
import { fileURLToPath } from 'node:url';
import { ZooKeeper } from '@vivarium/client';
import { freshDirectory, installApacheVersion, startServer } from '../../harness/index.ts';
import { MEMORY, TIME } from '../bulk/results.ts';
import { summarize } from '../figures.ts';
import { api } from './api.ts';
import { bare } from './bare.ts';
import { commands } from './commands.ts';
import { page } from './page.ts';
import { COPY, createTree, ROOT, removeTree, SHAPES, treeOf } from './shapes.ts';
import { CPU, type Scene, TASKS, type Way } from './task.ts';

const APACHE = '3.9.6';
const PATIENCE_MS = 600_000;
const THIS_CHECKOUT = fileURLToPath(new URL('../../..', import.meta.url));
const OTHER = 'API of the other checkout';

interface TaskOptions {
  /** Scales the number of znodes. */
  readonly share: number;
  readonly repetitions: number;
  readonly wanted: (cell: string) => boolean;
  readonly against: string | undefined;
}

/** Times each task in each way on each shape of tree, and prints the table. A cell is named like `heavy-api`. */
export async function measureTasks({ share, repetitions, wanted, against }: TaskOptions): Promise<void> {
  await installApacheVersion(APACHE);
  const lines: string[] = [];
  for (const [shape, sizes] of Object.entries(SHAPES)) {
    const ways: [name: string, Way, checkout?: string][] = [];
    if (wanted(`${shape}-api`)) ways.push(['API', api]);
    if (wanted(`${shape}-api`) && against !== undefined) ways.push([OTHER, api, against]);
    if (wanted(`${shape}-commands`)) ways.push(['command', commands]);
    if (wanted(`${shape}-page`)) ways.push(['page', page]);
    if (ways.length === 0) continue;
    ways.push(['bare client', bare]);
    const server = await startServer({ kind: `apache-${APACHE}`, readyTimeoutMs: PATIENCE_MS });
    const client = new ZooKeeper(server.address, { requestDeadlineMs: PATIENCE_MS });
    const readings = new Map<string, number[]>();
    try {
      const tree = treeOf(sizes, share);
      await createTree(client, ROOT, tree);
      for (let at = 0; at < repetitions; at += 1)
        for (const [name, way, checkout = THIS_CHECKOUT] of at % 2 === 0 ? ways.toReversed() : ways) {
          const scene = { address: server.address, client, tree, dir: freshDirectory('tasks'), checkout };
          await measureWay(name, way, scene, readings);
        }
    } finally {
      await client.close();
      await server.kill();
    }
    for (const task of TASKS)
      for (const [name, way] of ways)
        if (task in way) lines.push(`| ${shape} | ${task} | ${name} | ${figuresOf(readings, task, name)} |`);
  }
  console.log(
    `\nOne Apache ${APACHE}, fsync on, median of ${repetitions}, ${availableParallelism()} cores, Node ${process.versions.node}, ` +
      `load ${loadavg()[1]?.toFixed(1)}\n\n| Tree | Task | Way | ${TIME} | times the bare client's | ${CPU} | ${MEMORY} |\n` +
      `|---|---|---|---|---|---|---|\n${lines.join('\n')}`,
  );
}

async function measureWay(
  name: string,
  way: Way,
  scene: Scene,
  readings: Map<string, number[]>,
): Promise<void> {
  const { client, tree, dir } = scene;
  for (const task of TASKS) {
    const measured = (await way[task]?.(scene)) ?? {};
    for (const [figure, value] of Object.entries(measured))
      readings.set(`${task} ${name} ${figure}`, [
        ...(readings.get(`${task} ${name} ${figure}`) ?? []),
        value,
      ]);
    if (task in way) console.error(`${task}, ${name}: ${JSON.stringify(measured)}`);
  }
  const [path, value] = [...tree].at(-2) ?? [];
  assert.equal(Buffer.from((await client.getData(COPY + path)).data ?? []).toString(), value);
  await removeTree(client, COPY, tree);
  rmSync(dir, { recursive: true });
}

function figuresOf(readings: ReadonlyMap<string, number[]>, task: string, name: string): string {
  const median = (of: string, figure: string): number =>
    summarize(readings.get(`${task} ${of} ${figure}`) ?? []).median;
  return [
    median(name, TIME),
    median(name, TIME) / median('bare client', TIME),
    median(name, CPU),
    median(name, MEMORY),
  ]
    .map((value) => (Number.isFinite(value) ? Number(value.toPrecision(3)) : ''))
    .join(' | ');
}
