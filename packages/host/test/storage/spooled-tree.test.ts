import { randomBytes } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZERO_ZXID } from '@vivarium/jute';
import { expect, it, onTestFinished } from 'vitest';
import { SpooledTree, snapshotChunks, TreeBuilder } from '../../src/index.ts';

const OPEN = [{ perms: 31, scheme: 'world', id: 'anyone' }];
const STAT = {
  ...{ czxid: ZERO_ZXID, mzxid: ZERO_ZXID, pzxid: ZERO_ZXID },
  ...{ ctime: 1, mtime: 2, version: 3, cversion: 0, aversion: 0, ephemeralOwner: 0n },
};

it('writes the snapshot of an ordinary tree, without holding its large values or storing them readably', () => {
  const dir = mkdtempSync(join(tmpdir(), 'vivarium-spool-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const file = join(dir, 'values');
  const same = Buffer.from('secret '.repeat(10_000));
  const values = [
    null,
    randomBytes(9_000),
    same,
    Buffer.alloc(0),
    randomBytes(4_095),
    same,
    randomBytes(1_000_001),
  ];
  const spooled = new SpooledTree(file, 10_000);
  const [ours, ordinary] = [new TreeBuilder(spooled), new TreeBuilder()].map((builder) => {
    for (const path of ['/', '/zookeeper', '/zookeeper/quota', '/zookeeper/quota/n6'])
      builder.add(path, null, OPEN, STAT);
    for (const name of ['limits', 'stats'])
      builder.add(`/zookeeper/quota/n6/zookeeper_${name}`, Buffer.from('count=1,bytes=1'), OPEN, STAT);
    for (const [at, value] of values.entries()) builder.add(`/n${at}`, value, OPEN, STAT);
    return Buffer.concat([...snapshotChunks(builder.finish(ZERO_ZXID))]);
  });
  expect(ours?.toString('latin1').match(/count=1,bytes=\d+/g)).toContain('count=1,bytes=1000001');
  expect(ours?.equals(ordinary!)).toBe(true);
  expect(spooled.dataLength(spooled.find('/n6'))).toBe(0);
  const stored = readFileSync(file);
  expect(stored.length).toBe(2 * same.length + 1_000_001);
  expect(stored.includes('secret')).toBe(false);
  expect(stored.lastIndexOf(stored.subarray(0, 32))).toBe(0);
  spooled.close();
  expect(existsSync(file)).toBe(false);
});
