import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { ZooKeeper } from '@vivarium/client';
import type { DashboardClient } from '../../harness/dashboard-client.ts';
import { freshDirectory } from '../../harness/index.ts';
import { cpuSeconds } from '../dashboard/stage.ts';
import { residentKiB } from '../process-memory.ts';
import { command } from '../tasks/commands.ts';
import { createTree, removeTree, type Tree } from '../tasks/shapes.ts';
import { CPU } from '../tasks/task.ts';
import { deleteTree, importFile } from './jobs.ts';
import { type Readings, timeOf } from './other-client.ts';

const TOP = '/cycle';
const CHILDREN = 100;
const VALUE_BYTES = 100;
/** Time after the last job until the memory is read, ms. */
const SETTLE_MS = 3_000;

/** Returns directories of znodes with random hexadecimal values, which compress to no less than half. */
function treeOf(znodes: number): Tree {
  const tree = new Map([['', '']]);
  for (let at = 0; at < znodes; at += 1) {
    const parent = `/folder-${Math.floor(at / CHILDREN)}`;
    tree
      .set(parent, '')
      .set(`${parent}/item-${at % CHILDREN}`, hash('sha512', String(at)).slice(0, VALUE_BYTES));
  }
  return tree;
}

function exportOf(tree: Tree): string {
  const nodes = [...tree].map(([path, text]) => ({ path: TOP + path, text, acl: ['world:anyone:cdrwa'] }));
  const lines = [
    { format: 'vivarium-znodes', version: 2, root: TOP },
    ...nodes,
    { end: true, nodes: tree.size },
  ];
  return lines.map((line) => `${JSON.stringify(line)}\n`).join('');
}

/** Counts a file with several names once. */
function bytesIn(dir: string): number {
  const files = readdirSync(dir, { recursive: true }).map((name) =>
    statSync(join(dir, String(name)), { throwIfNoEntry: false }),
  );
  return new Map(files.map((file) => [file?.ino, file?.size ?? 0]))
    .values()
    .reduce((sum, size) => sum + size, 0);
}

/** Imports, exports and deletes a tree in one dashboard, and measures what that leaves on disk and in memory. */
export async function measureCycle(
  api: DashboardClient,
  pid: number | undefined,
  dataDir: string,
  znodes: number,
): Promise<Readings> {
  const tree = treeOf(znodes);
  const file = exportOf(tree);
  const [cpuBefore, bytesBefore] = [cpuSeconds(pid), bytesIn(dataDir)];
  const importMs = await timeOf(async () =>
    assert.equal((await importFile(api, file, TOP)).undo?.writes, tree.size),
  );
  assert.equal((await api.job('/api/transfer/export', { path: TOP })).done, tree.size);
  const deleteMs = await timeOf(async () =>
    assert.equal((await deleteTree(api, TOP)).undo?.writes, tree.size),
  );
  await delay(SETTLE_MS);
  return {
    'import, s': importMs / 1_000,
    'delete, s': deleteMs / 1_000,
    "dashboard's CPU, s": cpuSeconds(pid) + cpuSeconds(pid, 'children') - cpuBefore,
    'disk, MB': (bytesIn(dataDir) - bytesBefore) / 1e6,
    'memory afterward, MiB': residentKiB(pid, 'VmRSS') / 1_024,
  };
}

/** Measures the CPU time of `vivarium import` with its child process, beside that of a client which only sends multis. */
export async function measureCommand(
  client: ZooKeeper,
  address: string,
  checkout: string,
  znodes: number,
): Promise<Readings> {
  const tree = treeOf(znodes);
  const dir = freshDirectory('bulk');
  writeFileSync(join(dir, 'tree.jsonl'), exportOf(tree));
  const args = [
    'import',
    'tree.jsonl',
    '--target',
    TOP,
    '--write',
    '--connect',
    address,
    '--admin-port',
    '0',
  ];
  const before = cpuSeconds(process.pid, 'children');
  const readings = await command({ checkout, dir }, args, /undo/i);
  const cpu = cpuSeconds(process.pid, 'children') - before;
  await removeTree(client, TOP, tree);
  const bareBefore = cpuSeconds(process.pid);
  await createTree(client, TOP, tree);
  const bare = cpuSeconds(process.pid) - bareBefore;
  await removeTree(client, TOP, tree);
  rmSync(dir, { recursive: true });
  return { ...readings, [CPU]: cpu, "bare client's CPU without its start, s": bare };
}
