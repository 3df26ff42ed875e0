import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { posix } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { DrillMember } from '../drill-member.ts';
import { shell } from '../follow-steps.ts';
import type { Scene } from '../scene.ts';
import { numbered } from '../shop.ts';

/** Last number in the address of the first writer. */
const FIRST_WRITER = 201;
const PAUSE_MS = 500;
const PATIENCE_MS = 180_000;

let serial = 0;

/** Starts a client at each member that keeps creating znodes, so that each side of a split has writes of its own. */
export function startWriters(scene: Scene, members = scene.members): void {
  for (const member of members) {
    const client = scene.client(FIRST_WRITER + member.id, { members: [member] });
    scene.every(PAUSE_MS, () => client.create(`/written-${serial++}`));
  }
}

export function stopClients(scene: Scene): void {
  for (const client of scene.clients) client.halt();
}

/** Creates znodes below /orders through one member. */
export async function writeOrders(scene: Scene, member: DrillMember, count: number): Promise<void> {
  const client = scene.client(FIRST_WRITER - 1, { members: [member] });
  await client.createAll(['/orders', ...numbered(count, (at) => `/orders/${at}`)]);
  await client.closeSession();
}

/** Returns the znodes whose creation was acknowledged to any client of the drill. */
function acknowledged(scene: Scene): string[] {
  const paths = [...new Set(scene.clients.flatMap(({ created }) => [...created]))];
  assert.ok(paths.length > 0, 'no write was acknowledged');
  return paths;
}

/** Checks that each member serves every acknowledged write. Returns their number. */
export async function expectWrites(scene: Scene, members = scene.members): Promise<number> {
  const paths = acknowledged(scene);
  for (const { address } of members) {
    const lost = await missingAt(address, paths);
    assert.ok(
      lost.length === 0,
      `${address} lacks ${lost.length} of ${paths.length} writes, such as ${lost[0]}`,
    );
  }
  return paths.length;
}

async function missingAt(address: string, paths: readonly string[]): Promise<string[]> {
  const client = new ZooKeeper(address, { sessionTimeoutMs: 40_000, requestDeadlineMs: PATIENCE_MS });
  try {
    await client.connect();
    await client.sync('/');
    const found = new Set<string>();
    for (const parent of new Set(paths.map((path) => posix.dirname(path)))) {
      if ((await client.exists(parent)) === null) continue;
      for (const name of (await client.getChildren(parent)).children) found.add(posix.join(parent, name));
    }
    return paths.filter((path) => !found.has(path));
  } finally {
    await client.close();
  }
}

/** Checks that every acknowledged write is in the transaction log of some member. Returns their number. */
export async function expectLogged(scene: Scene): Promise<number> {
  const paths = acknowledged(scene);
  let printed = '';
  // The command prints a torn log as far as it goes, and then fails.
  for (const { txnLogs } of scene.members)
    for (const name of readdirSync(txnLogs))
      printed += await shell(`vivarium log print ${name} || true`, txnLogs);
  assert.deepEqual(
    paths.filter((path) => !printed.includes(`"${path}"`)),
    [],
    'acknowledged writes are lost',
  );
  return paths.length;
}
