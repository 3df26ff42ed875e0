import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { findPoint } from '../src/choose/find-point.ts';
import { MANIFEST, type Manifest, manifestText, parseManifest } from '../src/files/manifest.ts';
import { writeBackup } from './written-backup.ts';

const file = { path: 'version-2/snapshot.64', bytes: 512, sha256: 'ab'.repeat(32) };
const PLAIN: Manifest = {
  id: '20261226T120000Z-3fa9c1',
  ensemble: { name: '订单', servers: ['zk1:2181'], chroot: '' },
  ...{ atMs: 1_798_286_400_000, zxid: '0x64', isExact: true, source: 'tap', trigger: 'manual', file },
  loaded: { atMs: 1_798_286_400_100, znodes: 10, highestZxid: '0x64' },
  unread: { count: 0, paths: [] },
  applications: ['kafka'],
};
const ENCRYPTED: Manifest = {
  ...PLAIN,
  file: { ...file, path: `${file.path}.age` },
  encryption: { recipients: ['age1key'], paths: 'W10=' },
};

describe.each([
  ['a plain backup', PLAIN],
  ['an encrypted backup', ENCRYPTED],
])('the manifest of %s', (_, manifest) => {
  const text = manifestText(manifest);
  const whole = parseManifest(text);

  it('is damaged or says the same after any flip of a bit', () => {
    expect(whole).toMatchObject(manifest);
    const bytes = Buffer.from(text);
    const missed: string[] = [];
    for (const [at, original] of Buffer.from(text).entries()) {
      for (let bit = 0; bit < 8; bit += 1) {
        const byte = original ^ (1 << bit);
        bytes[at] = byte;
        const read = parseManifest(bytes.toString());
        const isBlank = /\s/.test(String.fromCharCode(original));
        if (read !== 'damaged' && !(isBlank && JSON.stringify(read) === JSON.stringify(whole)))
          missed.push(`${at}: ${byte}`);
      }
      bytes[at] = original;
    }
    expect(missed).toEqual([]);
  });

  it('opens without a checksum, as earlier releases wrote it', () => {
    expect(parseManifest(JSON.stringify({ ...JSON.parse(text), checksum: undefined }))).toEqual(whole);
  });

  it('opens after an editor has formatted it', () => {
    const reordered = Object.fromEntries(Object.entries(JSON.parse(text)).reverse());
    expect(parseManifest(`\uFEFF${JSON.stringify(reordered, null, '\t').replaceAll('\n', '\r\n')}`)).toEqual(
      whole,
    );
  });
});

it('refuses to restore past a changed manifest, and advises a way that works', async () => {
  const place = mkdtempSync(join(tmpdir(), 'vivarium-manifest-'));
  onTestFinished(() => rmSync(place, { recursive: true }));
  await writeBackup(place, { '/old': '' }, { atMs: Date.now() - 3_600_000 });
  const id = await writeBackup(place, { '/old': '', '/new': '' });
  const dir = join(place, id);
  writeFileSync(
    join(dir, MANIFEST),
    readFileSync(join(dir, MANIFEST), 'utf8').replace('"atMs": 1', '"atMs": 2'),
  );
  const restore = (source: string) =>
    findPoint({ source, wanted: null, signal: new AbortController().signal });
  await expect(restore(place)).rejects.toThrow(`Backup ${id} was skipped: its manifest is corrupt.`);
  await expect(restore(dir)).rejects.toThrow('specify its snapshot file as SOURCE');
  const { state } = await restore(join(dir, 'version-2', String(readdirSync(join(dir, 'version-2'))[0])));
  expect(state.tree.children(state.tree.find('/'))).toContain('new');
});
