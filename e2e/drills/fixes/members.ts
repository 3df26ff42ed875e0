import assert from 'node:assert/strict';
import { isFree } from '../../harness/free-port.ts';
import { fourLetterWord, freePort } from '../../harness/index.ts';
import type { Staged } from '../drill.ts';
import { launchThrough, startWithFollower } from '../incidents/faults.ts';
import type { Scene } from '../scene.ts';
import { numbered, openShop, startWithShop } from '../shop.ts';
import type { FixDrill } from './fix-drill.ts';
import { writeOrders } from './writes.ts';

async function stopFirst(scene: Scene, count: number): Promise<Staged> {
  await startWithFollower(scene);
  for (const member of scene.members.slice(0, count)) await member.kill();
  return { subjects: [] };
}

/** Starts the servers that lack a list standalone, each with a tree and clients of its own. */
async function startApart(scene: Scene, alone: number): Promise<Staged> {
  for (const { config } of scene.members.slice(0, alone))
    for (const key of Object.keys(config)) if (/^server\.|Limit$/.test(key)) delete config[key];
  await scene.start();
  scene.clientMembers = scene.members.slice(-1);
  await openShop(scene);
  return { subjects: [] };
}

/** Fixes of the members' processes and settings. */
export const memberFixes: readonly FixDrill[] = [
  { name: 'two-quorums', rule: 'two-leaders', drill: 'two-quorums', ifMissing: 'restore', alsoOn: ['3.6.4'] },
  {
    name: 'three-standalones',
    rule: 'not-one-ensemble',
    drill: {
      members: 3,
      async stage(scene) {
        // The fix derives the ports between the members from their client ports.
        for (const port of scene.members.flatMap(({ ports }) => [ports.client + 707, ports.client + 1_707]))
          assert.ok(await isFree(port), `another program has port ${port}; run the drill again`);
        return startApart(scene, 3);
      },
    },
    ifMissing: 'restore',
    alsoOn: ['3.4.14'],
  },
  {
    name: 'one-standalone',
    rule: 'not-one-ensemble',
    drill: { members: 3, stage: (scene) => startApart(scene, 1) },
    ifMissing: 'restore',
  },
  {
    name: 'grown-from-one',
    rule: 'not-one-ensemble',
    drill: {
      members: 3,
      async stage(scene) {
        const old = scene.member(1);
        for (const { id } of scene.members) delete old.config[`server.${id}`];
        scene.clientMembers = [old];
        await startWithShop(scene);
        await writeOrders(scene, old, 300);
        return { subjects: [] };
      },
    },
    writersAt: [1],
  },
  {
    name: 'stale-server-line',
    rule: 'member-set-up',
    drill: {
      members: 3,
      async stage(scene) {
        scene.member(1).config['server.4'] = `127.0.0.1:${await freePort()}:${await freePort()}:observer`;
        await startWithFollower(scene);
        return { subjects: [] };
      },
    },
  },
  {
    name: 'lower-limits',
    rule: 'config-drift',
    drill: {
      members: 3,
      async stage(scene) {
        const { config, jvmFlags } = scene.member(1);
        Object.assign(config, { tickTime: '1500', maxClientCnxns: '20' });
        jvmFlags.push('-Xmx96m');
        await startWithFollower(scene);
        return { subjects: [] };
      },
    },
    verify: (scene) =>
      assert.ok(!('maxSessionTimeout' in scene.member(1).config), 'a derived value was pinned'),
  },
  {
    name: 'member-stopped',
    rule: 'member-silent',
    drill: { members: 3, stage: (scene) => stopFirst(scene, 1) },
  },
  {
    name: 'majority-stopped',
    rule: 'no-leader',
    drill: { members: 3, stage: (scene) => stopFirst(scene, 2) },
  },
  { name: 'mixed-versions', rule: 'bad-version', drill: 'mixed-versions' },
  {
    name: 'few-files',
    rule: 'open-files',
    drill: {
      members: 1,
      async stage(scene) {
        launchThrough(scene.member(1), 'ulimit -n 200; exec');
        await startWithShop(scene);
        const open = async () => Number(/open_file_descriptor_count\t(\d+)/.exec(await mntrOf(scene))?.[1]);
        for (const client of numbered(175 - (await open()), (at) => scene.client(10 + (at % 20)))) {
          await client.ping();
          scene.every(5_000, () => client.ping());
        }
        return { subjects: [] };
      },
    },
  },
];

const mntrOf = (scene: Scene): Promise<string> => fourLetterWord(scene.member(1).ports.client, 'mntr');
