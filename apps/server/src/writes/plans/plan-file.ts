import { createHash } from 'node:crypto';
import { copyFile, type FileHandle, link, open, rm, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { PlanCount } from '@vivarium/contract';
import { MISSING, makeFolder, nullIf } from '@vivarium/platform';
import Type, { type Static } from 'typebox';
import { apiError } from '../../base/faults.ts';
import { reportProblem } from '../../storage/files/data-file.ts';
import { JsonFile } from '../../storage/files/json-file.ts';
import { packedPathsOf, packIfLarge, readStored, storedPathOf } from '../../storage/files/packed-lines.ts';
import type { PlannedStep } from './step.ts';

const STEPS_FILE = 'steps.jsonl';
/** Most bytes that the steps of ended jobs may use together. */
const RETAINED_BYTES_MAX = 536_870_912;
const WRITE_CHARS = 524_288;

const summary = Type.Object({
  counts: Type.Array(Type.Tuple([Type.String(), Type.Integer()])),
  /** Number of steps, without checks and those for sequence counters. */
  znodes: Type.Integer(),
  checks: Type.Optional(Type.Integer()),
  /** Whether a request exceeds ZooKeeper's default limit. */
  hasLargeWrites: Type.Optional(Type.Boolean()),
  /** Hash of the file of steps. */
  sha256: Type.String(),
});
export type PlanSummary = Static<typeof summary>;

/** The summary is written after the steps, so a plan without one was never complete. */
function summaryFile(dir: string): JsonFile<typeof summary> {
  return new JsonFile(join(dir, 'plan.json'), { version: 1, schema: summary });
}

/** Writes the steps of a plan into a job's folder, with their data, because the source may change before the job runs. */
export class PlanWriter {
  readonly #dir: string;
  readonly #file: FileHandle;
  readonly #hash = createHash('sha256');

  private constructor(dir: string, file: FileHandle) {
    this.#dir = dir;
    this.#file = file;
  }

  static async open(dir: string): Promise<PlanWriter> {
    await clear(dir);
    return new PlanWriter(dir, await open(join(dir, STEPS_FILE), 'wx', 0o600));
  }

  async append(steps: readonly PlannedStep[]): Promise<void> {
    let text = '';
    for (const [index, step] of steps.entries()) {
      text += `${JSON.stringify(step)}\n`;
      if (text.length < WRITE_CHARS && index < steps.length - 1) continue;
      const bytes = Buffer.from(text);
      text = '';
      this.#hash.update(bytes);
      await this.#file.appendFile(bytes);
    }
  }

  async complete(facts: Omit<PlanSummary, 'sha256'>): Promise<StoredPlan> {
    await this.#file.datasync();
    await this.#file.close();
    await packIfLarge(join(this.#dir, STEPS_FILE), facts.znodes + (facts.checks ?? 0));
    const whole = { ...facts, sha256: this.#hash.digest('hex') };
    await summaryFile(this.#dir).write(whole);
    return new StoredPlan(this.#dir, whole);
  }

  async discard(): Promise<void> {
    await this.#file.close();
    await clear(this.#dir);
  }
}

/** A complete plan on disk. */
export class StoredPlan {
  readonly summary: PlanSummary;
  readonly #path: string;

  constructor(dir: string, summary: PlanSummary) {
    this.#path = stepsPathIn(dir);
    this.summary = summary;
  }

  /**
   * Returns the plan in a job's folder; null if the job has made none.
   * @throws PLAN_NOT_READY if its steps were deleted for space; FILE_DAMAGED, NEWER_FORMAT
   */
  static async open(dir: string): Promise<StoredPlan | null> {
    const file = summaryFile(dir);
    const stored = await file.read();
    if (file.problem !== null) throw reportProblem(file.path, file.problem).refusal;
    if (stored === null) return null;
    if ((await sizeOf(dir)) === null) throw apiError('PLAN_NOT_READY');
    return new StoredPlan(dir, stored);
  }

  counted(name: PlanCount): number | undefined {
    return this.summary.counts.find(([each]) => each === name)?.[1];
  }

  /** Checks that no step is missing or changed. @throws FILE_DAMAGED */
  async verify(): Promise<void> {
    const hash = createHash('sha256');
    for await (const { bytes } of readStored(this.#path)) hash.update(bytes);
    if (hash.digest('hex') !== this.summary.sha256) throw reportProblem(this.#path, 'damaged').refusal;
  }

  /**
   * Returns the steps as JSON texts, for a reader that parses only some of them with `parse`.
   * @param skips is asked before each chunk of lines is decoded
   */
  async *lines(skips?: (bytes: Buffer) => boolean): AsyncGenerator<string[]> {
    for await (const { bytes } of readStored(this.#path))
      if (skips?.(bytes) !== true) yield bytes.toString('utf8').split('\n').filter(Boolean);
  }

  /** @throws FILE_DAMAGED */
  readonly parse = (line: string): PlannedStep => {
    try {
      return JSON.parse(line);
    } catch {
      throw reportProblem(this.#path, 'damaged').refusal;
    }
  };

  async *steps(): AsyncGenerator<PlannedStep> {
    for await (const lines of this.lines()) yield* lines.map(this.parse);
  }

  /** Gives another job this plan, so that it keeps it when the preview is deleted. */
  async shareWith(dir: string): Promise<StoredPlan> {
    await clear(dir);
    const path = join(dir, basename(this.#path));
    // File systems without hard links answer with various codes. Any other problem makes the copy fail too.
    await link(this.#path, path).catch(() => copyFile(this.#path, path));
    await summaryFile(dir).write(this.summary);
    return new StoredPlan(dir, this.summary);
  }
}

/** Deletes the steps of the oldest jobs if all together are too large. `dirs` has the newest job first; it stays. */
export async function prunePlans(dirs: readonly string[]): Promise<void> {
  const sizes = await Promise.all(dirs.map(sizeOf));
  let bytes = 0;
  for (const [index, dir] of dirs.entries()) {
    if (bytes > RETAINED_BYTES_MAX) await removeSteps(dir);
    bytes += sizes[index] ?? 0;
  }
}

function stepsPathIn(dir: string): string {
  return storedPathOf(join(dir, STEPS_FILE));
}

function stepFilesIn(dir: string): string[] {
  const path = join(dir, STEPS_FILE);
  return [path, ...packedPathsOf(path)];
}

/** Returns the space that the steps take in all their forms; null if there are none. */
async function sizeOf(dir: string): Promise<number | null> {
  const files = await Promise.all(stepFilesIn(dir).map((path) => stat(path).catch(nullIf(...MISSING))));
  return files.some(Boolean) ? files.reduce((sum, file) => sum + (file?.size ?? 0), 0) : null;
}

async function removeSteps(dir: string): Promise<void> {
  // The draft goes first, so that it never remains alone.
  for (const path of stepFilesIn(dir).reverse()) await rm(path, { force: true });
}

async function clear(dir: string): Promise<void> {
  await makeFolder(dir);
  await rm(summaryFile(dir).path, { force: true });
  await removeSteps(dir);
}
