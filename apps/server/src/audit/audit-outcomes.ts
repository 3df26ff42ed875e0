import { readOn } from '../files/whole-lines.ts';

/** A record, and where to start searching for its outcome. */
export interface Place {
  readonly seq: number;
  /** Index in the list of files. */
  readonly file: number;
  /** Byte offset in that file, at or before the start of the record. */
  readonly from: number;
}

/**
 * Matches the first record that a process wrote, or an outcome record. User text cannot match, because its quotes are
 * escaped.
 */
const MARKS =
  /"seq":(\d+),"at":"[^"]*","opens":true|"kind":"outcome","of":(\d+),"outcome":("(?:[^"\\]|\\.)*")/g;

/**
 * Finds the outcomes of records. An outcome usually follows its record within a few lines; a job's outcome follows all
 * of the job's writes. Outcomes are never written after a restart, so the search stops at the first record of a later
 * process.
 *
 * @param places in the order of the log
 */
export async function findOutcomes(
  files: readonly string[],
  places: readonly Place[],
): Promise<Map<number, string>> {
  const found = new Map<number, string>();
  const wanted = new Set(places.map(({ seq }) => seq));
  for (const place of places) {
    if (!wanted.has(place.seq)) continue;
    const settled = await follow(files, place, wanted, found);
    for (const seq of wanted) if (seq < settled) wanted.delete(seq);
  }
  return found;
}

/**
 * Reads forward until it finds the outcome of the record at `place`. Any outcome in `wanted` that it reads on the way
 * is added to `found`.
 *
 * @returns a sequence number; earlier records whose outcome was not found will never have one
 */
async function follow(
  files: readonly string[],
  place: Place,
  wanted: Set<number>,
  found: Map<number, string>,
): Promise<number> {
  for (let file = place.file; file < files.length; file += 1) {
    for await (const { bytes } of readOn(files[file] as string, file === place.file ? place.from : 0)) {
      for (const [, opening, of, outcome] of bytes.toString('utf8').matchAll(MARKS)) {
        if (opening !== undefined && Number(opening) > place.seq) return Number(opening);
        if (wanted.delete(Number(of))) found.set(Number(of), JSON.parse(outcome as string) as string);
      }
      if (!wanted.has(place.seq)) return place.seq;
    }
  }
  return Number.POSITIVE_INFINITY;
}
