import { join } from 'node:path';
import { parseObject } from '@vivarium/base';
import { isWithin, joinPath, movedPath } from '@vivarium/jute';
import Type, { type Static } from 'typebox';
import type { LaterPaths } from '../../auth/access/past-rules.ts';
import { auditFiles } from '../../storage/audit/audit-files.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import { JsonFile } from '../../storage/files/json-file.ts';
import { readOn } from '../../storage/files/whole-lines.ts';
import type { JobSpec } from './job-spec.ts';

/** Moves to and fro can double the possible paths of a value each time, so the search ends at this many more than moves. */
const PATHS_MAX = 1_000;
/** Each check of a past value's mask reads all moves, so one job records at most this many. */
const SOURCES_MAX = 200;

const move = Type.Object({
  /** Id of the job: a move, or the undo of one. */
  id: Type.String(),
  from: Type.String(),
  to: Type.String(),
  /** When this run of the job ended; null while it runs. */
  untilMs: Type.Union([Type.Number(), Type.Null()]),
});
type Move = Static<typeof move>;
const schema = Type.Object({ moves: Type.Array(move) });

/** The audit log does not have a job's body. */
type MovingJob = Pick<JobSpec, 'kind' | 'path' | 'target' | 'query'> & Partial<Pick<JobSpec, 'body'>>;
export interface MovesDeps {
  readonly audit: AuditLog;
  /** Whether all steps of a job's undo record have been applied. */
  readonly isUndone: (id: string) => boolean;
  readonly wallMs: () => number;
}

/** The subtrees that jobs have moved, oldest first. Masks follow them, also those that are set later. */
export class MoveHistory {
  readonly #file: JsonFile<typeof schema>;
  readonly #onChange: () => void;
  /** Null in a data folder that no team has used. Its first team finds the moves in the audit log. */
  #moves: Move[] | null = null;

  constructor(dir: string, onChange: () => void) {
    this.#file = new JsonFile(join(dir, 'moves.json'), { version: 1, schema });
    this.#onChange = onChange;
  }

  /** Reads the file. If it is missing or damaged and there can be masks, reads the moves from the audit log instead. */
  async load({ audit, isUndone, wallMs }: MovesDeps, mayHaveMasks: boolean): Promise<void> {
    const stored = await this.#file.read();
    if (stored === null && !mayHaveMasks) return;
    const moves = stored?.moves ?? (await auditedMoves(audit));
    const isOpen = moves.some(({ untilMs }) => untilMs === null);
    this.#moves = moves
      .filter(({ id }) => !isUndone(id))
      .map((each) => ({ ...each, untilMs: each.untilMs ?? wallMs() }));
    if (stored === null || isOpen) await this.#file.save({ moves: this.#moves });
  }

  readonly laterPaths: LaterPaths = (path, isSubtree, { sinceMs = 0, exceptJob }) => {
    const paths = new Set([path]);
    for (const { id, from, to, untilMs } of this.#moves ?? []) {
      if (id === exceptJob || (untilMs !== null && untilMs < sinceMs)) continue;
      // The earlier paths stay in the set, because a move skips the znodes that have changed meanwhile.
      for (const each of [...paths]) {
        if (isWithin(each, from)) paths.add(movedPath(each, from, to));
        else if (isSubtree && isWithin(from, each)) paths.add(to);
      }
      if (paths.size > PATHS_MAX + (this.#moves?.length ?? 0)) return null;
    }
    return [...paths].slice(1);
  };

  /**
   * Runs the writes of a job. If they move a subtree, that is on disk before the first one.
   * @param nowMs the clock of the undo records
   * @param sources the subtrees that a move deletes, if they are fewer than its request names
   */
  async during(
    { id, spec }: { readonly id: string; readonly spec: MovingJob },
    nowMs: () => number,
    write: () => Promise<void>,
    sources?: readonly string[],
  ): Promise<void> {
    const running = movesOf(id, spec, this.#moves ?? [], sources);
    if (running.length === 0 || this.#moves === null) return write();
    this.#moves.push(...running);
    this.#onChange();
    try {
      await this.#file.write({ moves: this.#moves });
      await write();
    } finally {
      for (const each of running) each.untilMs = nowMs();
      await this.#file.save({ moves: this.#moves });
    }
  }

  /** Forgets a move that was undone completely. Its values are at their old paths again. */
  async forget(id: string): Promise<void> {
    if (!this.#moves?.some((each) => each.id === id)) return;
    this.#moves = this.#moves.filter((each) => each.id !== id);
    this.#onChange();
    await this.#file.save({ moves: this.#moves });
  }
}

/** Finds the move that a job has made; null if it has made none, or if its audit records have been deleted. */
export async function auditedMove(audit: AuditLog, id: string): Promise<Pick<Move, 'from' | 'to'> | null> {
  return (await auditedMoves(audit)).find((each) => each.id === id) ?? null;
}

async function auditedMoves(audit: AuditLog): Promise<Move[]> {
  const moves: Move[] = [];
  for await (const [id, job] of auditedJobs(audit)) moves.push(...movesOf(id, job, moves));
  return moves;
}

/** Returns the moves that a job makes. The undo of a move is a move in the other direction. */
function movesOf(id: string, job: MovingJob, earlier: readonly Move[], sources = sourcesOf(job)): Move[] {
  const { kind, path, target, query } = job;
  if (kind === 'move' && target !== null)
    return sources.map((from) => ({ id, from, to: movedPath(from, path, target), untilMs: null }));
  // A resumed job has recorded its moves again.
  const undone = new Map(
    earlier.flatMap((each) => (kind === 'undo' && each.id === query ? [[each.from, each.to]] : [])),
  );
  return [...undone].map(([to, from]) => ({ id, from, to, untilMs: null }));
}

/** Returns the subtrees of a move. A selection whose names are many or unknown counts as its whole folder. */
function sourcesOf({ path, body }: MovingJob): readonly string[] {
  const { paths, selection } = body && 'kind' in body ? body : {};
  const named = paths ?? (selection?.all ? undefined : selection?.names?.map((name) => joinPath(path, name)));
  return named !== undefined && named.length <= SOURCES_MAX ? named : [path];
}

/**
 * Yields the moves and undos of an ensemble with their ids, oldest first. A job counts from its first write, so one that
 * was declined or refused does not.
 */
async function* auditedJobs(audit: AuditLog): AsyncGenerator<readonly [string, MovingJob]> {
  const unwritten = new Map<string, MovingJob>();
  for (const file of await auditFiles(audit.path))
    for await (const { bytes } of readOn(file))
      for (const text of bytes.toString('utf8').split('\n')) {
        const job = /"job":"([^"]+)"/.exec(text)?.[1];
        if (job === undefined) continue;
        const writing = text.includes('"kind":"write"') ? unwritten.get(job) : undefined;
        if (writing !== undefined) {
          unwritten.delete(job);
          yield [job, writing];
        }
        const line = text.includes('"kind":"job"') ? parseObject(text) : null;
        if (line === null || !audit.ensemblesOf(line).includes(audit.ensemble ?? '')) continue;
        const { op: kind, path, about } = line;
        if (typeof path !== 'string' || typeof about !== 'string') continue;
        if (kind === 'move' || kind === 'undo')
          unwritten.set(job, { kind, path, target: about, query: about });
      }
}
