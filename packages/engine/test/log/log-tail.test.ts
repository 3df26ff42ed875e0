import { adler32 } from '@vivarium/jute';
import { describe, expect, it } from 'vitest';
import { runs } from '../../../../e2e/harness/runs.ts';
import { judgeTail, SECTOR_BYTES } from '../../src/log/log-tail.ts';
import { END_OF_RECORD } from '../../src/log/txn-record.ts';

function recordOf(entry: Buffer): Buffer {
  const head = Buffer.alloc(12);
  head.writeUInt32BE(adler32(entry, 0, entry.length), 4);
  head.writeUInt32BE(entry.length, 8);
  return Buffer.concat([head, entry, Buffer.of(END_OF_RECORD)]);
}

const withFlipped = (bytes: Uint8Array, bit: number): Uint8Array =>
  bytes.map((byte, at) => (at === bit >> 3 ? byte ^ (1 << (bit & 7)) : byte));

/** Returns two records whose checksums begin with one byte of zero, or with none. */
function records(checksumZeros: 0 | 1): Uint8Array {
  const entry = Buffer.alloc(40, checksumZeros === 0 ? 1 : 80);
  expect(Math.clz32(adler32(entry, 0, entry.length)) >> 3).toBe(checksumZeros);
  return new Uint8Array(Buffer.concat([recordOf(entry), recordOf(entry)]));
}

const verdictOf = (bytes: Uint8Array, inFirstSector: number): string =>
  judgeTail({ bytes, offset: SECTOR_BYTES - inFirstSector, length: bytes.length }).type;

describe.each([5, 6, 7])('a record that starts %i bytes before the end of a sector', (inFirstSector) => {
  it.each([0, 1] as const)(
    'is corrupt after a flipped bit, if its checksum begins with %i zeros',
    (zeros) => {
      const whole = records(zeros);
      const missed: number[] = [];
      for (let bit = 8 * inFirstSector; bit < (8 * whole.length) / 2; bit++)
        if (verdictOf(withFlipped(whole, bit), inFirstSector) !== 'corrupt') missed.push(bit);
      expect(missed).toEqual([]);
    },
  );

  it('is a lost write if that sector was not written, wherever the write stopped', () => {
    const torn = records(0).fill(0, 0, inFirstSector);
    for (let length = 13; length <= torn.length; length++)
      expect(verdictOf(torn.subarray(0, length), inFirstSector), `${length} bytes`).toBe('lostWrite');
  });
});

describe('records with a value of zeros', () => {
  const plain = recordOf(Buffer.alloc(40, 1));
  const zeros = recordOf(Buffer.alloc(3 * SECTOR_BYTES).fill(1, 0, 40));
  const starts = Array.from({ length: SECTOR_BYTES }, (_, at) => at + 1);
  // Beyond 140, the sectors of all these logs end inside the zeros, so `npm test` tries only a few of those starts.
  const tried = starts.filter((start) => start <= Math.max(140, runs(SECTOR_BYTES)) || start % 64 === 0);

  it.each([
    ['before such a record', [plain, zeros, plain]],
    ['in such a record', [zeros, plain]],
    ['in such a record at the end of the log', [zeros]],
    ['before such a record that was interrupted', [plain, zeros.subarray(0, 50)]],
    ['of a record whose value is a record', [recordOf(plain), zeros, plain]],
  ])('are corrupt after a flipped bit in a length %s', (_, log) => {
    const whole = new Uint8Array(Buffer.concat(log));
    for (let bit = 8 * 8; bit < 8 * 12; bit++) {
      const flipped = withFlipped(whole, bit);
      expect(
        tried.filter((start) => verdictOf(flipped, start) !== 'corrupt'),
        `bit ${bit}`,
      ).toEqual([]);
    }
  });

  it('are a lost write if the sector with the first header was not written', () => {
    for (const start of starts.slice(4)) {
      const torn = new Uint8Array(Buffer.concat([zeros, plain])).fill(0, 0, start);
      expect(verdictOf(torn, start), `${start} bytes`).toBe('lostWrite');
    }
  });
});

it('refuses a header of garbage before a value of zeros, whatever length it claims', () => {
  const log = Buffer.concat([recordOf(Buffer.alloc(40, 1)), recordOf(Buffer.alloc(3 * SECTOR_BYTES))]);
  log.fill(0xa5, 0, 8);
  for (let length = 32; length <= 2 ** 28; length *= 2) {
    log.writeUInt32BE(length, 8);
    expect(verdictOf(log, SECTOR_BYTES), `${length} bytes`).toBe('corrupt');
  }
});

it('accepts an interrupted record whose beginning has the checksum of the whole', () => {
  // Adler-32 repeats after 65,521 equal bytes.
  const record = recordOf(Buffer.alloc(40 + 65_521, END_OF_RECORD).fill(1, 0, 40));
  expect(verdictOf(record.subarray(0, 8 * SECTOR_BYTES), SECTOR_BYTES)).toBe('lostWrite');
});
