// @module-tag ci
// @module-tag needs-linux
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { expect, it, onTestFinished } from 'vitest';
import { TestingCluster } from '../../../../packages/testing/src/index.ts';
import { launcher, run } from '../built.ts';
import { blocksOf, OTHER, OWN, obstacleIn, PAGES } from './blocks.ts';

/** The commands of these pages build and measure the repository. */
const FOR_DEVELOPERS = /(architecture|contributing|performance)\.md$/;

/** `doctor` watches for a second only, so it may end with findings or with open checks. */
const PRELUDE = `set -eo pipefail
cd "$FOLDER"
vivarium() {
  if [ "$1" != doctor ]; then "$NODE" "$LAUNCHER" "$@"; return; fi
  local printed
  printed=$("$NODE" "$LAUNCHER" "$@" --for 1s) || [ $? -lt 3 ] || [[ "$printed" = *'checks are still running'* ]]
  [ -n "$printed" ] && echo "$printed"
}
`;

async function startEnsemble(): Promise<string> {
  const cluster = await TestingCluster.start({ members: 1 });
  onTestFinished(() => cluster.stop());
  const client = new ZooKeeper(cluster.connectString);
  await client.connect();
  await client.create('/app', '');
  await client.create('/app/config', '{"debug":false}');
  await client.close();
  return cluster.connectString;
}

const scripts = PAGES.filter((page) => !FOR_DEVELOPERS.test(page))
  .map((page) => ({ page, blocks: blocksOf(page, 'sh') }))
  .filter(({ blocks }) => blocks.length > 0)
  // A translation usually has the commands of its English page.
  .filter(({ blocks }, index, all) => all.findIndex((each) => `${each.blocks}` === `${blocks}`) === index);

it.each(scripts)('runs the sh blocks of $page', async ({ blocks }) => {
  const obstacles = blocks.flatMap((block) => obstacleIn(block) ?? []);
  expect(obstacles, 'mark a block that cannot run here as console').toEqual([]);
  const folder = mkdtempSync(join(tmpdir(), 'vivarium-manual-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const written = blocks.join('\n');
  const script = written
    // An unrelated server may listen at the default port of the AdminServer.
    .replace(/--connect[ =]/g, '--admin-port 0 $&')
    .replace(OWN, await startEnsemble())
    .replace(OTHER, written.match(OTHER) === null ? '' : await startEnsemble())
    .replace(/(?<![\w/.])\/(?=(var|etc|srv|mnt|tmp)\/)/g, `${folder}/`);
  const env = { FOLDER: folder, HOME: folder, NODE: process.execPath, LAUNCHER: launcher };
  const { code, stdout, stderr } = await run('bash', ['-c', PRELUDE + script], env);
  expect(code, `${script}\n${stdout}\n${stderr}`).toBe(0);
});
