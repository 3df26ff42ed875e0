import { ok, deepStrictEqual as same } from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { BackupsView } from '@vivarium/contract';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import {
  Conversation,
  freshDirectory,
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
  run,
  startEnsemble,
} from '../../harness/index.ts';
import { until } from '../../harness/until.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { backup } from '../backup-command.ts';
import type { SuiteReport } from '../report.ts';
import { backUp, connect, fill, KAZOO, restore, startLoad, startOn, treeOf, withClient } from './restore.ts';

const APACHE = NEWEST_KIND;
const PATIENCE_MS = 120_000;

/** An empty prefix of a bucket. */
export interface Bucket {
  readonly s3File: string;
  /** Returns the content of each object by its key. */
  objects(): Promise<Map<string, Buffer>>;
}

/** Three members of Apache and the dashboard lose their disks. Only the encrypted bucket and a secret key are left. */
export async function loseTheSite(report: SuiteReport, { s3File, objects }: Bucket): Promise<void> {
  const dir = freshDirectory('age');
  const key = join(dir, 'key.txt');
  await tool('age-keygen', '-o', key);
  const recipient = (await tool('age-keygen', '-y', key)).trim();
  await installApacheVersion(NEWEST_APACHE);
  const ensemble = await startEnsemble({
    members: [APACHE, APACHE, APACHE],
    config: { '4lw.commands.whitelist': 'srvr' },
    label: 'lost-site',
  });
  const stops: (() => Promise<unknown>)[] = [() => ensemble.end()];
  try {
    const client = await connect(ensemble.address);
    const kazoo = new Conversation('/usr/bin/python3', ['-B', KAZOO, ensemble.address]);
    stops.push(
      () => client.close(),
      () => kazoo.kill(),
    );
    await Promise.all([fill(client), kazoo.heard(/connected/, PATIENCE_MS)]);
    const flags = [
      '--tap',
      '--backup-every',
      '5000w',
      '--backup-s3',
      s3File,
      '--backup-encrypt-to',
      recipient,
    ];
    const vivarium = await Vivarium.connectedTo(ensemble.address, ...flags);
    stops.push(() => vivarium.discard());
    const api = await DashboardClient.enter(vivarium);
    const copiedAtMs = async () => (await api.get<BackupsView>('/api/backups')).transactions?.copiedAtMs ?? 0;
    await until('transactions are copied', async () => (await copiedAtMs()) > 0);

    const load = startLoad(client);
    const hasWritten = async () => (await client.getData('/app/last')).stat.version > 200;
    await until('the load has written', hasWritten).finally(load.stop);
    const next = `/app/queue/job-${String(await load.stop()).padStart(10, '0')}`;
    const before = await treeOf(client);
    await delay(1_001 - (Date.now() % 1_000));
    const second = new Date().toISOString().replace(/\.\d+/, '');
    for (const path of Object.keys(before)) if (path.startsWith('/app/config/')) await client.delete(path);
    await backUp(api);
    await client.create('/app/after', 'the last backup');
    const seen = Number(/\d+/.exec(await kazoo.say('go', /seen \d+/, PATIENCE_MS)));
    const last = await treeOf(client);
    const writtenAtMs = Date.now() + 2_000;
    await until('the last write is copied', async () => (await copiedAtMs()) > writtenAtMs);
    vivarium.process.kill('SIGKILL');
    await Promise.all([vivarium.discard(), ...ensemble.members.map(({ server }) => server.kill())]);
    for (const each of ensemble.members) each.wipe();

    const from = ['--s3', s3File, '--identity', key];
    await report.check(
      'the bucket has no plain text, and the age tool reads a snapshot and a log',
      async () => {
        const stored = [...(await objects())];
        same(
          stored.filter(([, bytes]) => bytes.includes('/app')),
          [],
        );
        for (const [part, magic] of [
          ['/snapshot.', 'ZKSN'],
          ['/log.', 'ZKLG'],
        ] as const) {
          writeFileSync(join(dir, 'stored'), stored.find(([name]) => name.includes(part))![1]);
          await tool('age', '-d', '-i', key, '-o', join(dir, magic), join(dir, 'stored'));
          same(readFileSync(join(dir, magic), 'latin1').slice(0, 4), magic);
        }
      },
    );
    await report.check('the deletes mark the last backup, until the smaller tree is accepted', async () => {
      const check = () => backup(...from, '--verify', '--max-age', '1h', '--no-transactions');
      const marked = await check();
      const id = /Since backup (\S+), the tree has shrunk significantly/.exec(marked.stderr)?.[1] ?? '';
      same([marked.code, id === ''], [1, false]);
      same((await backup('--s3', s3File, '--accept', id)).code, 0);
      const { code, stderr } = await check();
      same([code, stderr], [0, '']);
    });
    await report.check(
      'the members serve a moment between two backups, also to a client that kept running',
      async () => {
        const startMs = performance.now();
        const folder = await restore(...from, '--at', second);
        const restoredMs = performance.now();
        await startOn(ensemble, folder);
        const times = [restoredMs, performance.now()].map((ms) => ((ms - startMs) / 1_000).toFixed(1));
        report.note(`restored from S3 after ${times[0]} s, and serving after ${times[1]} s`);
        for (const { server } of ensemble.members) same(await withClient(server.address, treeOf), before);
        ok(seen > 0 && (await kazoo.say('go', /created \S+\n/, PATIENCE_MS)).includes(next));
      },
    );
    await report.check('without --at, they serve the writes after the last backup too', async () => {
      await Promise.all(ensemble.members.map(({ server }) => server.kill()));
      for (const each of ensemble.members) each.wipe();
      await startOn(ensemble, await restore(...from));
      same(await withClient(ensemble.address, treeOf), last);
    });
  } finally {
    for (const stop of stops.reverse()) await stop();
  }
}

async function tool(name: string, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await run(name, args);
  same(code, 0, `${name}, of Debian's package age: ${stderr}`);
  return stdout;
}
