import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Drill, Staged } from '../drill.ts';
import type { DrillMember } from '../drill-member.ts';
import type { Scene } from '../scene.ts';
import { FIRST_WORKER, numbered, startWithShop, WORKERS } from '../shop.ts';
import { slowableDisk } from './faults.ts';

async function cannotStart(scene: Scene, damage: (member: DrillMember) => void): Promise<Staged> {
  await startWithShop(scene);
  const member = await scene.follower();
  await scene.wait(1_000);
  await member.kill();
  damage(member);
  await scene.start([member], () => !member.isRunning || member.mode());
  if (member.isRunning) throw new Error(`member ${member.id} has started in spite of the damage`);
  return { subjects: [member.address] };
}

async function startWithCatalog(scene: Scene): Promise<void> {
  const items = numbered(500, (at) => [`/catalog/${at}`, { data: 'item' }]);
  scene.seed({ '/catalog': {}, ...Object.fromEntries(items) });
  await startWithShop(scene);
}

async function wipe(scene: Scene): Promise<void> {
  await scene.kill();
  for (const member of scene.members) member.wipe();
  await scene.start();
}

/** Incidents of disks and data files. */
export const storageDrills: readonly Drill[] = [
  {
    name: 'no-purge',
    cause: 'Autopurge is off and snapCount is small, so snapshots and logs pile up.',
    rule: 'no-purge',
    says: ['piling up'],
    async stage(scene) {
      scene.configure({ 'autopurge.purgeInterval': '0', snapCount: '200', preAllocSize: '512' });
      const blobs = numbered(100, (at) => [`/blobs/${at}`, { data: 'x'.repeat(5_000) }]);
      scene.seed({ '/blobs': {}, ...Object.fromEntries(blobs) });
      await startWithShop(scene);
      const client = scene.client(31);
      for (let round = 0; round < 100; round += 1) await client.set('/blobs/0', 'y', { times: 50 });
      scene.every(200, () => client.set('/blobs/0', 'y', { times: 8 }));
      return { subjects: scene.addresses };
    },
  },
  {
    name: 'torn-log',
    cause: 'A member cannot start: its newest transaction log ends inside the header.',
    rule: 'cannot-load',
    says: ['is truncated'],
    consequences: ['member-silent', 'peer-unreachable'],
    needsLog: true,
    members: 3,
    stage: (scene) =>
      cannotStart(scene, ({ txnLogs }) => writeFileSync(join(txnLogs, 'log.100001000'), 'ZKLG\0\0\0')),
  },
  {
    name: 'epoch-files',
    cause: 'A member cannot start: its currentEpoch is older than its last zxid.',
    rule: 'epoch-files',
    says: ['currentEpoch'],
    consequences: ['member-silent', 'peer-unreachable'],
    needsLog: true,
    members: 3,
    stage: (scene) =>
      cannotStart(scene, ({ snapshots }) => writeFileSync(join(snapshots, 'currentEpoch'), '0')),
  },
  {
    name: 'slow-disk',
    cause: 'Each fsync of member 1 takes 1.5 s.',
    rule: 'slow-disk',
    says: ['fsync'],
    consequences: ['outstanding', 'slow-requests', 'log-warnings'],
    async stage(scene) {
      const flag = await slowableDisk(scene.member(1), 1_500);
      await startWithShop(scene);
      writeFileSync(flag, '');
      return { subjects: [scene.member(1).address] };
    },
  },
  {
    name: 'wiped',
    cause: 'The server restarts without its volume: the tree is empty, and the zxid begins again.',
    rule: 'data-lost',
    says: ['lost or replaced'],
    consequences: ['no-leader', 'member-silent', 'later-zxid', 'reconnect-loop', 'refused-clients'],
    async stage(scene) {
      await startWithCatalog(scene);
      return { subjects: [], strike: () => wipe(scene) };
    },
  },
  {
    name: 'later-zxid',
    cause: 'The server was wiped earlier, and refuses all clients because they have seen a later zxid.',
    rule: 'later-zxid',
    says: ['newer zxid'],
    consequences: ['data-lost', 'refused-clients'],
    needsLog: true,
    async stage(scene) {
      await startWithCatalog(scene);
      await wipe(scene);
      return { subjects: numbered(WORKERS, (at) => `127.0.0.${FIRST_WORKER + at}`) };
    },
  },
];
