import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { drillNamed } from '../catalog.ts';
import type { Staged } from '../drill.ts';
import type { DrillMember } from '../drill-member.ts';
import { deleteFilesIn, seedBlobs, startWithFollower } from '../incidents/faults.ts';
import type { Scene } from '../scene.ts';
import { openShop, startWithShop } from '../shop.ts';
import type { FixDrill } from './fix-drill.ts';
import { writeOrders } from './writes.ts';

const CACHE = fileURLToPath(new URL('../../../.cache', import.meta.url));
/** Another name for `/`. The clone may itself lie in /tmp, and the rule judges a folder by the start of its path. */
const ROOT_ALIAS = '/proc/self/root';
/** The folder that stands for /var/lib on each member's machine. */
const permanent = new WeakMap<DrillMember, string>();

async function startInTmp(scene: Scene, hasLogFolder: boolean): Promise<Staged> {
  const member = scene.member(1);
  mkdirSync(CACHE, { recursive: true });
  const [lasting, temporary] = [mkdtempSync(join(CACHE, 'drill-')), mkdtempSync('/tmp/vivarium drill-')];
  permanent.set(member, ROOT_ALIAS + lasting);
  scene.atEnd(async () => {
    await scene.kill();
    for (const folder of [lasting, temporary]) rmSync(folder, { recursive: true, force: true });
  });
  Object.assign(member.config, { dataDir: temporary, dataLogDir: join(temporary, 'log') });
  if (!hasLogFolder) delete member.config.dataLogDir;
  await startWithShop(scene);
  return { subjects: [] };
}

const localise = (text: string, member: DrillMember): string =>
  text.replaceAll('/var/lib/zookeeper', `${permanent.get(member)}/zookeeper`);

/** Fixes of folders, files and the heap. */
export const storageFixes: readonly FixDrill[] = [
  {
    name: 'one-temporary-folder',
    rule: 'temporary-folder',
    drill: { members: 1, stage: (scene) => startInTmp(scene, false) },
    localise,
    alsoOn: ['3.4.14', '3.6.4'],
  },
  {
    name: 'two-temporary-folders',
    rule: 'temporary-folder',
    drill: { members: 1, stage: (scene) => startInTmp(scene, true) },
    localise,
    alsoOn: ['3.4.14', '3.6.4'],
  },
  {
    name: 'tmp-cleaned',
    rule: 'temporary-folder',
    isStaged: true,
    drill: {
      members: 1,
      async stage(scene) {
        await startInTmp(scene, false);
        await writeOrders(scene, scene.member(1), 300);
        deleteFilesIn(`${scene.member(1).config.dataDir}/version-2`);
        return { subjects: [] };
      },
    },
    localise,
    verify: (scene) => assert.match(`${scene.member(1).config.dataDir}`, /zookeeper\/data-/),
  },
  {
    name: 'logs-deleted',
    rule: 'files-missing',
    drill: {
      members: 3,
      async stage(scene) {
        deleteFilesIn((await startWithFollower(scene)).txnLogs);
        return { subjects: [] };
      },
    },
    seconds: 10,
  },
  { name: 'no-purge', rule: 'no-purge', drill: 'no-purge', alsoOn: ['3.6.4'] },
  {
    // With this incident's low preAllocSize, a purged folder is as small as one whose logs were deleted.
    name: 'no-purge-one-folder',
    rule: 'no-purge',
    drill: {
      members: 1,
      stage(scene) {
        delete scene.member(1).config.dataLogDir;
        return drillNamed('no-purge').stage(scene);
      },
    },
    // In one folder, the rule must see three snapshots being written.
    seconds: 25,
  },
  { name: 'diverged', rule: 'data-differs', drill: 'diverged', seconds: 10, ifMissing: 'giveUp' },
  {
    name: 'small-heap',
    rule: 'small-heap',
    drill: {
      members: 1,
      async stage(scene) {
        scene.member(1).jvmFlags.push('-Xmx96m');
        seedBlobs(scene, 5_000);
        await startWithShop(scene);
        return { subjects: [] };
      },
    },
  },
  {
    name: 'zxid-rollover',
    rule: 'zxid-rollover',
    drill: {
      members: 3,
      async stage(scene) {
        // Only the first leader starts near the end; with equal data, the higher id wins.
        const leader = scene.member(3);
        leader.jvmFlags.push(`-Dzookeeper.testingonly.initialZxid=${2 ** 32 - 100_000}`);
        await scene.start(scene.members.slice(1));
        assert.equal(await scene.leader(), leader);
        leader.jvmFlags.pop();
        await scene.start([scene.member(1)]);
        await openShop(scene);
        return { subjects: [] };
      },
    },
    alsoOn: ['3.4.14'],
  },
];
