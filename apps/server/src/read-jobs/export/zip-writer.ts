import { crc32, deflateRawSync } from 'node:zlib';

const DEFLATED = 8;
const UTF8_NAMES = 0x800;
/** Version 2.0 of the format. Unix is named as the origin, because unzip converts names that come from DOS. */
const VERSION = 20;
const UNIX = 3 << 8;
const FILE_MODE = 0o100644;
const FOLDER_MODE = 0o40755;
const USUAL = { windowBits: 15, memLevel: 8, chunkSize: 16_384 };
/** Clearing zlib's usual 256 KiB takes longer than compressing a small file. */
const SMALL = { windowBits: 12, memLevel: 5, chunkSize: 2_048 };

/** A number and its size in bytes. */
type Field = readonly [value: number, bytes: 2 | 4];

/**
 * Writes a ZIP archive piece by piece (PKWARE's APPNOTE.TXT). The caller stays below 65,535 entries and 4 GiB.
 * `yazl` takes many times as long for small values, and `fflate` cannot write the comment that marks an export.
 */
export class ZipWriter {
  readonly #directory: Buffer[] = [];
  #offset = 0;

  /** Returns the bytes of the next entry. The name of a folder ends in `/`. A stored entry is not compressed. */
  entry(name: string, modified: Date, data: Uint8Array = new Uint8Array(), isStored = false): Buffer {
    const isSmall = data.length < SMALL.chunkSize;
    const isDeflated = data.length > 0 && !isStored;
    const body = isDeflated ? deflateRawSync(data, isSmall ? SMALL : USUAL) : data;
    const nameBytes = Buffer.from(name);
    const shared = fields(
      [VERSION, 2],
      [UTF8_NAMES, 2],
      [isDeflated ? DEFLATED : 0, 2],
      [dosTime(modified), 4],
      [crc32(data), 4],
      [body.length, 4],
      [data.length, 4],
      [nameBytes.length, 2],
      [0, 2],
    );
    const mode = name.endsWith('/') ? FOLDER_MODE : FILE_MODE;
    const place = fields([0, 2], [0, 2], [0, 2], [mode << 16, 4], [this.#offset, 4]);
    this.#directory.push(
      Buffer.concat([fields([0x02014b50, 4], [UNIX | VERSION, 2]), shared, place, nameBytes]),
    );
    const entry = Buffer.concat([fields([0x04034b50, 4]), shared, nameBytes, body]);
    this.#offset += entry.length;
    return entry;
  }

  /** Returns the last bytes of the archive: the list of its entries, and its comment. */
  end(comment = ''): Buffer {
    const [directory, entries] = [Buffer.concat(this.#directory), this.#directory.length];
    const text = new TextEncoder().encode(comment);
    const end = fields(
      [0x06054b50, 4],
      [0, 4],
      [entries, 2],
      [entries, 2],
      [directory.length, 4],
      [this.#offset, 4],
      [text.length, 2],
    );
    return Buffer.concat([directory, end, text]);
  }
}

function fields(...all: readonly Field[]): Uint8Array {
  const written = Buffer.allocUnsafe(all.reduce((sum, field) => sum + field[1], 0));
  let end = 0;
  for (const [value, bytes] of all) for (let at = 0; at < bytes; at += 1) written[end++] = value >>> (8 * at);
  return written;
}

/** Returns a time in UTC in the format of DOS, which begins in 1980. */
function dosTime(at: Date): number {
  const year = Math.max(0, at.getUTCFullYear() - 1980);
  const day = (year << 9) | ((at.getUTCMonth() + 1) << 5) | at.getUTCDate();
  return (day << 16) | (at.getUTCHours() << 11) | (at.getUTCMinutes() << 5) | (at.getUTCSeconds() >> 1);
}
