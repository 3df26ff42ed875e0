import { crc32 } from 'node:zlib';
import { isNewer, parseObject } from '@vivarium/base';
import { UNDO_BYTES_MAX } from '@vivarium/contract';
import { matchesSchema } from '../../base/matches-schema.ts';
import { JsonLines } from '../../storage/files/json-lines.ts';
import { readOn } from '../../storage/files/whole-lines.ts';
import { type UndoStep, undoStep } from './undo-step.ts';

/**
 * Maximum size of one undo file, bytes. It leaves room beyond what a plan promises, because each step also has facts for
 * the history, and a resumed job stores some steps twice.
 */
export const UNDO_FILE_BYTES_MAX = 3 * UNDO_BYTES_MAX;
/** Version 1 files differ only in having no header line. */
const FORMAT = {
  header: 'vivarium-undo',
  version: 2,
  schema: undoStep,
  maxBytes: UNDO_FILE_BYTES_MAX,
  isCounted: true,
};
const PATH = /"path":("(?:[^"\\]|\\.)*")/;

export type UndoFile = JsonLines<typeof undoStep>;

export function undoFile(file: string): UndoFile {
  return new JsonLines(file, FORMAT);
}

export function pathHash(path: string): number {
  return crc32(JSON.stringify(path));
}

/** Returns the `pathHash` of each step in a file. Hashes need a tenth of the memory of paths. */
export async function pathHashesIn(file: string): Promise<Uint32Array> {
  const hashes: number[] = [];
  await scan(file, (hash) => hashes.push(hash));
  return Uint32Array.from(hashes);
}

/** Returns the complete steps whose paths have one of these hashes, without parsing the others. */
export async function stepsIn(file: string, hashes: ReadonlySet<number>): Promise<UndoStep[]> {
  const steps: UndoStep[] = [];
  await scan(file, (hash, line) => {
    const step = hashes.has(hash) ? parseObject(line) : null;
    if (step !== null && matchesSchema(undoStep, step)) steps.push(step);
  });
  return steps;
}

async function scan(file: string, visit: (hash: number, line: string) => void): Promise<void> {
  for await (const { bytes } of readOn(file)) {
    for (const line of bytes.toString('utf8').split('\n')) {
      const path = PATH.exec(line)?.[1];
      if (path !== undefined) visit(crc32(path), line);
      else if (line !== '' && isNewer(parseObject(line)?.version, FORMAT.version)) return;
    }
  }
}
