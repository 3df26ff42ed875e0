// @module-tag ci
// @module-tag needs-linux
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { expect, it, onTestFinished } from 'vitest';
import { freePort } from '../../../../e2e/harness/free-port.ts';
import { startServe, terminate } from '../../../../e2e/harness/vivarium-up.ts';
import { requirePackages } from '../../../../e2e/interop/debian-packages.ts';
import { TestingCluster } from '../../../../packages/testing/src/index.ts';
import { launcher, run } from '../built.ts';
import { blocksOf } from './blocks.ts';

const ORIGIN = 'https://zk.example.com';

it("runs the manual's curl and jq script against a locked PROD ensemble", async () => {
  await requirePackages({ curl: '/usr/bin/curl', jq: '/usr/bin/jq' });
  const cluster = await TestingCluster.start({ members: 1 });
  onTestFinished(() => cluster.stop());
  const client = new ZooKeeper(cluster.connectString);
  onTestFinished(() => client.close());
  await client.connect();
  await client.create('/app', '');
  await client.create('/app/config', '{"debug":false,"name":"café","id":9007199254740993}');
  const read = async (path: string): Promise<string> =>
    String(Buffer.from((await client.getData(path)).data ?? []));

  const folder = mkdtempSync(join(tmpdir(), 'vivarium-script-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const listen = `127.0.0.1:${await freePort()}`;
  const config = join(folder, 'vivarium.yaml');
  const settings = {
    version: 1,
    server: { listen, dataDir: join(folder, 'data') },
    login: { local: true },
    access: [{ role: 'operator', to: ['token:ci'], on: ['prod'] }],
    ensembles: [{ name: 'prod', tag: 'PROD', connect: cluster.connectString, watch: { adminPort: 0 } }],
  };
  writeFileSync(config, JSON.stringify(settings));
  const token = (
    await run(launcher, ['token', 'add', 'ci', '--days', '1', '--config', config])
  ).stdout.trim();
  const server = await startServe(config);
  onTestFinished(() => terminate(server));
  const get = (route: string): Promise<Response> =>
    fetch(`http://${listen}/api/c/prod/${route}`, { headers: { authorization: `Bearer ${token}` } });
  await expect.poll(async () => (await get('tree/node?path=/')).status).toBe(200);

  const [written = ''] = blocksOf('docs/guide/scripts.md', 'console');
  // Never run the script against an address other than the test's.
  expect(written.match(/https?:\/\/[^/]+/g)).toEqual([ORIGIN]);
  const script = written.replace(ORIGIN, `http://${listen}`);
  const runScript = () => run('bash', ['-c', `cd "$FOLDER"\n${script}`], { FOLDER: folder, TOKEN: token });
  const isLocked = { mode: 'locked', unlockedUntilMs: null };
  const changed = '{"debug":true,"name":"café","id":9007199254740993}';

  expect(await runScript()).toMatchObject({ code: 0, stderr: '' });
  expect([await read('/app/config'), await read('/app-copy/config')]).toEqual([changed, changed]);
  const exported = readFileSync(join(folder, 'app.jsonl'), 'utf8').trimEnd().split('\n');
  expect(exported.map((line) => JSON.parse(line))).toMatchObject([
    { root: '/app' },
    { path: '/app' },
    { path: '/app/config', text: changed },
    { end: true },
  ]);
  expect(await (await get('guard')).json()).toMatchObject(isLocked);

  // The copy's target now exists, so the second run must stop with the reason, and still lock the ensemble.
  expect(await runScript()).toMatchObject({ code: 1, stderr: expect.stringContaining('NODEEXISTS') });
  expect(await (await get('guard')).json()).toMatchObject(isLocked);
});
