import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { lengthLimitOf, MAX_BUFFER_DEFAULT } from '@vivarium/host';
import { isWindows } from '@vivarium/platform';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { examine, locateFiles, Repair } from '../src/index.ts';
import { recovered, spoil, writeMember } from './folders.ts';

let root: string;
const at = (...names: string[]): string => join(root, ...names);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'vivarium-repair-'));
});
afterEach(() => rmSync(root, { recursive: true }));

async function repairOf(name: string): Promise<Repair> {
  const limit = lengthLimitOf(MAX_BUFFER_DEFAULT);
  const { members } = await locateFiles(at(name));
  const { copies } = await examine(members, {
    limit,
    signal: new AbortController().signal,
    onProgress: () => undefined,
  });
  const repair = await Repair.prepare(copies[0] ?? expect.fail('no copy'), [], {
    limit,
    onRead: () => undefined,
  });
  return repair instanceof Repair ? repair : expect.fail(repair.en);
}

describe('a repair', () => {
  it('lists each lost transaction, and writes a copy that only its owner can read', async () => {
    spoil(at('zk-1'), writeMember(at('zk-1'))[6]);
    const repair = await repairOf('zk-1');
    const plan = await repair.plan();
    expect(plan.lost.map(({ paths }) => paths)).toEqual([['/n8'], ['/n9'], ['/n10']]);
    expect(plan.unreadable.at(-1)?.en).toBe('No file contains transaction 0x100000007.');
    await repair.write(at('new'));
    const { tree, lastZxid } = await recovered(at('new'));
    expect([tree.find('/n6') >= 0, tree.find('/n7') >= 0, lastZxid]).toEqual([true, false, 0x100000006]);
    expect(readFileSync(at('new/lost-transactions.txt'), 'utf8').match(/ create /g)).toHaveLength(3);
    const files = ['', ...readdirSync(at('new'), { recursive: true, encoding: 'utf8' })];
    if (!isWindows()) expect(files.filter((file) => statSync(at('new', file)).mode & 0o77)).toEqual([]);
  });

  it('raises the zxid of a standalone server that lost transactions, so that it accepts its clients', async () => {
    spoil(at('zk-1'), writeMember(at('zk-1'), { isStandalone: true })[6]);
    await (await repairOf('zk-1')).write(at('new'));
    expect(readdirSync(at('new/version-2'))).toEqual(['snapshot.200000000']);
  });
});
