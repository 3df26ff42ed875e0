// @module-tag ci
// @module-tag needs-linux
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { ZooKeeper } from '@vivarium/client';
import { expect, it, onTestFinished } from 'vitest';
import { TestingCluster } from '../../../../packages/testing/src/index.ts';
import { launcher, run } from '../built.ts';
import { examplesOf, OTHER, OWN, obstacleIn, PAGES } from './blocks.ts';
import { isOutputShown } from './output.ts';

/** The commands of these pages build and measure the repository. */
const FOR_DEVELOPERS = /(architecture|contributing|performance)\.md$/;

/** Separates the outputs of a page's blocks. */
const SEPARATOR = '<end of block>';
/** The reader's directory, as the manual's output names it. */
const SHOWN_FOLDER = '/home/user';
const SYSTEM_FOLDERS = '(?=(?:var|etc|srv|mnt|tmp)/)';

const TREE = {
  '/app/config': '{"debug":false}',
  '/config/db/host': 'db1',
  '/config/db/port': '5432',
  '/config/legacy': 'on',
};

/** `doctor` watches only for `$WATCH`, so it may end with findings or with open checks. */
const PRELUDE = `set -eo pipefail
exec 2>&1
cd "$FOLDER"
vivarium() {
  if [ "$1" != doctor ]; then "$NODE" "$LAUNCHER" "$@"; return; fi
  local printed
  printed=$("$NODE" "$LAUNCHER" "$@" --for "$WATCH") || [ $? -lt 3 ] || [[ "$printed" = *'checks are still running'* ]]
  [ -n "$printed" ] && echo "$printed"
}
`;

/** Makes the backup that examples of a restore read, and then a change for them to revert. */
const BACKUP = `vivarium backup --connect zk1:2181 --to /var/backups/zk
vivarium cli -server zk1:2181 set /app/config '{"debug":true}'`;

/** Returns the addresses of the members. */
async function startEnsemble(members: number): Promise<string[]> {
  const cluster = await TestingCluster.start({ members });
  onTestFinished(() => cluster.stop());
  const client = new ZooKeeper(cluster.connectString);
  await client.connect();
  for (const [path, data] of Object.entries(TREE)) await client.create(path, data, { parents: true });
  await client.close();
  return cluster.members.map(({ address }) => address);
}

/** Replaces the test's addresses and folder with those that the manual uses. */
function toManual(printed: string, folder: string, own: string[], other: string[]): string {
  const names = new Map([
    ...own.map((address, index) => [address, `zk${index + 1}:2181`] as const),
    ...other.map((address) => [address, 'other:2181'] as const),
  ]);
  return (
    printed
      // A backup names a loopback address after the machine.
      .replaceAll(`${hostname()}:`, '127.0.0.1:')
      .replace(/127\.0\.0\.1:\d+/g, (address) => names.get(address) ?? address)
      .replace(new RegExp(`${RegExp.escape(folder)}/${SYSTEM_FOLDERS}`, 'g'), '/')
      .replaceAll(folder, SHOWN_FOLDER)
  );
}

const scripts = PAGES.filter((page) => !FOR_DEVELOPERS.test(page))
  .map((page) => ({ page, examples: examplesOf(page, 'sh') }))
  .filter(({ examples }) => examples.length > 0)
  // A translation usually has the commands and the output of its English page.
  .filter(
    ({ examples }, index, all) =>
      all.findIndex((each) => isDeepStrictEqual(each.examples, examples)) === index,
  );

it.each(scripts)('runs the sh blocks of $page, and gets the output that it shows', async ({ examples }) => {
  const blocks = examples.map(({ commands }) => commands);
  const obstacles = blocks.flatMap((block) => obstacleIn(block) ?? []);
  expect(obstacles, 'mark a block that cannot run here as console').toEqual([]);
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'vivarium-manual-')));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const setup = blocks.some((block) => block.includes('restore /var/backups/zk')) ? BACKUP : '';
  const written = [setup, ...blocks].join(`\necho '${SEPARATOR}'\n`);
  const own = await startEnsemble(written.includes('zk3:2181') ? 3 : 1);
  const other = written.match(OTHER) === null ? [] : await startEnsemble(1);
  const script = written
    // An unrelated server may listen at the default port of the AdminServer.
    .replace(/--connect[ =]/g, '--admin-port 0 $&')
    .replace(OWN, (address) => own.slice(0, address.split(',').length).join())
    .replace(OTHER, other.join())
    .replace(new RegExp(`(?<![\\w/.])/${SYSTEM_FOLDERS}`, 'g'), `${folder}/`);
  const showsFindings = examples.some(
    ({ commands, output }) => output !== null && commands.includes('doctor'),
  );
  const env = {
    FOLDER: folder,
    HOME: folder,
    NODE: process.execPath,
    LAUNCHER: launcher,
    WATCH: showsFindings ? '15s' : '1s',
  };
  const { code, stdout } = await run('bash', ['-c', PRELUDE + script], env);
  expect(code, `${script}\n${stdout}`).toBe(0);

  const [, ...outputs] = toManual(stdout, folder, own, other).split(`${SEPARATOR}\n`);
  for (const [index, { commands, output }] of examples.entries()) {
    const printed = outputs[index] ?? '';
    if (output !== null)
      expect.soft(isOutputShown(printed, output), `${commands}printed:\n${printed}`).toBe(true);
  }
});
