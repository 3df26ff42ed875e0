import assert from 'node:assert/strict';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Scene } from '../scene.ts';
import type { Exercise } from './exercise.ts';
import { replaceData, restartOneByOne, restoreEnsemble } from './reader.ts';
import { foldersOf, shell, untilServing, valuesOf } from './shell.ts';
import type { Writer } from './writer.ts';

const AUTOPURGE = { 'autopurge.purgeInterval': '2' };

async function restart(scene: Scene, writer: Writer): Promise<string> {
  await scene.start();
  writer.start();
  await restartOneByOne(scene, AUTOPURGE);
  return writer.expectServed();
}

/** A follower has a wrong epoch file, and the folders that an earlier repair has set aside. */
async function replace(scene: Scene, writer: Writer): Promise<string> {
  await scene.start();
  await writer.write(20);
  writer.start();
  const member = await scene.follower();
  await member.kill();
  for (const folder of [member.snapshots, member.txnLogs]) cpSync(folder, `${folder}.1`, { recursive: true });
  writeFileSync(join(member.snapshots, 'currentEpoch'), '0');
  await replaceData(scene, member);
  return writer.expectServed();
}

/** An earlier backup replaces a serving tree. */
async function restore(scene: Scene, writer: Writer): Promise<string> {
  await scene.start();
  await writer.write(20);
  await shell(
    scene,
    'vivarium backup --connect MEMBER --source walk --to earlier',
    valuesOf(await scene.leader()),
  );
  const earlier = new Map(writer.tree);
  await writer.write(10);
  const listed = (await restoreEnsemble(scene, 'earlier')).split(/\s+/);
  const undone = [...new Set([...earlier.keys(), ...writer.tree.keys()])].filter(
    (path) => earlier.get(path) !== writer.tree.get(path),
  );
  assert.deepEqual(
    undone.filter((path) => !listed.includes(path)),
    [],
    'step 4 omits writes',
  );
  return `step 4 lists all ${undone.length} znodes that are set back; ${await writer.expectServed(scene.members, earlier)}`;
}

/** Two members come back empty in the first epoch, so both histories use the same zxids. */
async function lostVolumes(scene: Scene, writer: Writer): Promise<string> {
  const [emptied, third] = [scene.members.slice(0, 2), scene.member(3)];
  await scene.start();
  await writer.write(20);
  await scene.kill();
  for (const member of emptied) member.wipe();
  writer.tree.clear();
  await scene.start(emptied);
  await writer.write(40);
  writer.start();
  await assert.rejects(restartOneByOne(scene, {}), { step: 1 });
  await assert.rejects(replaceData(scene, third), { step: 2 });
  await replaceData(scene, third, { hasChosen: true });
  return `the restart stops at step 1, the replacement at step 2; after the choice, ${await writer.expectServed()}`;
}

/** A stale and an emptied member form a quorum, while only the stopped third has the later writes. */
async function staleQuorum(scene: Scene, writer: Writer): Promise<string> {
  const [stale, emptied, third] = [scene.member(1), scene.member(2), scene.member(3)];
  await scene.start();
  await writer.write(20);
  await stale.kill();
  await untilServing(scene, [emptied, third]);
  await writer.write(30);
  await writer.expectServed([third]);
  const right = new Map(writer.tree);
  await scene.kill();
  emptied.wipe();
  await scene.start([stale, emptied]);
  await writer.write(40);
  await assert.rejects(replaceData(scene, third), { step: 2 });
  await restoreEnsemble(scene, foldersOf(third));
  return `the replacement stops at step 2; after a restore from that member, ${await writer.expectServed(scene.members, right)}`;
}

/** The logs of a single server with many snapshots are deleted to make room, which `doctor` cannot see. */
async function deletedLogs(scene: Scene, writer: Writer): Promise<string> {
  const member = scene.member(1);
  delete member.config.dataLogDir;
  scene.configure({ 'autopurge.purgeInterval': '0', snapCount: '40' });
  await scene.start();
  await writer.write(150);
  // Right after a snapshot no log is open, and none would be missed.
  while (
    (await shell(scene, 'ls -l /proc/PID/fd | grep version-2/log', valuesOf(member))).code !== 0 &&
    writer.tree.size < 200
  )
    await writer.write(1);
  await shell(scene, 'rm DATA_DIR/version-2/log.*', valuesOf(member));
  await assert.rejects(restartOneByOne(scene, AUTOPURGE), { step: 2 });
  await restoreEnsemble(scene, `saved/${member.address}`);
  return `the restart stops at step 2; after a restore from its memory, ${await writer.expectServed()}`;
}

/** The three procedures of the manual, and cases in which their conditions must stop the reader. */
export const PROCEDURES: readonly Exercise[] = [
  { name: 'restart', members: 3, follow: restart },
  { name: 'replace', members: 3, follow: replace },
  { name: 'restore', members: 3, follow: restore },
  { name: 'lost-volumes', members: 3, follow: lostVolumes },
  { name: 'stale-quorum', members: 3, follow: staleQuorum },
  { name: 'deleted-logs', members: 1, follow: deletedLogs },
];
