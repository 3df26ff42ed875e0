// @module-tag ci
import {
  mkdir,
  mkdtemp,
  open,
  readdir,
  readFile,
  rm,
  stat,
  truncate,
  utimes,
  writeFile,
} from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { folderStorage, loadIdentities, ManagedStore, S3Storage } from '@vivarium/backups';
import { ZooKeeper } from '@vivarium/client';
import { loadS3 } from '@vivarium/config';
import { lineLogger, type RunningServer, startServer, zooConfigFrom } from '@vivarium/host';
import { digestIdOf } from '@vivarium/jute';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { freePorts } from '../../../../e2e/harness/free-port.ts';
import { listBackups } from '../../src/backups/once/backup-list.ts';
import { type BackupOnceOptions, backUpOnce } from '../../src/backups/once/backup-once.ts';
import { fakeS3 } from './fake-s3.ts';

const NOTHING = { allMs: 0, dailyMs: 0, weeklyMs: 0 };
let folder: string;
let to: string;
let member: RunningServer;
let zk: ZooKeeper;

function start(dataDir: string, more: Record<string, string> = {}): Promise<RunningServer> {
  const settings = { dataDir, clientPortAddress: '127.0.0.1', clientPort: '0', ...more };
  return startServer(zooConfigFrom(settings), { logger: lineLogger(() => undefined) });
}

const optionsOf = (backups: BackupOnceOptions['backups'] = { to }, chroot = ''): BackupOnceOptions => ({
  connect: `127.0.0.1:${member.clientPort}${chroot}`,
  adminPort: 0,
  backups,
});
const backUp = (more: BackupOnceOptions['backups'] = {}, chroot = '') =>
  backUpOnce(optionsOf({ to, ...more }, chroot));
const states = async (options = optionsOf()) =>
  (await listBackups(options)).backups.map(({ problem }) => problem?.title.en ?? 'verified');
const snapshotOf = async (id: string) =>
  join(to, id, 'version-2', ...(await readdir(join(to, id, 'version-2'))));

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'vivarium-backups-'));
  member = await start(join(folder, 'member'));
  zk = new ZooKeeper(`127.0.0.1:${member.clientPort}`);
  await zk.connect({ deadlineMs: 60_000 });
  await zk.create('/app', Buffer.from('one'), { acl: [{ scheme: 'ip', id: '127.0.0.1', perms: 31 }] });
  await zk.setData('/app', Buffer.from('two'));
  for (let index = 0; index < 3; index += 1)
    await zk.create('/app/n-', null, { mode: 'persistentSequential' });
  await zk.delete('/app/n-0000000002');
});
beforeEach(async () => {
  to = join(await mkdtemp(join(folder, 'to-')), 'backups');
});
afterAll(async () => {
  await zk.close();
  await member.stop();
  await rm(folder, { recursive: true });
});

describe('a backup by a client’s walk', () => {
  it.each(['', '/app'])(
    'starts a server with the same data, stats, ACLs and counters (chroot "%s")',
    { tags: ['needs-posix'] },
    async (chroot) => {
      const { backup } = await backUp({}, chroot);
      expect(backup).toMatchObject({
        state: 'verified',
        source: 'walk',
        isExact: false,
        znodes: 7,
        server: expect.stringMatching(/^Vivarium \d/),
      });
      const modes = ['', backup!.id, `${backup!.id}/manifest.json`].map((path) => join(to, path));
      const found = await Promise.all([...modes, await snapshotOf(backup!.id)].map((path) => stat(path)));
      expect(found.map(({ mode }) => mode & 0o777)).toEqual([0o700, 0o700, 0o600, 0o600]);
      const copy = await start(join(to, backup!.id));
      const restored = new ZooKeeper(`127.0.0.1:${copy.clientPort}`);
      onTestFinished(() => restored.close().then(() => copy.stop()));
      await restored.connect({ deadlineMs: 60_000 });
      for (const path of ['/app', '/app/n-0000000001']) {
        expect(await restored.getData(path)).toEqual(await zk.getData(path));
        expect(await restored.getACL(path)).toEqual(await zk.getACL(path));
      }
      expect((await restored.create('/app/n-', null, { mode: 'persistentSequential' })).path).toBe(
        '/app/n-0000000003',
      );
    },
  );

  it('names unreadable znodes and hidden digests, and does not replace the last verified backup', async () => {
    await backUp();
    const owner = { scheme: 'digest', id: digestIdOf('a:b'), perms: 31 };
    await zk.create('/closed', null, { acl: [owner] });
    await zk.create('/hashed', null, { acl: [owner, { scheme: 'world', id: 'anyone', perms: 1 }] });
    onTestFinished(() => zk.delete('/closed').then(() => zk.delete('/hashed')));
    const { backup, deleted } = await backUp({ keep: NOTHING });
    expect([backup?.state, deleted]).toEqual(['incomplete', []]);
    expect(backup?.problem?.text.en).toMatch(/of 2 znodes: (?=.*\/closed)(?=.*\/hashed)/);
  });

  it('is not marked after clients with many ephemerals have left', async () => {
    const paths = Array.from({ length: 60 }, (_, index) => `/client-${index}`);
    await Promise.all(paths.map((path) => zk.create(path, null, { mode: 'ephemeral' })));
    await backUp();
    await Promise.all(paths.map((path) => zk.delete(path)));
    const { backup } = await backUp();
    expect([backup?.state, backup?.treeChange]).toEqual(['verified', undefined]);
  });

  it('is marked after most of the tree was deleted, and so is the next one, until it is accepted', async () => {
    const paths = Array.from({ length: 20 }, (_, index) => `/many-${index}`);
    await Promise.all(paths.map((path) => zk.create(path, null)));
    const good = (await backUp()).backup!.id;
    await Promise.all(paths.map((path) => zk.delete(path)));
    await backUp({ keep: NOTHING });
    const { backup } = await backUp({ keep: NOTHING });
    expect(backup?.treeChange).toMatchObject({ kind: 'shrunk', lastGoodId: good });
    const watched = { ...optionsOf(), maxAgeMs: 3_600_000 };
    expect((await listBackups(watched)).faults).toEqual([
      expect.stringContaining(`last good backup is ${good}`),
    ]);
    expect((await listBackups({ ...watched, accept: backup!.id })).faults).toEqual([]);
    expect((await backUp({ keep: NOTHING })).deleted).toContain(good);
  });

  it('fails for a missing chroot, and says why each source failed', async () => {
    expect((await backUp({}, '/none')).error).toMatch(/not used with a chroot.* failed at \/none: NONODE/);
    expect(await readdir(to)).toEqual([]);
  });
});

describe('a backup from the tap', () => {
  it('says why an ensemble of one voter has no tap', async () => {
    const dataDir = await mkdtemp(join(folder, 'voter-'));
    await writeFile(join(dataDir, 'myid'), '1');
    const port = await freePorts(2);
    const quorum = { standaloneEnabled: 'false', initLimit: '10', syncLimit: '5' };
    const voter = await start(dataDir, { ...quorum, 'server.1': `127.0.0.1:${port}:${port + 1}` });
    onTestFinished(() => voter.stop());
    const { error } = await backUpOnce({
      ...optionsOf({ to, source: 'tap' }),
      connect: `127.0.0.1:${voter.clientPort}`,
    });
    expect(error).toContain('cannot follow a single-member ensemble');
  });

  it('says why a standalone server has no tap', async () => {
    expect((await backUp({ source: 'tap' })).error).toContain('cannot follow a single-member ensemble');
  });
});

describe('an encrypted backup', () => {
  const newKey = async () => {
    const identity = await generateIdentity();
    const file = join(await mkdtemp(join(folder, 'key-')), 'key.txt');
    await writeFile(file, `# created: today\n${identity}\n`);
    return { identity, file, recipient: await identityToRecipient(identity) };
  };

  it('reveals no path or value, and opens with each of its secret keys only', async () => {
    await zk.create('/hidden-name', 'hidden-value');
    await zk.create('/hidden-closed', null, {
      acl: [{ scheme: 'digest', id: digestIdOf('a:b'), perms: 31 }],
    });
    onTestFinished(() => zk.delete('/hidden-name').then(() => zk.delete('/hidden-closed')));
    const [one, two, other] = [await newKey(), await newKey(), await newKey()];
    const { id, problem } = (await backUp({ encryptTo: [one.recipient, two.recipient] })).backup!;
    expect(problem?.text.en).toContain('/hidden-closed');
    const manifest = await readFile(join(to, id, 'manifest.json'), 'utf8');
    expect(JSON.parse(manifest).version).toBe(2);
    expect(manifest + (await readFile(await snapshotOf(id), 'latin1'))).not.toMatch(/hidden-|lineage|ZKSN/);
    const fetch = (...identities: string[]) =>
      new ManagedStore(folderStorage(to), null, { identities }).fetch(id);
    for (const keys of [[], [other.identity]])
      await expect(fetch(...keys)).rejects.toThrow('BACKUP_ENCRYPTED');
    for (const { identity } of [one, two]) {
      const opened = await fetch(other.identity, identity);
      expect(await readFile(opened.snapshot, 'latin1')).toMatch(/^ZKSN.*hidden-value/s);
      expect([opened.dir.startsWith(to), opened.manifest.unread.paths]).toEqual([false, ['/hidden-closed']]);
      await opened.release();
      await expect(stat(opened.dir)).rejects.toThrow('ENOENT');
    }
  });

  it('is checked by its checksum without a key, and loaded again with one', async () => {
    const [own, other] = [await newKey(), await newKey()];
    await backUp();
    const made = (await backUp({ encryptTo: [own.recipient] })).backup!;
    expect([made.state, made.isEncrypted, made.treeChange]).toEqual(['verified', true, undefined]);
    const verify = (...identityFiles: string[]) =>
      listBackups({ ...optionsOf(), verify: true, identityFiles });
    const summed = (await verify()).backups[0]!;
    expect([summed.verifiedAtMs, summed.checkedAtMs! > made.checkedAtMs!]).toEqual([made.verifiedAtMs, true]);
    expect((await verify(other.file)).faults).toEqual([
      `${made.id} was not loaded: it is encrypted and requires --identity FILE with the secret key for ${own.recipient}.`,
    ]);
    const { backups, faults } = await verify(own.file);
    expect([faults, backups[0]!.verifiedAtMs! > made.verifiedAtMs!]).toEqual([[], true]);
  });

  it('takes keys as people save them, and explains a wrong one without quoting a secret', async () => {
    const { identity, file, recipient } = await newKey();
    const load = (content: string | Buffer) => writeFile(file, content).then(() => loadIdentities([file]));
    expect(
      await load(Buffer.from(`\uFEFF# public key: ${recipient}\r\n ${identity} \r\n`, 'utf16le')),
    ).toEqual([identity]);
    await expect(load(recipient)).rejects.toThrow('contains only a public key');
    await expect(load(identity.slice(0, -1))).rejects.toThrow(
      /key\.txt contains a secret key with an invalid checksum\. [^1]*$/,
    );
    await expect(load('age-encryption.org/v1\n-> scrypt')).rejects.toThrow('passphrase');
    await expect(backUp({ encryptTo: [recipient.slice(0, -1)] })).rejects.toThrow(
      'not a valid age public key',
    );
  });
});

describe('backups in a folder', () => {
  it('survive a full disk, which leaves no remains', async () => {
    const { backup } = await backUp();
    const handle = await open(await snapshotOf(backup!.id));
    await handle.close();
    for (const step of ['appendFile', 'sync', 'writeFile']) {
      const full = vi.spyOn(Object.getPrototypeOf(handle), step);
      full.mockRejectedValue(Object.assign(new Error('no space'), { code: 'ENOSPC' }));
      const outcome = await backUp({ keep: NOTHING }).finally(() => full.mockRestore());
      expect([outcome.backup, outcome.error]).toEqual([null, expect.stringContaining(`${to} is full`)]);
      expect(await readdir(to)).toEqual([backup!.id]);
    }
  });

  it('are deleted only if they are this ensemble’s, readable and not pinned', async () => {
    const ids: string[] = [];
    for (let index = 0; index < 3; index += 1) ids.push((await backUp()).backup!.id);
    const [pinned, newer, plain] = ids as [string, string, string];
    const others = [(await backUp({}, '/app')).backup!.id, 'notes.txt'];
    await writeFile(join(to, 'notes.txt'), '');
    await new ManagedStore(folderStorage(to), null).pin(pinned, true);
    await writeFile(join(to, newer, 'manifest.json'), '{ "version": 3 }');
    const { backup, deleted } = await backUp({ keep: NOTHING });
    expect(deleted).toEqual([plain]);
    expect((await readdir(to)).sort()).toEqual([pinned, newer, backup!.id, ...others].sort());
  });

  it('are made side by side, and only abandoned work is cleaned up', async () => {
    const [working, abandoned] = ['1', '2'].map(
      (pid) => `.vivarium-unfinished-000000000000-${pid}-1-00000000`,
    );
    for (const name of [working!, abandoned!]) await mkdir(join(to, name), { recursive: true });
    await utimes(join(to, abandoned!), 0, 0);
    const outcomes = await Promise.all([1, 2, 3].map(() => backUp({ keep: NOTHING })));
    expect(outcomes.map(({ backup, error }) => [backup?.state, error])).toEqual(
      Array(3).fill(['verified', null]),
    );
    expect(await states()).toContain('verified');
    expect((await readdir(to)).filter((name) => name.startsWith('.'))).toEqual([working]);
  });

  it('are not listed for other addresses, and do not satisfy a monitor', async () => {
    await backUp();
    const lines: string[] = [];
    const moved = { ...optionsOf(), connect: '127.0.0.1:1', print: (line: string) => lines.push(line) };
    const { backups, faults } = await listBackups({ ...moved, maxAgeMs: 3_600_000 });
    expect([backups.length, faults]).toEqual([0, [`${to} has no verified backup.`]]);
    expect(lines.join()).toContain('Run without --connect');
  });

  it('stop counting when their file is cut off or changed', async () => {
    const [cut, changed] = [(await backUp()).backup!.id, (await backUp()).backup!.id];
    await truncate(await snapshotOf(cut), 20);
    await writeFile(await snapshotOf(changed), (await readFile(await snapshotOf(changed))).fill(7, 30, 31));
    const store = new ManagedStore(folderStorage(to), null);
    for (const id of [cut, changed]) await expect(store.fetch(id)).rejects.toThrow('BACKUP_DAMAGED');
    expect(await states()).toEqual(['Checksum mismatch', 'File is truncated']);
  });
});

describe('backups in a bucket', () => {
  it('are verified from what the server returns, over paged lists and passing errors', async () => {
    const s3 = await fakeS3(folder);
    const passing = [[503, 'SlowDown'] as const, [400, 'RequestTimeout'] as const];
    s3.refuse = (_, key) => (key.includes('snapshot') ? passing.pop() : undefined);
    s3.pageSize = 1;
    const options = optionsOf({ s3File: s3.s3File, keep: NOTHING });
    const first = (await backUpOnce(options)).backup!;
    expect(await backUpOnce(options)).toMatchObject({
      store: 's3://zk/a/b',
      deleted: [first.id],
      error: null,
    });
    s3.isCorrupting = true;
    expect((await backUpOnce(options)).deleted).toEqual([]);
    expect(await states(options)).toEqual(['Checksum mismatch', 'verified']);
    expect(s3.objects.size).toBe(4);
  });

  it('are listed, verified, fetched and pruned although others are archived, unreadable or locked', async () => {
    const s3 = await fakeS3(folder);
    const options = optionsOf({ s3File: s3.s3File });
    const ids: string[] = [];
    for (let index = 0; index < 5; index += 1) ids.push((await backUpOnce(options)).backup!.id);
    const [whole, cold, denied, locked, plain] = ids as [string, string, string, string, string];
    const coldKey = [...s3.objects.keys()].find((key) => key.includes(`${cold}/version-2`))!;
    for (const key of s3.objects.keys())
      if (key.includes(whole) || key === coldKey) s3.archived.set(key, false);
    s3.refuse = (method, key) =>
      key.includes(method === 'DELETE' ? locked : `${denied}/manifest`) ? [403, 'AccessDenied'] : undefined;
    const lines: string[] = [];
    const { faults } = await listBackups({ ...options, verify: true, print: (line) => lines.push(line) });
    expect(lines).toEqual([`${whole} was skipped: its manifest is in an S3 archive storage class`]);
    expect(faults).toEqual([`${denied} was skipped: its manifest cannot be read.`]);
    expect(await states(options)).toEqual(['verified', 'verified', 'Archived']);
    const store = new ManagedStore(new S3Storage(await loadS3(s3.s3File), folder), null);
    for (const id of [whole, cold]) await expect(store.fetch(id)).rejects.toThrow('BACKUP_ARCHIVED');
    s3.archived.set(coldKey, true);
    for (const id of [plain, cold]) await (await store.fetch(id)).release();
    expect(await states(options)).toEqual(['verified', 'verified', 'verified']);
    const { deleted, error } = await backUpOnce(optionsOf({ s3File: s3.s3File, keep: NOTHING }));
    expect([deleted, error]).toEqual([[plain, cold], expect.stringContaining(`could not delete ${locked}`)]);
  });
});
