import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { appendRecord, NO_NODE, type SubBody, type TxnBody, tailName, writeTxn } from '@vivarium/engine';
import {
  ByteWriter,
  fileHeader,
  LOG_MAGIC,
  makeZxid,
  OpCode,
  type SessionId,
  txnHeader,
} from '@vivarium/jute';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Examination, examine, findingsOf, locateFiles, Repair } from '../src/index.ts';
import { recovered, writeMember } from './folders.ts';

const LIMIT = 1 << 20;
const TAIL = tailName(makeZxid(1, 10), makeZxid(1, 1), 900, 'ab');

let root: string;
const member = (): string => join(root, 'zk-1');

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'vivarium-salvage-'));
  writeMember(member());
});
afterEach(() => rmSync(root, { recursive: true }));

const create = (path: string, ephemeral = false): SubBody => ({
  type: OpCode.create,
  path,
  data: null,
  acl: [{ perms: 31, scheme: 'world', id: 'anyone' }],
  ephemeral,
  parentCVersion: 20,
});

/** Writes a log or a tail whose transactions begin at this epoch and counter. */
function write(name: string, [epoch, counter]: readonly [number, number], bodies: readonly TxnBody[]): void {
  const file = new ByteWriter();
  if (name === TAIL) file.raw(new Uint8Array(100));
  else fileHeader.write(file, { magic: LOG_MAGIC, version: 2, dbId: 0 });
  for (const [at, body] of bodies.entries()) {
    const entry = new ByteWriter();
    const zxid = makeZxid(epoch, counter + at);
    txnHeader.write(entry, { sessionId: 9n as SessionId, cxid: 1, zxid, timeMs: 2_000, type: body.type });
    writeTxn(entry, body);
    appendRecord(file, entry.view());
  }
  writeFileSync(join(member(), 'version-2', name), file.view());
}

async function examined(): Promise<Examination> {
  const { members } = await locateFiles(member());
  return examine(members, {
    limit: LIMIT,
    signal: new AbortController().signal,
    onProgress: () => undefined,
  });
}

describe('a salvage', () => {
  it('applies a multi whole or not at all, and names each znode that it leaves out', async () => {
    const move = (from: string, to: string): TxnBody => ({
      type: OpCode.multi,
      ops: [{ type: OpCode.delete, path: from }, create(to), create(`${to}/child`)],
    });
    write(TAIL, [1, 12], [move('/n1', '/gone/n1'), move('/n2', '/n3/n2'), create('/owned', true)]);
    const copy = (await examined()).copies[0] ?? expect.fail();
    const prepared = await Repair.prepare(copy, [], { limit: LIMIT, onRead: () => undefined }, TAIL);
    const repair = prepared instanceof Repair ? prepared : expect.fail(prepared.en);
    const { lost, unreadable } = await repair.plan();
    expect(lost.map(({ zxid }) => zxid)).toEqual(['0x10000000c']);
    expect(unreadable.at(-1)?.en).toContain('The ephemeral znode /owned is omitted');
    await repair.write(join(root, 'new'));
    const { tree } = await recovered(join(root, 'new'));
    const present = ['/n1', '/n2', '/n3/n2/child', '/owned'].filter((path) => tree.find(path) !== NO_NODE);
    expect(present).toEqual(['/n1', '/n3/n2/child']);
  });
});

describe('transactions that a member has set aside', () => {
  const levels = async (): Promise<string[]> =>
    findingsOf(await examined())
      .filter(({ rule }) => rule === 'set-aside')
      .map(({ level }) => level);

  it('are harmless once a leader has sent them again', async () => {
    write(TAIL, [1, 12], [create('/b')]);
    write('log.10000000b', [1, 11], [create('/a'), create('/b')]);
    expect(await levels()).toEqual(['advice']);
  });

  it('stay a finding if the member has only begun another epoch', async () => {
    write(TAIL, [1, 12], [create('/b')]);
    write('log.200000001', [2, 1], [create('/c')]);
    expect(await levels()).toEqual(['soon']);
  });
});
