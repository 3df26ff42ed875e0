import { describe, expect, it } from 'vitest';
import { runs } from '../../../../e2e/harness/runs.ts';
import { SnappyUnpacker } from '../../src/log/snappy.ts';
import { SnapshotError } from '../../src/log/snapshot-error.ts';
import { Random } from '../fuzz/random.ts';

const HEADER = [0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0, 0, 0, 0, 1, 0, 0, 0, 1];

function varint(value: number): number[] {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...varint(value >>> 7)];
}

function littleEndian(value: number, bytes: number): number[] {
  return Array.from({ length: bytes }, (_, i) => (value >>> (8 * i)) & 0xff);
}

function literal(data: readonly number[], lengthBytes: number): number[] {
  const length = data.length - 1;
  const tag = lengthBytes === 0 ? length : 59 + lengthBytes;
  return [tag << 2, ...littleEndian(length, lengthBytes), ...data];
}

function copy(distance: number, length: number, kind: 1 | 2 | 3): number[] {
  if (kind === 1) return [((distance >> 8) << 5) | ((length - 4) << 2) | 1, distance & 0xff];
  return [((length - 1) << 2) | kind, ...littleEndian(distance, kind === 2 ? 2 : 4)];
}

interface Sample {
  readonly packed: Uint8Array;
  readonly plain: Uint8Array;
}

/** Creates a stream of random literals and copies in every form, with the expected bytes. */
function sampleOf(seed: number): Sample {
  const random = new Random(seed);
  const packed = [...HEADER];
  const plain: number[] = [];
  for (let blocks = 1 + random.below(3); blocks > 0; blocks--) {
    const body: number[] = [];
    const block: number[] = [];
    for (let parts = 1 + random.below(12); parts > 0; parts--) {
      if (block.length === 0 || random.oneIn(2)) {
        const data = Array.from({ length: 1 + random.below(random.oneIn(4) ? 400 : 60) }, () =>
          random.below(256),
        );
        const shortest = data.length <= 60 ? 0 : data.length <= 256 ? 1 : 2;
        body.push(...literal(data, shortest + random.below(5 - shortest)));
        block.push(...data);
        continue;
      }
      const distance = 1 + random.below(block.length);
      const isNear = distance < 2048 && random.oneIn(2);
      const length = isNear ? 4 + random.below(8) : 1 + random.below(64);
      body.push(...copy(distance, length, isNear ? 1 : random.pick([2, 3])));
      for (let i = 0; i < length; i++) block.push(block[block.length - distance] as number);
    }
    const framed = [...varint(block.length), ...body];
    if (random.oneIn(4)) packed.push(...HEADER);
    packed.push(...littleEndian(framed.length, 4).reverse(), ...framed);
    plain.push(...block);
  }
  return { packed: Uint8Array.from(packed), plain: Uint8Array.from(plain) };
}

function unpack(packed: Uint8Array, chunkBytes = 50): Uint8Array {
  const blocks: Uint8Array[] = [];
  const unpacker = new SnappyUnpacker((block) => blocks.push(block));
  for (let at = 0; at < packed.length; at += chunkBytes) {
    const chunk = packed.slice(at, at + chunkBytes);
    unpacker.push(chunk);
    chunk.fill(0xee);
  }
  unpacker.finish();
  return Buffer.concat(blocks);
}

describe('SnappyUnpacker', () => {
  it('SN8 unpacks literals and copies of every form, in chunks of any size', () => {
    for (let seed = 1; seed <= runs(500); seed++) {
      const { packed, plain } = sampleOf(seed);
      expect(Buffer.compare(unpack(packed, 1 + (seed % 200)), plain), `seed ${seed}`).toBe(0);
    }
  });

  it('SN8 refuses a stream that was cut at any byte', () => {
    const { packed } = sampleOf(7);
    const wholeParts = new Set<number>();
    for (let cut = 0; cut < packed.length; cut++) {
      try {
        unpack(packed.subarray(0, cut));
        wholeParts.add(cut);
      } catch (error) {
        expect(error).toBeInstanceOf(SnapshotError);
      }
    }
    // A stream that is cut between two blocks looks complete. Only the snapshot's checksum detects such a cut.
    expect(wholeParts.size).toBeLessThanOrEqual(6);
  });

  it("SN8 answers damage with a SnapshotError, or with bytes that the snapshot's seal rejects", () => {
    const random = new Random(3);
    for (let seed = 1; seed <= runs(2000); seed++) {
      const { packed } = sampleOf(seed);
      for (let flips = 1 + random.below(4); flips > 0; flips--) {
        packed[random.below(packed.length)] = random.below(256);
      }
      try {
        unpack(packed, packed.length);
      } catch (error) {
        expect(error, `seed ${seed}`).toBeInstanceOf(SnapshotError);
      }
    }
  });

  it.each([
    ['a block of 2 GiB', [0x7f, 0xff, 0xff, 0xff], /a snappy block of 2147483647 bytes/],
    ['a block without bytes', [0, 0, 0, 0], /a snappy block of 0 bytes/],
    ['4 GiB unpacked', [0, 0, 0, 5, 0xff, 0xff, 0xff, 0xff, 0x0f], /corrupt/],
    ['a length without end', [0, 0, 0, 6, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff], /corrupt/],
    ['a copy from before the start', [0, 0, 0, 5, 6, 0, 1, 1, 2], /corrupt/],
    ['a copy of nothing', [0, 0, 0, 5, 6, 0, 1, 1, 0], /corrupt/],
    ['a literal longer than the block', [0, 0, 0, 3, 5, 16, 1], /corrupt/],
    ['fewer bytes than announced', [0, 0, 0, 3, 2, 0, 1], /corrupt/],
  ])('SN8 refuses %s before it allocates memory for it', (_, block, message) => {
    expect(() => unpack(Uint8Array.from([...HEADER, ...block]))).toThrow(message);
  });

  it('SN8 refuses an empty file and one that is not a snappy stream', () => {
    expect(() => unpack(new Uint8Array(20).fill(0x5a))).toThrow(/no snappy stream/);
    expect(() => unpack(new Uint8Array(0))).toThrow(/ends inside/);
  });
});
