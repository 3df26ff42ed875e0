import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Plugin } from 'vite';

/** A smaller file fits into one packet anyway. */
const BYTES_MIN = 1_000;

/** Writes `NAME.gz` beside each script and style sheet. The server sends it to browsers that accept gzip. */
export const compressedCopies = (): Plugin => ({
  name: 'compressed-copies',
  writeBundle({ dir = '' }, bundle) {
    for (const name of Object.keys(bundle).filter((each) => /\.(js|css)$/.test(each))) {
      const bytes = readFileSync(join(dir, name));
      if (bytes.length >= BYTES_MIN) writeFileSync(join(dir, `${name}.gz`), gzipSync(bytes));
    }
  },
});
