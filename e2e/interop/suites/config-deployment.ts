import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { JobList } from '@vivarium/contract';
import {
  type Finished,
  freePort,
  freshDirectory,
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
  run,
  startServer,
} from '../../harness/index.ts';
import { until } from '../../harness/until.ts';
import { startServe, terminate } from '../../harness/vivarium-up.ts';
import { verified } from '../backup-command.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { example, vivarium } from './documented-shell.ts';

const PAGE = 'guide/deploying.md';
const ORIGIN = 'https://zk.example.com';
const SECRET = 'hunter2-hunter2';

interface Scene {
  readonly dir: string;
  readonly address: string;
  readonly origin: string;
  readonly tokens: { readonly ci: string; readonly approver: string };
  /** The second writer. */
  readonly other: ZooKeeper;
}

/** Follows the guide on Apache's server, and reads each result back from it. */
export const configDeploymentSuite: Suite = {
  name: 'config deployment',
  tag: 'ci',
  async run(report) {
    await installApacheVersion(NEWEST_APACHE);
    const server = await startServer({ kind: NEWEST_KIND });
    const other = new ZooKeeper(server.address);
    try {
      const dir = freshDirectory('deployment');
      const listen = `127.0.0.1:${await freePort()}`;
      const config = join(dir, 'vivarium.yaml');
      const prod = { name: 'prod', tag: 'PROD', connect: server.address, watch: { adminPort: 0 } };
      const settings = {
        version: 1,
        server: { listen, dataDir: join(dir, 'team') },
        login: { local: true },
        access: [{ role: 'operator', to: ['token:ci', 'token:approver'], on: ['prod'] }],
        ensembles: [{ ...prod, writes: { approval: 'subtree' }, mask: ['/config/secrets'] }],
      };
      writeFileSync(config, JSON.stringify(settings));
      const addToken = async (name: string): Promise<string> =>
        (await bash(dir, `vivarium token add ${name} --days 1 --config ${config}`)).stdout.trim();
      const tokens = { ci: await addToken('ci'), approver: await addToken('approver') };
      const team = await startServe(config);
      const scene = { dir, address: server.address, origin: `http://${listen}`, tokens, other };
      await followGuide(report, scene).finally(() => terminate(team));
    } finally {
      await other.close();
      await server.kill();
    }
  },
};

async function followGuide(report: SuiteReport, scene: Scene): Promise<void> {
  const { dir, address, other } = scene;
  const write = (name: string, text: string): void => writeFileSync(join(dir, 'config', name), text);
  const first = { '/app.json': '{"pool":10}', '/flags': '', '/flags/old': 'on' };
  const good = {
    '/app.json': '{"pool":25}',
    '/flags': '',
    '/flags/new': 'on',
    '/secrets': SECRET,
    '/owner': 'me',
  };
  await report.check('a subtree is exported into a Git checkout', async () => {
    for (const [path, data] of Object.entries({ '': '', ...first }))
      await other.create(`/config${path}`, data);
    expectExit(await directly(scene, example(PAGE, 'vivarium export')), 0);
    assert.equal(readFileSync(join(dir, 'config/app.json'), 'utf8'), first['/app.json']);
    expectExit(
      await bash(
        dir,
        'git init -q && git add config && git -c user.name=CI -c user.email=ci@example.com commit -qm Export',
      ),
      0,
    );
  });
  await report.check('a deployment waits for approval, and keeps masked and ephemeral znodes', async () => {
    await other.create('/config/secrets', SECRET);
    await other.create('/config/owner', 'me', { mode: 'ephemeral' });
    write('app.json', good['/app.json']);
    write('flags/new', 'on');
    rmSync(join(dir, 'config/flags/old'));
    const review = expectExit(await runJob(scene, 'review'), 0);
    assert.match(review, /\+ \{"pool":25\}[\s\S]*delete +\/config\/flags\/old/);
    const output = expectExit(
      await deploy(scene, async () => assert.equal((await readValues(other))['/flags/old'], 'on')),
      0,
    );
    assert.match(output, /To undo this/);
    assert.doesNotMatch(output, /pool/);
    assert.deepEqual(await readValues(other), good);
    const headers = { authorization: `Bearer ${scene.tokens.ci}` };
    const audit = await fetch(`${scene.origin}/api/c/prod/audit?op=delete`, { headers });
    assert.match(await audit.text(), /token:ci.*Deploy [0-9a-f]{40}/);
    expectExit(await runJob(scene, 'drift'), 0);
  });
  await report.check("--check finds another client's write, and --diff hides a masked value", async () => {
    await other.setData('/config/flags/new', 'off');
    assert.match(expectExit(await runJob(scene, 'drift'), 4), /change +\/config\/flags\/new/);
    await other.setData('/config/flags/new', 'on');
    write('secrets', 'hunter3');
    assert.doesNotMatch(expectExit(await runJob(scene, 'review'), 0), /hunter/);
    rmSync(join(dir, 'config/secrets'));
  });
  await report.check('a bad deployment that meets another writer is rolled back from a backup', async () => {
    await verified('--connect', address, '--source', 'walk', '--to', join(dir, 'backups'));
    write('app.json', '{"pool":0}');
    mkdirSync(join(dir, 'config/psp'));
    write('psp/use-new', 'true');
    rmSync(join(dir, 'config/flags/new'));
    expectExit(await deploy(scene, () => other.setData('/config/flags/new', 'hotfix')), 1);
    const bad = { '/app.json': '{"pool":0}', '/flags/new': 'hotfix', '/psp': '', '/psp/use-new': 'true' };
    assert.deepEqual(await readValues(other), { ...good, ...bad });
    const restore = example(PAGE, 'vivarium restore').replace('/var/backups/zk', 'backups');
    expectExit(await directly(scene, restore, 'config\n'), 0);
    assert.deepEqual(await readValues(other), good);
  });
}

function bash(cwd: string, script: string, env: Record<string, string> = {}, input = ''): Promise<Finished> {
  return run('bash', ['-c', `vivarium() { ${vivarium} "$@"; }\n${script}`], { cwd, env, input });
}

function directly({ dir, address }: Scene, command: string, input?: string): Promise<Finished> {
  assert.match(command, /zk1:2181/);
  return bash(dir, command.replace('zk1:2181', `${address} --admin-port 0`), {}, input);
}

function runJob({ dir, origin, tokens }: Scene, step: string): Promise<Finished> {
  const script = example(PAGE, 'deploy()');
  // Never run the script against an address other than the test's.
  assert.deepEqual(script.match(/https?:\/\/[^/\s]+/g), [ORIGIN]);
  return bash(dir, `set -- ${step}\n${script.replace(ORIGIN, origin)}`, { VIVARIUM_TOKEN: tokens.ci });
}

/** Runs the deployment, and approves it after `whileWaiting`. */
async function deploy(scene: Scene, whileWaiting: () => Promise<unknown>): Promise<Finished> {
  const api = `${scene.origin}/api/c/prod/jobs`;
  const headers = { authorization: `Bearer ${scene.tokens.approver}`, 'content-type': 'application/json' };
  let ended: Finished | undefined;
  const running = runJob(scene, 'deploy').then((result) => {
    ended = result;
    return result;
  });
  const waiting = await until('a job waits for approval', async () => {
    const { jobs } = (await (await fetch(api, { headers })).json()) as JobList;
    return ended ?? jobs.find(({ plan }) => plan !== undefined) ?? false;
  });
  assert.ok('id' in waiting, `the deployment did not wait: ${ended?.stderr}`);
  await whileWaiting();
  const approval = await fetch(`${api}/approve`, {
    method: 'POST',
    headers,
    body: JSON.stringify({ id: waiting.id }),
  });
  assert.equal(approval.status, 200, await approval.text());
  return running;
}

function expectExit({ code, stdout, stderr }: Finished, expected: number): string {
  assert.equal(code, expected, stdout + stderr);
  return stdout + stderr;
}

async function readValues(client: ZooKeeper, path = ''): Promise<Record<string, string>> {
  const values: Record<string, string> = {};
  for (const name of (await client.getChildren(`/config${path}`)).children) {
    const child = `${path}/${name}`;
    values[child] = Buffer.from((await client.getData(`/config${child}`)).data ?? []).toString();
    Object.assign(values, await readValues(client, child));
  }
  return values;
}
