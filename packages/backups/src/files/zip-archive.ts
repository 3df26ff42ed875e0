import { isAscii } from 'node:buffer';
import { close, closeSync, createReadStream, fstatSync, openSync } from 'node:fs';
import { crc32, inflateRawSync } from 'node:zlib';
import type { Entry, ZipFile } from 'yauzl';
import type { ArchiveEntry } from './archive-entry.ts';
import { ReadAhead } from './read-ahead.ts';
import { guessEncoding, type NameEncoding } from './zip-names.ts';

const UNIX_TYPE = 0o170000;
const UNIX_LINK = 0o120000;
const UTF8_FLAG = 0x800;
const UNICODE_PATH_FIELD = 0x7075;
/** The systems in "version made by" that stand for Windows: FAT, NTFS in both numberings, and VFAT. */
const WINDOWS = [0, 10, 11, 14];
/** Stored and deflated. */
const METHODS = [0, 8];

export interface ZipEntry extends ArchiveEntry {
  readonly isEncrypted: boolean;
  /** False if it is compressed with another method than Deflate. */
  readonly isSupported: boolean;
  /** Yields the unpacked content. Throws once it exceeds the declared size, and if its checksum is wrong. */
  content(): AsyncGenerator<Buffer>;
  /** Like `content`, in one piece. Setting up streams takes much longer than unpacking a small file. */
  read(): Promise<Buffer>;
}

/** An open ZIP file, also in the format zip64. Its methods throw if the file is damaged. */
export class ZipArchive {
  readonly #zip: ZipFile;
  readonly #file: ReadAhead;

  private constructor(zip: ZipFile, file: ReadAhead) {
    this.#file = file;
    this.#zip = zip;
  }

  static async open(path: string): Promise<ZipArchive> {
    const { default: yauzl } = await import('yauzl');
    const fd = openSync(path, 'r');
    const file = new ReadAhead(fd);
    const reader = new (class extends yauzl.RandomAccessReader {
      override _readStreamForRange = (start: number, end: number) =>
        createReadStream(path, { start, end: end - 1 });
      override close = (done: (error: Error | null) => void) => close(fd, done);
      override read(
        into: Buffer,
        offset: number,
        length: number,
        position: number,
        done: (error: Error | null, bytes?: number) => void,
      ): void {
        try {
          // Other work gets its turn whenever the disk is read.
          const defer = file.has(position, length) ? process.nextTick : setImmediate;
          defer(done, null, file.read(into.subarray(offset, offset + length), position));
        } catch (error) {
          done(error as Error);
        }
      }
    })();
    try {
      const options = { autoClose: false, decodeStrings: false };
      return new ZipArchive(
        await yauzl.fromRandomAccessReaderPromise(reader, fstatSync(fd).size, options),
        file,
      );
    } catch (error) {
      closeSync(fd);
      throw error;
    }
  }

  /** Number of entries. Check it before `list`, which keeps them all in memory. */
  get size(): number {
    return this.#zip.entryCount;
  }

  get comment(): string {
    return String(this.#zip.comment);
  }

  /**
   * Lists the entries without unpacking any. Call it once.
   * @param chosen the encoding of names that declare none; by default it is guessed
   */
  async list(chosen?: NameEncoding): Promise<{ entries: ZipEntry[]; encoding: NameEncoding }> {
    const { default: yauzl } = await import('yauzl');
    const all = await Array.fromAsync(this.#zip.eachEntry());
    if (all.reduce((sum, { compressedSize }) => sum + compressedSize, 0) > this.#zip.fileSize)
      throw new Error('its entries overlap');
    const names = all.filter(needsEncoding).map(({ fileNameRaw, versionMadeBy }) => ({
      bytes: fileNameRaw,
      isFromWindows: WINDOWS.includes(versionMadeBy >> 8),
    }));
    const encoding = names.length === 0 ? 'utf8' : (chosen ?? guessEncoding(names));
    const decoder = encoding === 'cp437' ? null : new TextDecoder(encoding === 'gbk' ? 'gb18030' : 'utf-8');
    const entries = all.map((packed) => {
      const { generalPurposeBitFlag: flags, fileNameRaw, extraFields } = packed;
      const name =
        decoder !== null && needsEncoding(packed)
          ? decoder.decode(fileNameRaw).replaceAll('\\', '/')
          : yauzl.getFileNameLowLevel(flags, fileNameRaw, extraFields, false);
      return this.#entryOf(packed, name);
    });
    return { entries, encoding };
  }

  [Symbol.dispose](): void {
    this.#zip.close();
  }

  #entryOf(packed: Entry, name: string): ZipEntry {
    const isLink = ((packed.externalFileAttributes >>> 16) & UNIX_TYPE) === UNIX_LINK;
    return {
      name,
      type: isLink ? 'link' : name.endsWith('/') ? 'directory' : 'file',
      bytes: packed.uncompressedSize,
      isEncrypted: packed.isEncrypted(),
      isSupported: METHODS.includes(packed.compressionMethod),
      content: () => this.#contentOf(packed, name),
      read: () => this.#read(packed, name),
    };
  }

  async #read(packed: Entry, name: string): Promise<Buffer> {
    const { compressedSize, uncompressedSize } = packed;
    const { fileDataStart } = await this.#zip.readLocalFileHeaderPromise(packed, { minimal: true });
    const raw = Buffer.alloc(compressedSize);
    this.#file.read(raw, fileDataStart);
    const isStored = !packed.isCompressed() || compressedSize === 0;
    const data = isStored ? raw : inflateRawSync(raw, { maxOutputLength: uncompressedSize || 1 });
    if (data.length !== uncompressedSize || crc32(data) !== packed.crc32)
      throw new Error(`checksum mismatch in ${name}`);
    return data;
  }

  async *#contentOf(packed: Entry, name: string): AsyncGenerator<Buffer> {
    // The library ends a stream that exceeds the declared size, but does not verify checksums.
    let sum = 0;
    for await (const chunk of await this.#zip.openReadStreamPromise(packed)) {
      sum = crc32(chunk, sum);
      yield chunk;
    }
    if (sum !== packed.crc32) throw new Error(`checksum mismatch in ${name}`);
  }
}

function needsEncoding({ generalPurposeBitFlag: flags, fileNameRaw, extraFields }: Entry): boolean {
  const isDeclared = (flags & UTF8_FLAG) !== 0 || extraFields.some(({ id }) => id === UNICODE_PATH_FIELD);
  return !isDeclared && !isAscii(fileNameRaw);
}
