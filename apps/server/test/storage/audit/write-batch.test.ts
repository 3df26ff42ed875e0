import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AuditQuery, AuditRecord } from '@vivarium/contract';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { AuditLog, firstBrokenLine, type WriteIntent } from '../../../src/storage/audit/audit-log.ts';
import { checkAudit, searchAudit } from '../../../src/storage/audit/audit-search.ts';

const NOW = Date.parse('2026-12-01T00:00:00Z');
const ORIGIN = { who: 'ana', from: '10.0.0.1', connection: 'test', reason: '"kind":"batch"', job: 'j1' };

let dir: string;
let base: string;
let file: string;

beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'vivarium-audit-'));
  base = join(dir, 'audit.jsonl');
  file = join(dir, 'audit-2026-12.jsonl');
});
afterEach(() => rm(dir, { recursive: true }));

const intentOf = (path: string): WriteIntent => ({
  op: 'setData',
  path,
  expectsVersion: 4,
  oldSha256: 'a'.repeat(64),
  newSha256: 'b'.repeat(64),
});

/** Records batches in one run of the server. Every 50th write fails. Returns what a search must find, oldest first. */
async function record(...sizes: number[]): Promise<Partial<AuditRecord>[]> {
  const log = await AuditLog.open(base, () => NOW);
  const expected: Partial<AuditRecord>[] = [];
  for (const size of sizes) {
    const intents = Array.from({ length: size }, (_, at) => intentOf(`/配置 "${expected.length + at}"`));
    const first = await log.begin(intents, ORIGIN);
    const outcomeOf = (at: number): string => (at % 50 === 49 ? 'BADVERSION' : 'ok');
    await log.end(intents.map((_, at) => [first + at, outcomeOf(at)]));
    for (const [at, intent] of intents.entries())
      expected.push({ ...intent, ...ORIGIN, kind: 'write', seq: first + at, outcome: outcomeOf(at) });
  }
  await log.close();
  return expected;
}

async function allRecords(query: AuditQuery = {}, partBytes?: number): Promise<AuditRecord[]> {
  const records: AuditRecord[] = [];
  let before: string | undefined;
  do {
    const search = before === undefined ? query : { ...query, before };
    const page = await searchAudit(base, search, () => false, partBytes);
    records.push(...page.records);
    before = page.next;
  } while (before !== undefined);
  return records.reverse();
}

const linesOfLog = async (): Promise<string[]> => (await readFile(file, 'utf8')).trimEnd().split('\n');
const replaceLog = (lines: readonly string[]): Promise<void> => writeFile(file, `${lines.join('\n')}\n`);

it('finds each write of a batch once, with its author and outcome, across pages and chunks', async () => {
  const expected = await record(1, 2, 256, 64, 256, 256, 256, 256, 256, 256, 1, 255, 256, 256, 3);
  expect(await allRecords()).toMatchObject(expected);
  for (const write of [expected[0], expected[1_500], expected.at(-1)])
    expect(await allRecords({ who: 'ana', op: 'setData', path: write?.path ?? '' }, 1)).toMatchObject([
      write,
    ]);
  expect(await checkAudit(base)).toMatchObject({ firstBrokenLine: null, torn: 0 });
});

it('continues the numbers after a batch whose outcomes a crash has lost', async () => {
  await record(5);
  await replaceLog((await linesOfLog()).slice(0, -1));
  await rm(join(dir, 'chain-end.json'));
  expect((await record(2)).map(({ seq }) => seq)).toEqual([6, 7]);
  const outcomes = (await allRecords()).map(({ outcome }) => outcome);
  expect(outcomes).toEqual([null, null, null, null, null, 'ok', 'ok']);
});

it('ignores a batch that a crash has cut off at any line, and keeps the chain intact', async () => {
  const kept = await record(2);
  const whole = await linesOfLog();
  await record(3);
  const batch = (await linesOfLog()).slice(whole.length, -1);
  for (const [count, last] of batch.entries()) {
    await writeFile(file, [...whole, ...batch.slice(0, count), last.slice(0, 90)].join('\n'));
    await rm(join(dir, 'chain-end.json'));
    const later = await record(2);
    expect(await checkAudit(base)).toMatchObject({ firstBrokenLine: null, torn: count + 1 });
    expect(await allRecords()).toMatchObject([...kept, ...later]);
  }
});

it('detects each changed, removed, repeated or swapped line of a batch', async () => {
  await record(1, 3, 1);
  const lines = await linesOfLog();
  const edits = [2, 3, 4, 5].flatMap((at) => {
    const line = lines[at] ?? '';
    return [
      lines.with(at, line.replace('"j1"', '"j2"')),
      lines.with(at, line.slice(1)),
      lines.toSpliced(at, 1),
      lines.toSpliced(at + 1, 0, line.replace('配置', 'x')),
      lines.toSpliced(at, 2, lines[at + 1] ?? '', line),
    ];
  });
  for (const edited of [...edits, lines.toSpliced(2, 3)]) {
    await replaceLog(edited);
    expect((await checkAudit(base)).firstBrokenLine).not.toBeNull();
    expect(firstBrokenLine(edited.join('\n'))).not.toBeNull();
  }
});

it('loses only the damaged write of a batch', async () => {
  const expected = await record(4);
  await replaceLog((await linesOfLog()).with(2, '\0\0\0'));
  expect(await allRecords()).toMatchObject(expected.toSpliced(2, 1));
});

it('either breaks the chain or leaves the records unchanged, whatever line is inserted or respelled', async () => {
  const expected = await record(1, 3, 2);
  const lines = await linesOfLog();
  const forged = '"op":"create","path":"/forged","job":"j1"';
  const insertions = [
    ['x'],
    ['x', 'x', 'x'],
    ['x "kind":"batch"'],
    [`{${forged},"kind":"write"}`],
    [`{"seq":2,${forged},"kind":"write"}`],
    [`{"kind":"write",${forged}}`],
    ['x"kind":"outcome","of":1,"outcome":"NOAUTH"'],
    ['x"kind":"outcome","of":2,"outcome":"ok","path":"/forged","count":9'],
    ['x"kind":"outcome","of":2,"outcome":"\\x"'],
    ['x"seq":999,"at":"","opens":true'],
    ['{"kind":"write","seq":999,"at":"","opens":true,"hash":""}'],
    [`{"kind":"write",${forged}}`, '{"kind":"write","kind":"batch","seq":2,"writes":1}'],
  ];
  const edits = lines.flatMap((line, at) => [
    ...insertions.map((inserted) => lines.toSpliced(at + 1, 0, ...inserted)),
    lines.with(at, line.replace('"kind":', '"kind": ')),
    lines.with(at, ` ${line}`),
  ]);
  for (const edited of edits) {
    await replaceLog(edited);
    const { firstBrokenLine: broken, torn } = await checkAudit(base);
    if (broken !== null) continue;
    expect(await allRecords(), edited.join('\n')).toMatchObject(expected);
    expect(torn).toBe(edited.length - lines.length);
    expect(torn).toBeGreaterThan(0);
  }
});

it('notices a change of either last character of any line', async () => {
  await record(1, 3, 1);
  const lines = await linesOfLog();
  const end = JSON.parse(lines.at(-1) ?? '');
  for (const [at, line] of lines.entries())
    for (const changed of [`${line.slice(0, -1)}x`, `${line.slice(0, -2)}x}`]) {
      await replaceLog(lines.with(at, changed));
      expect((await checkAudit(base, end)).firstBrokenLine, changed).not.toBeNull();
    }
});

it('either breaks the chain or leaves the records unchanged, wherever the log is split into two files', async () => {
  const expected = await record(3, 1, 2);
  const lines = await linesOfLog();
  for (const at of lines.keys())
    for (const inserted of [[], ['{"kind":"write","seq":1e15,"hash":""}']]) {
      await writeFile(base, lines.slice(0, at).join('\n'));
      await replaceLog([...inserted, ...lines.slice(at)]);
      if ((await checkAudit(base)).firstBrokenLine !== null) continue;
      expect(await allRecords({ before: '99' }), `line ${at}`).toMatchObject(expected);
    }
});

it('is not slowed down by the count of an outcome', async () => {
  const expected = await record(2);
  await replaceLog((await linesOfLog()).map((line) => line.replace('"count":2', '"count":1000000000000')));
  expect(await allRecords()).toMatchObject(expected);
});
