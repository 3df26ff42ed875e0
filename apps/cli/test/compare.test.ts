// @module-tag ci
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { OPEN_ACL, ZooKeeper } from '@vivarium/client';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { digestIdOf, Perms } from '@vivarium/jute';
import { expect, it, onTestFinished } from 'vitest';
import { launcher, run } from './built.ts';

const WORLD_READ = { scheme: 'world', id: 'anyone', perms: Perms.read };
const OPS = { scheme: 'digest', id: digestIdOf('ops:secret'), perms: Perms.all };

interface Server {
  readonly zk: ZooKeeper;
  readonly connect: string;
  readonly dataDir: string;
}

/** Starts a server that has the znodes /ids and /config. */
async function serve(): Promise<Server> {
  const dataDir = mkdtempSync(join(tmpdir(), 'vivarium-compare-'));
  const config = { dataDir, clientPortAddress: '127.0.0.1', clientPort: '0' };
  const server = await startServer(zooConfigFrom(config), { logger: lineLogger(() => undefined) });
  const connect = `127.0.0.1:${server.clientPort}`;
  const zk = new ZooKeeper(connect);
  onTestFinished(async () => {
    await zk.close();
    await server.stop();
    rmSync(dataDir, { recursive: true });
  });
  await zk.connect();
  for (const path of ['/ids', '/config']) await zk.create(path);
  return { zk, connect, dataDir };
}

async function issueNumbers({ zk }: Server, count: number): Promise<void> {
  for (let issued = 0; issued < count; issued += 1)
    await zk.delete((await zk.create('/ids/n-', '', 'persistentSequential')).path);
}

const compare = (source: Server, ...flags: string[]) => run(launcher, ['compare', source.dataDir, ...flags]);
const connectTo = ({ connect }: Server): string[] => ['--connect', connect, '--admin-port', '0'];

it('fails any comparison for a differing ACL and for a lower sequence counter', async () => {
  const [source, target] = [await serve(), await serve()];
  await issueNumbers(source, 5);
  await source.zk.setACL('/config', [WORLD_READ]);
  const targets = [connectTo(target), ['--with', target.dataDir]];
  for (const flags of [...targets, ...targets.map((each) => [...each, '--exact'])]) {
    expect(await compare(source, ...flags)).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/missing writes to 2 znodes.*\n +acl +\/config\n +counter +\/ids\n/),
    });
  }
});

it('counts an ACL that was set after a backup as changed, unless the comparison is exact', async () => {
  const server = await serve();
  const backups = join(server.dataDir, 'backups');
  await run(launcher, ['backup', ...connectTo(server), '--source', 'walk', '--to', backups]);
  await server.zk.setACL('/config', [...OPEN_ACL, OPS]);
  const args = ['compare', backups, ...connectTo(server)];
  expect(await run(launcher, args)).toMatchObject({
    code: 3,
    stdout: expect.stringMatching(/cannot tell.*\n +changed +\/config\n/),
  });
  expect((await run(launcher, [...args, '--exact'])).code).toBe(1);
});

it('compares only the chroot of a backup that was made through one', async () => {
  const server = await serve();
  const backups = join(server.dataDir, 'backups');
  await server.zk.setACL('/', [...OPEN_ACL, OPS]);
  const flags = ['--connect', `${server.connect}/config`, '--admin-port', '0', '--to', backups];
  await run(launcher, ['backup', ...flags]);
  expect(await run(launcher, ['compare', backups, ...connectTo(server), '--exact'])).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('nothing is missing. Equal: 1.'),
  });
});

it('passes an exact comparison with a higher sequence counter and a reordered ACL', async () => {
  const [source, target] = [await serve(), await serve()];
  await issueNumbers(source, 1);
  await issueNumbers(target, 2);
  await source.zk.setACL('/config', [...OPEN_ACL, OPS]);
  await target.zk.setACL('/config', [OPS, ...OPEN_ACL]);
  expect(await compare(source, ...connectTo(target), '--exact')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('nothing is missing. Equal: 3.'),
  });
});

it('is inconclusive if a digest hash is hidden, and names the znode', async () => {
  const [source, target] = [await serve(), await serve()];
  for (const { zk } of [source, target]) await zk.setACL('/config', [WORLD_READ, OPS]);
  expect(await compare(source, ...connectTo(target), '--exact')).toMatchObject({
    code: 3,
    stdout: expect.stringMatching(
      /: no difference was found, but 1 znode could not be fully compared.*\n +unchecked +\/config\n/,
    ),
  });
});
