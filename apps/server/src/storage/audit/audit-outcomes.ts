import { readOn } from '../files/whole-lines.ts';

/** An audit record's sequence number, and the position in the log from which to search for its outcome. */
export interface LogPosition {
  readonly seq: number;
  /** Index in the list of audit log files. */
  readonly file: number;
  /** Byte offset in the audit log file, at or before the start of the record. */
  readonly from: number;
}

/** How an action ended. `path` is the sequential znode that it made; null for all other actions. */
export interface ActionOutcome {
  readonly outcome: string;
  readonly path: string | null;
}

/**
 * Matches two kinds of audit record: the first one after a server start (`opens`), and one that holds an action's
 * outcome. Text from users cannot match, because its quotes are escaped.
 */
const MARKS =
  /"seq":(\d+),"at":"[^"]*","opens":true|"kind":"outcome","of":(\d+),"outcome":("(?:[^"\\]|\\.)*")(?:,"path":("(?:[^"\\]|\\.)*"))?/g;

/**
 * Finds the outcomes of audited actions. An outcome is a separate line of the audit log, usually a few lines after the
 * action's record. A job's outcome follows all of the job's writes. Only the process that wrote a record writes its
 * outcome, so the search stops at the next restart in the log.
 *
 * @param places in the order of the log
 */
export async function findOutcomes(
  files: readonly string[],
  places: readonly LogPosition[],
): Promise<Map<number, ActionOutcome>> {
  const outcomes = new Map<number, ActionOutcome>();
  const wanted = new Set(places.map(({ seq }) => seq));
  for (const position of places) {
    if (!wanted.has(position.seq)) continue;
    const settled = await follow(files, position, wanted, outcomes);
    for (const seq of wanted) if (seq < settled) wanted.delete(seq);
  }
  return outcomes;
}

/**
 * Searches the audit log for the outcome of the record at `position`. Outcomes of other `wanted` records that it passes
 * are also added to `outcomes`.
 *
 * @returns a sequence number. For records before that number, an outcome that has not been found does not exist.
 */
async function follow(
  files: readonly string[],
  position: LogPosition,
  wanted: Set<number>,
  outcomes: Map<number, ActionOutcome>,
): Promise<number> {
  for (let file = position.file; file < files.length; file += 1) {
    for await (const { bytes } of readOn(files[file] as string, file === position.file ? position.from : 0)) {
      for (const [, opening, of, outcome = '', path = 'null'] of bytes.toString('utf8').matchAll(MARKS)) {
        if (opening !== undefined && Number(opening) > position.seq) return Number(opening);
        if (wanted.delete(Number(of)))
          outcomes.set(Number(of), { outcome: JSON.parse(outcome), path: JSON.parse(path) });
      }
      if (!wanted.has(position.seq)) return position.seq;
    }
  }
  return Number.POSITIVE_INFINITY;
}
