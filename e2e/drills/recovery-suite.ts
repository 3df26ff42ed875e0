import assert from 'node:assert/strict';
import { ZooKeeper } from '@vivarium/client';
import { NEWEST_KIND } from '../harness/index.ts';
import { openToWorld } from '../harness/raw-session.ts';
import { isRelease } from '../interop/form.ts';
import type { Suite } from '../interop/report.ts';
import { drillNamed } from './catalog.ts';
import { replaceData, restoreEnsemble } from './procedures/reader.ts';
import { foldersOf, shell } from './procedures/shell.ts';
import type { Scene } from './scene.ts';
import { withDrill } from './with-drill.ts';

const PATIENCE_MS = 180_000;
const SETUP = { kind: NEWEST_KIND, whitelist: '*' } as const;
/** Each drill, and the cause that the verdict must name. The short form runs the first. */
const DRILLS = Object.entries({
  'torn-log': /cannot start.*log\.100001000 has a truncated header/,
  'epoch-files': /cannot start.*currentEpoch contains 0/,
  'ephemeral-fall': /jute\.maxbuffer/,
}).slice(0, isRelease ? undefined : 1);

/** Leads Apache's members from an outage back to serving, by the procedure that `vivarium open` names. */
export const recoverySuite: Suite = {
  name: 'recovery drills',
  tag: 'release',
  async run(report) {
    await Promise.all(
      DRILLS.map(([name, cause]) =>
        report.check(`the advised procedure ends the outage of ${name}`, () => recover(name, cause)),
      ),
    );
  },
};

interface Verdict {
  readonly headline: string;
  readonly steps: readonly { readonly command?: string; readonly procedure?: string }[];
}

function recover(name: string, cause: RegExp): Promise<void> {
  const drill = drillNamed(name);
  const stage = (scene: Scene) => {
    // The procedures make backups, and their reader has no login.
    scene.acl = openToWorld;
    return drill.stage(scene);
  };
  return withDrill({ ...drill, stage }, SETUP, async ({ scene, strike }) => {
    const running = scene.members.filter(({ isRunning }) => isRunning);
    await scene.client(31, { members: running }).create('/before', 'kept');
    if (strike !== undefined) {
      await strike();
      await scene.until('two members have failed on the transaction', () => countFailed(scene) >= 2);
      // The leader reports its mode until `syncLimit` has passed, and a backup that began then would break off.
      await scene.until('no member serves', async () => (await modesOf(scene)).every((mode) => !mode));
    }
    const verdict = await openFolders(scene);
    assert.match(verdict.headline, cause);
    await follow(scene, verdict);
    await expectServing(scene);
  });
}

const modesOf = ({ members }: Scene): Promise<(string | undefined)[]> =>
  Promise.all(members.map((member) => member.mode()));

function countFailed({ members }: Scene): number {
  return members.filter(({ server }) => server.logs().includes('Unreasonable length')).length;
}

async function openFolders(scene: Scene): Promise<Verdict> {
  const folders = scene.members.map(foldersOf).join(' ');
  // A slow read prints its progress on standard error.
  const { output } = await shell(scene, `vivarium open ${folders} --json 2>open.log`);
  return JSON.parse(output) as Verdict;
}

async function follow(scene: Scene, { steps }: Verdict): Promise<void> {
  if (steps.some(({ procedure }) => procedure === 'replace'))
    return replaceData(
      scene,
      scene.members.find(({ isRunning }) => !isRunning) ?? assert.fail('all members run'),
    );
  assert.ok(
    steps.some(({ procedure }) => procedure === 'restore'),
    'the verdict names no procedure',
  );
  const preview = steps.find(({ command }) => command?.startsWith('vivarium repair'))?.command ?? '';
  for (const client of scene.clients) client.halt();
  const { code, output } = await shell(
    scene,
    preview.replace(/--to \S+/, '--to restored').replace('--dry-run', ''),
  );
  assert.equal(code, 0, output);
  await restoreEnsemble(scene, null);
}

/** Every member has the write from before and a new one, and no session is left whose end would repeat the outage. */
async function expectServing(scene: Scene): Promise<void> {
  await scene.until('one member leads and two follow', async () => {
    const modes = await modesOf(scene);
    return modes.sort().join() === 'follower,follower,leader';
  });
  await scene.client(32).create('/after', 'new');
  for (const { address } of scene.members) {
    const client = new ZooKeeper(address, { sessionTimeoutMs: 40_000, requestDeadlineMs: PATIENCE_MS });
    try {
      await client.connect();
      await client.sync('/');
      const read = async (path: string) => Buffer.from((await client.getData(path)).data ?? []).toString();
      assert.deepEqual([await read('/before'), await read('/after')], ['kept', 'new'], address);
      const { children } = await client.getChildren('/');
      if (children.includes('registry'))
        assert.deepEqual((await client.getChildren('/registry/service-0')).children, []);
    } finally {
      await client.close();
    }
  }
}
