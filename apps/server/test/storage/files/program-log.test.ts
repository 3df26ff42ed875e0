import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { FoldedLines } from '../../../src/storage/files/folded-lines.ts';
import { RotatingLog } from '../../../src/storage/files/rotating-log.ts';

describe('a rotating log', () => {
  let folder: string;
  let path: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'rotating-'));
    path = join(folder, 'vivarium.log');
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  it('begins a new file when the current one is full, and keeps only the newest', async () => {
    const log = new RotatingLog(path, { bytesMax: 20, files: 3 });
    for (const line of ['one', 'two', 'three', 'four']) {
      log.write(`${line.padEnd(14)}\n`);
      await log.settled();
    }
    expect(readdirSync(folder).sort()).toEqual(['vivarium.log', 'vivarium.log.1', 'vivarium.log.2']);
    const first = (name: string) => readFileSync(join(folder, name), 'utf8').trim();
    expect(['vivarium.log', 'vivarium.log.1', 'vivarium.log.2'].map(first)).toEqual(['four', 'three', 'two']);
  });

  it('keeps all lines in order, and continues the file of an earlier run', async () => {
    writeFileSync(path, 'before\n');
    const log = new RotatingLog(path);
    for (let line = 0; line < 50; line += 1) log.write(`${line}\n`);
    await log.settled();
    log.write('50\n');
    await log.settled();
    const lines = readFileSync(path, 'utf8').trim().split('\n');
    expect(lines).toEqual(['before', ...Array.from({ length: 51 }, (_, line) => String(line))]);
  });
});

describe('folded log lines', () => {
  let nowMs: number;
  let written: string[];
  let lines: FoldedLines;
  beforeEach(() => {
    nowMs = Date.UTC(2026, 11, 23);
    written = [];
    lines = new FoldedLines(
      (line) => written.push(line),
      () => nowMs,
    );
  });
  afterEach(() => lines.close());
  const say = (message: string) => lines.add(`${new Date(nowMs).toISOString()} INFO ${message}\n`);

  it('write the first and the last of many similar lines, with the number of the others', () => {
    for (let index = 0; index < 900; index += 1) {
      say(`member 2: closing the connection from 127.0.0.1:${50_000 + index}: no quorum`);
      nowMs += 33;
    }
    expect(written).toHaveLength(1);
    lines.close();
    expect(written).toHaveLength(2);
    expect(written[1]).toMatch(
      /^2026-12-23T00:00:29.667Z INFO member 2: closing .*:50899: no quorum \(and 898 similar lines .*\)\n$/,
    );
  });

  it('keep lines apart that differ in more than ports and ids', () => {
    say('member 1: closing the link to 127.0.0.1:3000: reset');
    say('member 2: closing the link to 127.0.0.1:3000: reset');
    say('member 2: closing the link to 127.0.0.1:3000: timed out');
    say('member 2: closing the link to 127.0.0.1:4000: timed out');
    expect(written).toHaveLength(3);
    lines.close();
    expect(written[3]).toContain(':4000: timed out\n');
  });

  it('write a line again after a minute', () => {
    say('member 1: waiting');
    nowMs += 60_000;
    say('member 1: waiting');
    expect(written).toHaveLength(2);
  });
});
