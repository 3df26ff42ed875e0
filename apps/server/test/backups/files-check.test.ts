import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { locateFiles } from '@vivarium/backups';
import { ROUTES } from '@vivarium/contract';
import { DataTree, SnapshotWriter } from '@vivarium/engine';
import type { Zxid } from '@vivarium/jute';
import { Value } from 'typebox/value';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { LOG, recovered, spoil, writeMember } from '../../../../packages/backups/test/folders.ts';
import { readCopy } from '../../src/backups/compare/read-copy.ts';
import { repairFiles } from '../../src/health/files/check-files.ts';
import { FilesCheck } from '../../src/health/files/files-check.ts';
import { filesReport } from '../../src/health/report/files-report.ts';
import { exitCodeOf, printReport } from '../../src/health/report/print-report.ts';

const THREE = ['zk-1', 'zk-2', 'zk-3'];
/** With a jute.maxbuffer of 1,024 bytes, the end of this session is oversized. */
const HOARD = { creates: 30, prefix: `/${'x'.repeat(100)}` };

let root: string;
const at = (...names: string[]): string => join(root, ...names);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'vivarium-verdict-'));
});
afterEach(() => rmSync(root, { recursive: true }));

async function open(names: readonly string[], maxBuffer?: number) {
  const paths = names.map((name) => at(name));
  const check = new FilesCheck({
    paths,
    members: (await locateFiles(paths)).members,
    ...(maxBuffer && { maxBuffer }),
  });
  const report = filesReport(await check.result(), 'en');
  const { response } = ROUTES.files['GET /api/files'];
  expect(Value.Check(response, check.view) ? [] : [...Value.Errors(response, check.view)]).toEqual([]);
  return { check, report, advice: check.view.verdict?.advice ?? expect.fail('no verdict') };
}

describe('the verdict on data folders', () => {
  it('names the newest of intact copies, and says that they agree', async () => {
    for (const [index, name] of THREE.entries()) writeMember(at(name), { creates: [8, 10, 9][index] ?? 0 });
    const { report, check } = await open(THREE);
    expect(report).toMatchObject({
      headline: 'All 3 copies can start. zk-2 is the newest.',
      agree: true,
      findings: [],
    });
    expect([exitCodeOf(report), report.copies.map(({ behind }) => behind)]).toEqual([0, [2, 0, 1]]);
    expect(check.view.progress.readBytes).toBe(check.view.progress.totalBytes);
  });

  it('names file and byte of a wrong checksum, and advises a sync while a quorum is intact', async () => {
    const [offsets = []] = THREE.map((name) => writeMember(at(name)));
    spoil(at('zk-2'), offsets[4]);
    const { report, advice, check } = await open(THREE);
    expect(report.findings).toMatchObject([
      { rule: 'log-checksum', level: 'now', subject: 'zk-2', file: at('zk-2', LOG), byte: offsets[4] },
    ]);
    expect([exitCodeOf(report), advice.title.en, advice.repair?.isAdvised]).toEqual([
      2,
      'zk-2 needs a copy of the other members’ data.',
      false,
    ]);
    expect(printReport(filesReport(await check.result(), 'zh'), 'markdown', 'zh')).toMatch(
      /zk-2 无法启动[\s\S]*替换一个成员的数据/,
    );
  });

  it('starts the one intact copy first if it is no quorum, and repairs a damaged copy that is newer', async () => {
    const [offsets = []] = THREE.map((name) => writeMember(at(name)));
    for (const name of ['zk-1', 'zk-2']) spoil(at(name), offsets[7]);
    expect((await open(THREE)).advice.title.en).toBe('All members need the tree from zk-3.');
    writeMember(at('zk-3'), { creates: 3 });
    const { advice } = await open(THREE);
    expect([advice.repair?.copy, advice.repair?.isAdvised, advice.loss.en]).toEqual([
      'zk-1',
      true,
      'transactions after 0x100000007 are lost',
    ]);
  });

  it('never advises to clear the only copy that has the data', async () => {
    for (const name of THREE) writeMember(at(name), { creates: name === 'zk-2' ? 10 : 0 });
    writeFileSync(at('zk-2/version-2/currentEpoch'), '0');
    expect((await open(THREE)).advice.repair).toMatchObject({ copy: 'zk-2', isAdvised: true });
  });

  it('advises a repair, not a sync, if two of three members are damaged and the third was not opened', async () => {
    for (const name of ['zk-1', 'zk-2']) spoil(at(name), writeMember(at(name))[name === 'zk-1' ? 3 : 7]);
    const { advice } = await open(['zk-1', 'zk-2']);
    expect(advice.repair).toMatchObject({ copy: 'zk-2', isAdvised: true });
    expect(advice.steps.map(({ text }) => text.en)).toEqual([
      expect.stringContaining('Open the data directories of all members'),
    ]);
    expect((await open(['zk-1'])).advice.title.en).toBe('zk-1 needs a copy of the other members’ data.');
  });

  it('says that ZooKeeper 3.4 starts on a gap which stops 3.9', async () => {
    const offsets = writeMember(at('zk-1'));
    const log = readFileSync(at('zk-1', LOG));
    writeFileSync(at('zk-1', LOG), Buffer.concat([log.subarray(0, offsets[3]), log.subarray(offsets[6])]));
    const { report } = await open(['zk-1']);
    expect(report.headline).toContain('zk-1 cannot start on ZooKeeper 3.9:');
    expect(report.findings[0]?.consequence).toContain('3.4 will start and silently lose the missing');
  });

  it('tells a torn last record from records that a start silently skips', async () => {
    const offsets = writeMember(at('zk-1'));
    const log = readFileSync(at('zk-1', LOG));
    truncateSync(at('zk-1', LOG), log.length - 5);
    expect((await open(['zk-1'])).report).toMatchObject({
      state: 'soon',
      copies: [{ starts: true, state: 'intact' }],
    });
    writeFileSync(at('zk-1', LOG), log.fill(0, offsets[3], offsets[4]));
    const { report } = await open(['zk-1']);
    expect(report).toMatchObject({ state: 'now', copies: [{ starts: true, state: 'lossy' }] });
    expect(report.findings[0]?.evidence).toContain('7 transactions after 0x100000003');
  });

  it.each([
    [5, 'No repair is needed.', 'no transactions are lost', 0, []],
    [
      8,
      'Decide which tree is correct.',
      'compare the copies to see what would be lost',
      1,
      ['history-forked zk-3'],
    ],
  ])(
    'judges a copy with %i transactions of an epoch that the others left after 5',
    async (creates, title, loss, exitCode, findings) => {
      for (const name of THREE) writeMember(at(name), name === 'zk-3' ? { creates } : { electedAfter: 5 });
      const { report, advice } = await open(THREE);
      expect(advice).toMatchObject({ title: { en: title }, loss: { en: loss } });
      expect(exitCodeOf(report)).toBe(exitCode);
      expect(report.findings.map(({ rule, subject }) => `${rule} ${subject}`)).toEqual(findings);
    },
  );

  it.each([9, 2 ** 32])(
    'takes no gap for another history if a snapshot %i after the epoch began fills it',
    async (offset) => {
      for (const name of THREE) writeMember(at(name), name === 'zk-3' ? { creates: 8 } : { electedAfter: 5 });
      const zxid = 2 ** 32 + offset;
      const { bytes } = new SnapshotWriter(new DataTree(), [], zxid as Zxid).next(1 << 20);
      for (const name of ['zk-1', 'zk-2'])
        writeFileSync(at(name, `version-2/snapshot.${zxid.toString(16)}`), bytes);
      const { report } = await open(THREE);
      expect(report.findings.map(({ rule }) => rule)).not.toContain('history-forked');
    },
  );

  it('finds the copy whose tree differs at the same zxid, and does not guess between two', async () => {
    for (const name of THREE) writeMember(at(name), name === 'zk-3' ? { prefix: '/other' } : {});
    const { report, advice } = await open(THREE);
    expect([report.agree, advice.title.en]).toEqual([false, 'Decide which tree is correct.']);
    expect(advice.steps[0]?.text.en).toMatch(/^Do not start zk-3/);
    expect((await open(['zk-1', 'zk-3'])).advice.title.en).toBe('Decide which tree is correct.');
  });

  it('judges the size of records by jute.maxbuffer', async () => {
    writeMember(at('zk-1'), { ...HOARD, session: 'ended' });
    expect((await open(['zk-1'])).report.findings).toEqual([]);
    const { report, advice } = await open(['zk-1'], 1_024);
    expect([report.findings[0]?.rule, advice.repair?.without]).toEqual([
      'oversized-transaction',
      ['0x10000001f'],
    ]);
  });
});

it.each(['version-2.20260101-120000', 'version-2.bak', 'old/version-2'])(
  'reads a member for a comparison without its copy %s',
  async (aside) => {
    writeMember(at('earlier'), { creates: 3 });
    writeMember(at('zk-1'));
    const pathsOf = async (source: string) => [
      ...(await readCopy(source, new AbortController().signal)).znodes.keys(),
    ];
    const expected = await pathsOf(at('zk-1'));
    cpSync(at('earlier/version-2'), at('zk-1', aside), { recursive: true });
    expect(await pathsOf(at('zk-1'))).toEqual(expected);
    expect(await pathsOf(`${at('zk-1')},${at('zk-1')}`)).toEqual(expected);
    expect(await pathsOf(at('zk-1', aside))).toHaveLength(expected.length - 7);
  },
);

describe('a repair', () => {
  it.each([
    ['ended', ['0x10000001f']],
    ['ended', []],
    ['open', []],
  ] as const)(
    'removes the ephemerals of an oversized session that is %s, leaving out %j',
    async (session, without) => {
      writeMember(at('zk-1'), { ...HOARD, session });
      const { check, report } = await open(['zk-1'], 1_024);
      expect(report.state).toBe('now');
      expect((await check.plan('zk-1', without)).lostCount).toBe(without.length);
      expect((await check.repair({ copy: 'zk-1', without: [...without], to: at('new') })).refusal).toBeNull();
      expect((await recovered(at('new'))).tree.ephemeralsCount).toBe(0);
      expect((await open(['new'], 1_024)).report.findings).toEqual([]);
    },
  );

  it('rebuilds a tree from logs that begin with the first transaction', async () => {
    writeMember(at('zk-1'));
    rmSync(at('zk-1/version-2/snapshot.0'));
    const { check, report } = await open(['zk-1']);
    expect(report.findings).toMatchObject([{ rule: 'no-snapshot' }]);
    expect((await check.plan('zk-1', [])).summary.en).toBe(
      'The copy contains the tree at 0x10000000a. No transactions are lost.',
    );
  });

  it('refuses an existing folder, the opened one, an ordinary transaction, and an open choice of member', async () => {
    for (const name of THREE) writeMember(at('all', name));
    mkdirSync(at('empty'));
    symlinkSync(at('all/zk-1'), at('link'), 'junction');
    const repair = (path: string, to: string, without: string[] = []) =>
      repairFiles({ paths: [at(path)], to: at(to), without, write: () => undefined });
    await expect(repair('all/zk-1', 'empty')).rejects.toThrow('never overwrites');
    await expect(repair('all/zk-1', 'link/new')).rejects.toThrow('inside the source files');
    await expect(repair('all/zk-1', 'new', ['0x100000002'])).rejects.toThrow('not an oversized transaction');
    await expect(repair('all', 'new')).rejects.toThrow('Choose one with --member');
    expect([existsSync(at('new')), existsSync(at('link/new'))]).toEqual([false, false]);
  });
});
