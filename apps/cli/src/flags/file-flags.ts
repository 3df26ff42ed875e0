import type { CheckOptions } from '@vivarium/server';
import { type FlagValues, wrong } from './flag.ts';
import { UsageError } from './usage-error.ts';

const INT_MAX = 2 ** 31 - 1;

/** Flags of `open` and `repair` that say how to read the files. */
export const FILE_FLAGS = {
  'jute-maxbuffer': {
    value: '4M',
    help: "the servers' jute.maxbuffer, if not the default",
    parse: (text: string) =>
      sizeOf(text) > INT_MAX ? wrong(`must be at most ${INT_MAX} bytes`) : sizeOf(text),
  },
  'max-unpacked': { value: '8G', parse: sizeOf, help: 'maximum extracted size of an archive; K, M, G or T' },
} as const;

/** @throws UsageError */
export function fileOptionsOf(
  { 'max-unpacked': unpackedBytesMax, 'jute-maxbuffer': maxBuffer }: FlagValues<typeof FILE_FLAGS>,
  paths: readonly string[],
): Pick<CheckOptions, 'paths' | 'maxBuffer' | 'unpackedBytesMax'> {
  if (paths.length === 0) throw new UsageError('specify a data directory, snapshot, archive or backup');
  return { paths, unpackedBytesMax, ...(maxBuffer === undefined ? {} : { maxBuffer }) };
}

/** Accepts hex too, in which jute.maxbuffer is often written. */
function sizeOf(text: string): number {
  const [, number, unit = ''] = /^(0x[0-9a-f]+|\d+(?:\.\d+)?) ?(?:([kmgt])i?)?b?$/i.exec(text) ?? [];
  const bytes = Math.floor(Number(number) * 1024 ** ['', 'k', 'm', 'g', 't'].indexOf(unit.toLowerCase()));
  return bytes > 0 ? bytes : wrong('must be a size such as 4194304, 500M or 20G');
}
