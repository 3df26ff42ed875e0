// @module-tag ci
// @module-tag fuzz
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findPoint } from '@vivarium/backups';
import { ZooKeeper } from '@vivarium/client';
import { NO_NODE, Prng } from '@vivarium/engine';
import { operatorMessage, type RunningServer, startServer, zooConfigFrom } from '@vivarium/host';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { recovered } from '../../../../packages/backups/test/folders.ts';
import { checkFiles, repairFiles } from '../../src/health/files/check-files.ts';
import { apacheFile, dataOf, type LoggedRecord, recordsOf, writeZnodes } from './written-logs.ts';

const SEED = Number(process.env.VIVARIUM_PROPERTY_SEED ?? 20_261_230);
const SECTOR = 512;

type Files = Readonly<Record<string, Buffer>>;
type Damage = (log: Buffer, records: readonly LoggedRecord[], prng: Prng) => Buffer;

const anyOf = <T>(all: readonly T[], prng: Prng): T => all[prng.below(all.length)] ?? expect.fail();
const endOf = (records: readonly LoggedRecord[]): number => records.at(-1)?.end ?? 0;

function flip(log: Buffer, at: number, prng: Prng): Buffer {
  log.writeUInt8(log.readUInt8(at) ^ (1 << prng.below(8)), at);
  return log;
}

function zeroed(size: number): Damage {
  return (log, records, prng) => {
    const at = size * (1 + prng.below(Math.floor(endOf(records) / size) - 2));
    return log.fill(0, at, at + size);
  };
}

const DAMAGES: Readonly<Record<string, Damage>> = {
  'a zeroed sector': zeroed(SECTOR),
  'a zeroed page': zeroed(8 * SECTOR),
  'two zeroed sectors': (log, records, prng) =>
    zeroed(SECTOR)(zeroed(SECTOR)(log, records, prng), records, prng),
  'a zeroed first sector': (log) => log.fill(0, 0, SECTOR),
  'a zeroed first record': (log) => log.fill(0, 16, SECTOR),
  'only zeros': (log) => log.fill(0),
  'a flipped bit anywhere': (log, records, prng) => flip(log, prng.below(endOf(records)), prng),
  'a flipped bit in a length': (log, records, prng) =>
    flip(log, anyOf(records, prng).at + 8 + prng.below(4), prng),
  'a flipped bit in the path of a value of zeros': (log, records, prng) => {
    const large = records.filter(({ at, end }) => end - at > 2048);
    return flip(log, anyOf(large, prng).at + 49, prng);
  },
  'a zeroed last end mark': (log, records) => log.fill(0, endOf(records) - 1),
  'a torn last record': (log, records, prng) => log.fill(0, anyOf(records, prng).at + 20),
  'a truncated file': (log, records, prng) => log.subarray(0, prng.below(endOf(records))),
  'a torn last record with stale bytes behind it': (log, records, prng) => {
    const { at } = anyOf(records, prng);
    return Buffer.concat([log.subarray(0, at + 40), Buffer.alloc(300, 0xa5), Buffer.alloc(4096)]);
  },
};

let root: string;
let folders = 0;
const written = new Map<string, Files>();

beforeAll(async () => {
  root = mkdtempSync(join(tmpdir(), 'vivarium-damaged-logs-'));
  const folder = folderWith({});
  const server = await serverOn(folder, []);
  await writeZnodes(server.clientPort ?? 0);
  const running = filesIn(folder);
  await server.stop();
  written.set('Apache', { 'log.1': apacheFile('log.1'), 'snapshot.0': apacheFile('snapshot.0') });
  written.set('a killed Vivarium', running).set('a stopped Vivarium', filesIn(folder));
});
afterAll(() => rmSync(root, { recursive: true }));

function folderWith(files: Files): string {
  const folder = join(root, `data-${folders++}`);
  mkdirSync(join(folder, 'version-2'), { recursive: true });
  for (const [name, bytes] of Object.entries(files)) writeFileSync(join(folder, 'version-2', name), bytes);
  return folder;
}

function filesIn(folder: string): Files {
  const names = readdirSync(join(folder, 'version-2')).filter((name) => !/\.lock$|next-log/.test(name));
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, 'version-2', name))]));
}

function serverOn(dataDir: string, lines: string[]): Promise<RunningServer> {
  const log = (line: string): void => void lines.push(line);
  const config = zooConfigFrom({
    dataDir,
    clientPort: '0',
    clientPortAddress: '127.0.0.1',
    preAllocSize: '64',
  });
  return startServer(config, { logger: { info: log, warn: log, error: log } });
}

/** Starts and stops a server. Returns all that it said, and the reason if it refused. */
async function started(folder: string): Promise<{ said: string; refusal: string | null }> {
  const lines: string[] = [];
  try {
    const server = await serverOn(folder, lines);
    lines.push(server.fourLetterWord('srvr'));
    await server.stop();
    return { said: lines.join('\n'), refusal: null };
  } catch (error) {
    return { said: lines.join('\n'), refusal: operatorMessage(error) ?? expect.fail(String(error)) };
  }
}

/** Returns the records whose znode is not in the folder's tree with its value. */
async function lacking(folder: string, records: readonly LoggedRecord[]): Promise<LoggedRecord[]> {
  const { tree, lastZxid } = await recovered(folder);
  return records.filter(({ znode, zxid }) => {
    if (znode === null) return zxid > lastZxid;
    const node = tree.find(`/n${znode}`);
    return node === NO_NODE || !dataOf(znode).equals(tree.data(node) ?? new Uint8Array(0));
  });
}

async function repair(folder: string, options: { to?: string; salvage?: string }): Promise<string> {
  const printed: string[] = [];
  const write = (text: string): void => void printed.push(text);
  await repairFiles({ paths: [folder], to: null, without: [], write, ...options });
  return printed.join('');
}

/** Follows the advice of `repair`, and expects a folder that has all of `readable`. */
async function expectSalvaged(folder: string, readable: readonly LoggedRecord[]): Promise<void> {
  const salvage = /--salvage (\S+)/.exec(await repair(folder, {}))?.[1];
  const to = `${folder}-repaired`;
  await repair(folder, { to, ...(salvage !== undefined && { salvage }) });
  const znodes = readable.filter(({ znode }) => znode !== null);
  expect(await lacking(to, znodes)).toEqual([]);
}

/** Expects that the log and the copy of its tail still hold each byte that was not zero. */
function expectBytesKept(folder: string, damaged: Buffer): void {
  const files = filesIn(folder);
  const kept = Buffer.alloc(damaged.length);
  (files['log.1'] ?? damaged.subarray(0, 16)).copy(kept);
  for (const [name, bytes] of Object.entries(files)) {
    const offset = /^set-aside-.*-log\.1-(\d+)-/.exec(name)?.[1];
    if (offset !== undefined) bytes.copy(kept, Number(offset));
  }
  expect(kept.equals(damaged), 'bytes of the log are gone').toBe(true);
}

async function expectNothingDestroyed(files: Files, damage: Damage, prng: Prng): Promise<void> {
  const log = files['log.1'] ?? expect.fail();
  const damaged = damage(Buffer.from(log), recordsOf(log), prng);
  const readable = recordsOf(log).filter(({ at, end }) =>
    log.subarray(at, end).equals(damaged.subarray(at, end)),
  );
  const before = { ...files, 'log.1': damaged };
  const folder = folderWith(before);
  const { said, refusal } = await started(folder);
  expectBytesKept(folder, damaged);
  expect(said).toContain(`the data directory is ${folder}`);
  if (refusal !== null) {
    expect(Object.keys(filesIn(folder))).toEqual(Object.keys(before).sort());
    expect(refusal).toContain(`Leave the files as they are, and run "vivarium open ${folder}"`);
    return expectSalvaged(folder, readable);
  }
  const { length } = await lacking(folder, readable);
  const { findings } = await checkFiles({ paths: [folder] });
  expect(findings.map(({ rule }) => rule)).toEqual(length === 0 ? [] : ['set-aside']);
  if (length === 0) return;
  expect(said).toMatch(new RegExp(`^set aside ${length} complete transaction`, 'm'));
  expect((await repair(folder, {})).match(/^0x\w+ {2}/gm)).toHaveLength(length);
  await expectSalvaged(folder, readable);
}

describe.each(['Apache', 'a killed Vivarium', 'a stopped Vivarium'])('a start on a log of %s', (writer) => {
  it.each(Object.entries(DAMAGES))('destroys nothing after %s', async (name, damage) => {
    const prng = new Prng(SEED + writer.length * 1_000 + name.length);
    await expectNothingDestroyed(written.get(writer) ?? expect.fail(), damage, prng);
  });
});

it.each([
  ['whole', () => 0],
  ['from a record onward', (log: Buffer) => recordsOf(log)[5]?.at ?? expect.fail()],
])('refuses its own log if that is zeroed %s, and starts after a repair', async (_, offsetIn) => {
  const folder = folderWith({});
  const server = await serverOn(folder, []);
  await writeZnodes(server.clientPort ?? 0);
  await server.stop();
  const file = join(folder, 'version-2', 'log.1');
  const log = readFileSync(file);
  writeFileSync(file, log.fill(0, offsetIn(log)));
  expect((await started(folder)).refusal).toMatch(/had already synced it\. .*"vivarium repair /);
  expect(await repair(folder, { to: `${folder}-repaired` })).toContain('No file contains');
  expect((await started(`${folder}-repaired`)).refusal).toBeNull();
});

describe('complete records behind a zeroed sector', () => {
  function folderOf(writer: string): string {
    const files = written.get(writer) ?? expect.fail();
    return folderWith({ ...files, 'log.1': Buffer.from(files['log.1'] ?? '').fill(0, 4096, 4608) });
  }

  it.each(['a stopped Vivarium', 'a killed Vivarium'])('prevent the start on a log of %s', async (writer) => {
    const { refusal } = await started(folderOf(writer));
    expect(refusal).toMatch(/\d+ complete records follow; .* had already synced it\. .*"vivarium repair /);
  });

  it('can be salvaged after the server has given their zxids to other writes', async () => {
    const folder = folderOf('Apache');
    const server = await serverOn(folder, []);
    const client = new ZooKeeper(`127.0.0.1:${server.clientPort}`);
    await client.create('/later');
    await client.close();
    await server.stop();
    const { steps } = await checkFiles({ paths: [folder] });
    const salvage = /--salvage (\S+) --dry-run$/.exec(steps?.[0]?.command ?? '')?.[1] ?? '';
    expect(existsSync(join(folder, 'version-2', salvage))).toBe(true);
    const printed = await repair(folder, { to: `${folder}-repaired`, salvage });
    expect(printed).toMatch(/^0x\w+ .* \/later$/m);
    const source = `${folder}-repaired,${folder}-repaired`;
    const point = await findPoint({ source, wanted: null, signal: new AbortController().signal });
    expect(point.losses).toEqual([]);
    const behind = recordsOf(apacheFile('log.1')).filter(({ at }) => at >= 4608);
    expect(await lacking(`${folder}-repaired`, behind)).toEqual([]);
  });
});
