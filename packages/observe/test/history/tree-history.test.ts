import {
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DataTree, logName, treeDigest } from '@vivarium/engine';
import { type Acl, ZERO_ZXID, type Zxid } from '@vivarium/jute';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { openFilesBelow } from '../../../../e2e/harness/open-files.ts';
import { nodeChanges, TreeHistory, TreeReplica } from '../../src/index.ts';
import { CLOSED, Entries, OPEN } from '../entries.ts';

let directory: string;
let damaged: string[];
beforeEach(() => {
  damaged = [];
  directory = mkdtempSync(join(tmpdir(), 'history-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

const open = (at = directory, onFault = (reason: unknown): unknown => expect.fail(JSON.stringify(reason))) =>
  TreeHistory.open({
    directory: at,
    hashSeed: 1,
    wallMs: () => 0,
    onFault,
    onDamaged: (file) => damaged.push(file),
  });
const files = () => readdirSync(join(directory, 'version-2'));

/** Opens a history together with the replica whose transactions it stores. */
async function begun(onFault?: (reason: unknown) => unknown) {
  const history = await open(directory, onFault);
  const replica = new TreeReplica(history.recovered);
  const take = ({ zxid, entry }: { zxid: Zxid; entry: Uint8Array }): void => {
    replica.apply(zxid, entry);
    history.append(zxid, entry, replica);
  };
  return { history, replica, take };
}

async function someTxns(entries = new Entries()) {
  const kept = await begun();
  kept.take(entries.create('/a', 'one'));
  kept.take(entries.set('/a', 'two', 1));
  kept.take(entries.create('/b'));
  kept.take(entries.delete('/b'));
  return { ...kept, entries };
}

describe('TreeHistory', () => {
  it('recovers the stored tree and continues from there', async () => {
    const { history, replica, entries } = await someTxns();
    await history.close();
    const again = await begun();
    expect(again.history.recovered.lastZxid).toBe(replica.zxid);
    expect(treeDigest(again.history.recovered.tree)).toBe(treeDigest(replica.tree));
    again.take(entries.create('/c'));
    await again.history.close();
    const last = await open();
    expect(treeDigest(last.recovered.tree)).toBe(treeDigest(again.replica.tree));
    expect(await last.oldestZxid()).toBe(2 ** 32 + 1);
  });

  it('truncates an interrupted write', async () => {
    const { history } = await someTxns();
    await history.close();
    const [log] = files();
    const file = join(directory, 'version-2', log ?? '');
    truncateSync(file, readFileSync(file).length - 5);
    const again = await open();
    expect(again.recovered.lastZxid).toBe(2 ** 32 + 3);
    expect([again.setAside, damaged]).toEqual([null, []]);
  });

  it('moves damaged files aside, reports them and starts with an empty history', async () => {
    const { history } = await someTxns();
    await history.close();
    const [log] = files();
    const file = join(directory, 'version-2', log ?? '');
    const bytes = readFileSync(file);
    bytes[40] = (bytes[40] ?? 0) ^ 0xff;
    writeFileSync(file, bytes);
    const again = await open();
    expect(again.setAside).toMatch(/offset/);
    expect(damaged).toEqual([file]);
    expect(again.recovered.lastZxid).toBe(ZERO_ZXID);
    expect(readdirSync(join(directory, 'unreadable'))).toContain(log);
  });

  it('continues from a complete copy of the tree and remembers when one was taken', async () => {
    const { history } = await someTxns();
    const entries = new Entries(4);
    const other = new TreeReplica({ tree: new DataTree(1), sessions: new Map(), lastZxid: ZERO_ZXID });
    const { zxid, entry } = entries.create('/elsewhere', 'x');
    other.apply(zxid, entry);
    history.noteCopy(77);
    history.replace({ tree: other.tree, sessions: other.sessions, lastZxid: other.zxid }, false);
    const next = entries.set('/elsewhere', 'y', 1);
    other.apply(next.zxid, next.entry);
    history.append(next.zxid, next.entry, other);
    await history.close();
    const again = await open();
    expect(again.recovered.lastZxid).toBe(next.zxid);
    expect(treeDigest(again.recovered.tree)).toBe(treeDigest(other.tree));
    expect(again.lastCopyMs).toBe(77);
  });

  it('names a snapshot that was cut', async () => {
    const { history } = await someTxns();
    history.replace(
      { tree: new DataTree(1), sessions: new Map(), lastZxid: new Entries(4).create('/a').zxid },
      false,
    );
    await history.close();
    const file = join(directory, 'version-2', files().findLast((name) => name.startsWith('snapshot.')) ?? '');
    truncateSync(file, 40);
    await open();
    expect(damaged).toEqual([file]);
  });

  it('begins again on `clear`', async () => {
    const { history } = await someTxns();
    history.clear();
    await history.close();
    expect(files()).toEqual([]);
  });

  it('keeps three earlier histories, among them the longest, when older trees replace them', async () => {
    const { history, replica } = await someTxns();
    for (let times = 0; times < 6; times += 1)
      history.replace({ tree: new DataTree(1), sessions: new Map(), lastZxid: ZERO_ZXID }, true);
    await history.close();
    const earlier = join(directory, 'earlier');
    const kept = await Promise.all(readdirSync(earlier).map((name) => open(join(earlier, name))));
    expect(kept).toHaveLength(3);
    expect(kept.map(({ recovered }) => treeDigest(recovered.tree))).toContainEqual(treeDigest(replica.tree));
    expect((await open()).recovered.lastZxid).toBe(ZERO_ZXID);
  });
});

describe('queries of a history', () => {
  it('return the versions of a node with their data', async () => {
    const { history } = await someTxns();
    const { changes } = await nodeChanges(history, '/a', [], true, 10);
    const text = changes.map(({ change, version, data }) => [
      change,
      version,
      data && new TextDecoder().decode(data),
    ]);
    expect(text).toEqual([
      ['created', 0, 'one'],
      ['data', 1, 'two'],
    ]);
    await history.close();
  });

  it.each<[string, Acl[], Acl[], boolean[]]>([
    ['closed from the start', CLOSED, CLOSED, [true, true, true]],
    ['opened later', CLOSED, OPEN, [true, false, false]],
    ['closed later', OPEN, CLOSED, [false, true, true]],
  ])('hide the data of a node %s', async (_, first, then, hidden) => {
    const { history, take } = await begun();
    const entries = new Entries();
    take(entries.create('/s', 'secret', first));
    take(entries.setAcl('/s', then));
    take(entries.set('/s', 'more', 1));
    const { changes } = await nodeChanges(history, '/s', [], true, 10);
    expect(changes.map(({ isHidden }) => isHidden)).toEqual(hidden);
    expect(changes.filter(({ isHidden }) => isHidden).every(({ data }) => data === null)).toBe(true);
    await history.close();
  });
});

// Node.js ends the process when it collects an open file.
describe('after a fault', { tags: ['needs-linux'] }, () => {
  async function untilFault(prepare: (zxid: Zxid) => void, data: string) {
    const faults: unknown[] = [];
    const { history, replica, take } = await begun((reason) => faults.push(reason));
    const entries = new Entries();
    const first = entries.create('/a', 'one');
    prepare(first.zxid);
    take(first);
    await expect
      .poll(() => faults.length + openFilesBelow(join(directory, 'version-2', 'log')).length)
      .toBe(1);
    const large = entries.set('/a', data, 1);
    for (let count = 0; faults.length === 0 && count < 300; count++)
      history.append(large.zxid, large.entry, replica);
    await history.close();
    return faults;
  }

  it('leaves no file open if the disk was full when a log began', async () => {
    const fill = (zxid: Zxid) => symlinkSync('/dev/full', join(directory, 'version-2', logName(zxid)));
    expect(await untilFault(fill, '')).toMatchObject([{ code: 'historyFailed' }]);
    expect(openFilesBelow('/dev/full')).toEqual([]);
  });

  it('leaves no file open if the disk could not keep up', async () => {
    expect(await untilFault(() => undefined, 'x'.repeat(1_000_000))).toMatchObject([
      { code: 'historyTooSlow' },
    ]);
    expect(openFilesBelow(directory)).toEqual([]);
  });
});
