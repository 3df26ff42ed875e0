import type { JsonObject } from '@vivarium/base';
import { readOn } from '../files/whole-lines.ts';
import { parseChainLink } from './chain-check.ts';

/** An audit record's sequence number, and the position in the log from which to search for its outcome. */
export interface LogPosition {
  readonly seq: number;
  /** Index in the list of audit log files. */
  readonly file: number;
  /** Byte offset in the audit log file, at or before the start of the record. */
  readonly from: number;
  /** Set if the record is that of a job: its ID. */
  readonly job?: unknown;
}

/** How an action ended. `path` is the sequential znode that it made; null for all other actions. */
export interface ActionOutcome {
  readonly outcome: string;
  readonly path: string | null;
}

/** The outcomes and approvals that were logged after an action, keyed by the sequence number of its record. */
export interface FollowUps {
  readonly outcomes: Map<number, ActionOutcome>;
  /** When each job was approved, ISO 8601. */
  readonly approvals: Map<number, string>;
}

/**
 * Matches three kinds of audit record: the first one after a server start (`opens`), one that holds an action's
 * outcome, and an approval. Text from users cannot match, because its quotes are escaped.
 */
const MARKS =
  /"seq":(\d+),"at":"[^"]*","opens":true|"kind":"outcome","of":(\d+),"outcome":("(?:[^"\\]|\\.)*")(?:,"path":("(?:[^"\\]|\\.)*"))?(?:,"count":(\d+))?|"op":"(approve|goAlone)"/g;

/**
 * Finds the outcomes and approvals of audited actions. An outcome is a separate line of the audit log, usually a few lines after the
 * action's record. A job's outcome follows all of the job's writes. Only the process that wrote a record writes its
 * outcome, so the search stops at the next restart in the log.
 *
 * @param places in the order of the log
 */
export async function findOutcomes(
  files: readonly string[],
  places: readonly LogPosition[],
): Promise<FollowUps> {
  const found: FollowUps = { outcomes: new Map(), approvals: new Map() };
  const wanted = new Map(places.map(({ seq, job }) => [seq, job]));
  for (const position of places) {
    if (!wanted.has(position.seq)) continue;
    const settled = await follow(files, position, wanted, found);
    for (const seq of wanted.keys()) if (seq < settled) wanted.delete(seq);
  }
  return found;
}

/**
 * Searches the audit log for the outcome of the record at `position`. Outcomes of other `wanted` records that it passes
 * are also added to `outcomes`. `wanted` has the job of each record that still lacks its outcome.
 *
 * @returns a sequence number. For records before that number, an outcome that has not been found does not exist.
 */
async function follow(
  files: readonly string[],
  position: LogPosition,
  wanted: Map<number, unknown>,
  { outcomes, approvals }: FollowUps,
): Promise<number> {
  for (let file = position.file; file < files.length; file += 1) {
    for await (const { bytes } of readOn(files[file] as string, file === position.file ? position.from : 0)) {
      const text = bytes.toString('utf8');
      for (const match of text.matchAll(MARKS)) {
        const [, opening, of, outcome = '', path = 'null', count = 1, approval] = match;
        if (count === 1 && of !== undefined && !wanted.has(Number(of))) continue;
        // The chain does not cover a line that is no record, so anybody could have inserted it.
        const line = parseChainLink(lineAt(text, match.index)) as JsonObject | null;
        if (line === null) continue;
        if (approval !== undefined && typeof line.job === 'string')
          for (const [seq, job] of wanted)
            if (job === line.job && seq < Number(line.seq)) approvals.set(seq, String(line.at));
        if (opening !== undefined && Number(opening) > position.seq) return Number(opening);
        if (of === undefined) continue;
        const [first, next] = [Number(of), Number(of) + Number(count)];
        for (const seq of next === first + 1 ? [first] : wanted.keys())
          if (seq >= first && seq < next && wanted.delete(seq))
            outcomes.set(seq, { outcome: JSON.parse(outcome), path: JSON.parse(path) });
      }
      if (!wanted.has(position.seq)) return position.seq;
    }
  }
  return Number.POSITIVE_INFINITY;
}

function lineAt(text: string, index: number): string {
  const end = text.indexOf('\n', index);
  return text.slice(text.lastIndexOf('\n', index) + 1, end < 0 ? undefined : end);
}
