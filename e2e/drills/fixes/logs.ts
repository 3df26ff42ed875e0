import assert from 'node:assert/strict';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Staged } from '../drill.ts';
import { maxBufferOf } from '../follow-steps.ts';
import { startWithFollower, tearLog } from '../incidents/faults.ts';
import type { Scene } from '../scene.ts';
import { CULPRIT, startWithShop } from '../shop.ts';
import type { FixDrill } from './fix-drill.ts';
import { writeOrders } from './writes.ts';

const RAISED = 16 * 2 ** 20;
/** A log's header of 16 bytes is followed by the checksum of its first record, and then by its length. */
const FIRST_LENGTH_AT = 24;

async function damageLength(scene: Scene, length: number): Promise<Staged> {
  const member = await startWithFollower(scene);
  await member.kill();
  const file = join(member.txnLogs, readdirSync(member.txnLogs).sort().at(-1) ?? '');
  const bytes = readFileSync(file);
  bytes.writeInt32BE(length, FIRST_LENGTH_AT);
  writeFileSync(file, bytes);
  await scene.failToStart(member);
  return { subjects: [] };
}

/** Starts with a raised limit on the members from `firstRaised` on, and writes values that exceed the default. */
async function writeLarge(scene: Scene, firstRaised: number, sizes: readonly number[]): Promise<void> {
  for (const { jvmFlags } of scene.members.slice(firstRaised - 1))
    jvmFlags.push(`-Djute.maxbuffer=${RAISED}`);
  await startWithFollower(scene);
  const client = scene.client(CULPRIT, { members: [scene.member(3)] });
  for (const size of sizes) await client.create(`/model-${size}`, 'x'.repeat(size));
  await client.closeSession();
}

const limitsOf = (scene: Scene): number[] => scene.members.map(maxBufferOf);
const expectEqualLimits = (scene: Scene): void => assert.equal(new Set(limitsOf(scene)).size, 1);

/** Fixes of what only a member's log shows. */
export const logFixes: readonly FixDrill[] = [
  {
    name: 'maxbuffer-differs',
    rule: 'oversized-transaction',
    drill: {
      members: 3,
      async stage(scene) {
        await writeLarge(scene, 2, [3_000_000, 12_000_000]);
        return { subjects: [] };
      },
    },
    lingering: ['large-znode'],
    verify: (scene) => assert.deepEqual(limitsOf(scene), [RAISED, RAISED, RAISED]),
    alsoOn: ['3.4.14', '3.6.4'],
  },
  {
    name: 'maxbuffer-forgotten',
    rule: 'oversized-transaction',
    drill: {
      members: 3,
      async stage(scene) {
        await writeLarge(scene, 1, [3_000_000]);
        await scene.wait(1_000);
        await scene.kill();
        for (const { jvmFlags } of scene.members) jvmFlags.pop();
        await Promise.all(scene.members.map((member) => scene.failToStart(member)));
        return { subjects: [] };
      },
    },
    lingering: ['large-znode'],
    verify: expectEqualLimits,
    alsoOn: ['3.4.14'],
  },
  {
    name: 'maxbuffer-one-down',
    rule: 'oversized-transaction',
    isStaged: true,
    drill: {
      members: 3,
      async stage(scene) {
        await writeLarge(scene, 2, [3_000_000, 12_000_000]);
        await writeOrders(scene, scene.member(3), 50);
        await scene.wait(3_000);
        await scene.member(2).kill();
        return { subjects: [] };
      },
    },
    lingering: ['large-znode'],
    verify: (scene) => assert.deepEqual(limitsOf(scene), [RAISED, RAISED, RAISED]),
  },
  {
    name: 'newest-damaged',
    rule: 'cannot-load',
    drill: {
      members: 3,
      async stage(scene) {
        const [stale, emptied, newest] = [await startWithFollower(scene), scene.member(2), scene.member(3)];
        await stale.kill();
        await writeOrders(scene, newest, 200);
        await scene.kill();
        tearLog(newest);
        emptied.wipe();
        await scene.failToStart(newest);
        await scene.start([stale, emptied]);
        return { subjects: [] };
      },
    },
    ifMissing: 'restore',
  },
  {
    name: 'plausible-length',
    rule: 'oversized-transaction',
    drill: { members: 3, stage: (scene) => damageLength(scene, 5_000_000) },
    verify: expectEqualLimits,
  },
  {
    name: 'absurd-length',
    rule: 'cannot-load',
    drill: { members: 3, stage: (scene) => damageLength(scene, 1_523_000_000) },
    verify: expectEqualLimits,
    alsoOn: ['3.6.4'],
  },
  { name: 'torn-log', rule: 'cannot-load', drill: 'torn-log' },
  { name: 'upgrade-no-snapshot', rule: 'cannot-load', drill: 'upgrade-no-snapshot', alsoOn: ['3.6.4'] },
  { name: 'epoch-files', rule: 'epoch-files', drill: 'epoch-files' },
  {
    name: 'disk-full',
    rule: 'member-fault',
    drill: 'disk-full',
    tasks: { freeSpace: (scene) => rmSync(join(scene.member(1).dir, 'full')) },
    alsoOn: ['3.4.14'],
  },
  { name: 'out-of-memory', rule: 'member-fault', drill: 'out-of-memory' },
  {
    name: 'purge-off',
    rule: 'log-warnings',
    about: /autopurge/,
    drill: {
      members: 1,
      async stage(scene) {
        scene.configure({ 'autopurge.purgeInterval': '0', 'autopurge.snapRetainCount': '10' });
        await startWithShop(scene);
        return { subjects: [] };
      },
    },
    verify: (scene) => assert.equal(scene.member(1).config['autopurge.snapRetainCount'], '10'),
    alsoOn: ['3.4.14'],
  },
];
