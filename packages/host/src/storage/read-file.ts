import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import path from 'node:path';
import { createGunzip } from 'node:zlib';
import { packingOf, SnappyUnpacker } from '@vivarium/engine';

const CHUNK_BYTES = 1024 * 1024;

/** Reads a file in chunks until `visit` returns false. A chunk may be overwritten once `visit` has returned. */
export async function readChunks(file: string, visit: (chunk: Uint8Array) => unknown): Promise<void> {
  const handle = await open(file, 'r');
  try {
    const buffer = new Uint8Array(CHUNK_BYTES);
    for (;;) {
      const { bytesRead } = await handle.read(buffer, 0, CHUNK_BYTES, null);
      if (bytesRead === 0 || visit(buffer.subarray(0, bytesRead)) === false) return;
    }
  } finally {
    await handle.close();
  }
}

type Visit = (chunk: Uint8Array) => void;

/** Reads a snapshot file, and decompresses it if the extension of `name` says so. Throws SnapshotError if that fails. */
export async function readUnpacked(file: string, visit: Visit, name = path.basename(file)): Promise<void> {
  switch (packingOf(name)) {
    case 'gzip':
      return readGzip(file, visit);
    case 'snappy':
      return readSnappy(file, visit);
    case 'plain':
      return readChunks(file, visit);
  }
}

async function readSnappy(file: string, visit: Visit): Promise<void> {
  const unpacker = new SnappyUnpacker(visit);
  await readChunks(file, (chunk) => {
    unpacker.push(chunk);
  });
  unpacker.finish();
}

/** Decompresses a gzip file in chunks. Rejects if the gzip checksum is wrong. */
async function readGzip(file: string, visit: Visit): Promise<void> {
  const source = createReadStream(file);
  const unpacked = createGunzip({ chunkSize: CHUNK_BYTES });
  source.once('error', (error) => unpacked.destroy(error));
  try {
    for await (const chunk of source.pipe(unpacked)) visit(chunk as Uint8Array);
  } finally {
    source.destroy();
  }
}
