import { lstatSync } from 'node:fs';
import { homedir } from 'node:os';
import { resolve } from 'node:path';
import {
  type Examination,
  examine,
  isInOpened,
  localize,
  type MemberData,
  type OpenedFiles,
  Repair,
  repairCommand,
} from '@vivarium/backups';
import { plain } from '@vivarium/base';
import type {
  FilesVerdict,
  FilesView,
  LocalText,
  RepairBody,
  RepairPlan,
  RepairResult,
} from '@vivarium/contract';
import { lengthLimitOf, MAX_BUFFER_DEFAULT, operatorMessage } from '@vivarium/host';
import { apiError } from '../../base/faults.ts';
import { adviceAfterRepair } from './advice.ts';
import { verdictOf } from './verdict.ts';

export interface FilesCheckOptions extends OpenedFiles {
  readonly onProgress?: (progress: FilesView['progress']) => void;
}

/** Reads opened files once, from its construction on, and gives the verdict on them. Repairs them into a copy. */
export class FilesCheck {
  readonly #opened: OpenedFiles;
  readonly #stop = new AbortController();
  readonly #done: Promise<{ examined: Examination; verdict: FilesVerdict; atMs: number }>;
  #view: FilesView = { progress: { readBytes: 0, totalBytes: 0 }, verdict: null, failure: null };
  /** Plans and repairs run one at a time, because each holds a tree in memory. */
  #tail: Promise<unknown> = Promise.resolve();

  constructor({ onProgress, ...opened }: FilesCheckOptions) {
    this.#opened = opened;
    this.#done = examine(opened.members, {
      limit: lengthLimitOf(opened.maxBuffer ?? MAX_BUFFER_DEFAULT),
      signal: this.#stop.signal,
      onProgress: (readBytes, totalBytes) => {
        this.#view = { ...this.#view, progress: { readBytes, totalBytes } };
        onProgress?.(this.#view.progress);
      },
    }).then((examined) => {
      const verdict = verdictOf(examined, repairCommand(opened));
      this.#view = { ...this.#view, verdict };
      return { examined, verdict, atMs: Date.now() };
    });
    this.#done.catch((error: unknown) => {
      this.#view = { ...this.#view, failure: localize((t) => t.unreadable(causeOf(error))) };
    });
  }

  get view(): FilesView {
    return this.#view;
  }

  /** Waits for the verdict. `atMs` is the time at which the reading ended. */
  async result(): Promise<{ readonly verdict: FilesVerdict; readonly atMs: number }> {
    return this.#done;
  }

  plan(name: string, without: readonly string[]): Promise<RepairPlan> {
    return this.withRepair(name, without, async (repair, copy) => {
      const { command, to } = repairCommand(this.#opened)(copy, without);
      const base = { copy: name, suggestedTo: to, command };
      if (repair instanceof Repair) return { ...base, refusal: null, ...(await repair.plan()) };
      const nothing = {
        summary: plain(''),
        changes: [],
        lastZxid: null,
        lost: [],
        lostCount: 0,
        unreadable: [],
      };
      return { ...base, ...nothing, refusal: repair };
    });
  }

  repair({ copy, without = [], to }: RepairBody): Promise<RepairResult> {
    return this.withRepair(copy, without, (repair, source) => this.write(repair, source, to));
  }

  /** Returns the reason why a copy must not be written there; null if it may. */
  refusalOf(given: string): LocalText | null {
    const to = absolute(given);
    try {
      if (lstatSync(to, { throwIfNoEntry: false }) !== undefined) return localize((t) => t.repair.exists(to));
      return isInOpened(this.#opened, to) ? localize((t) => t.repair.inside(to)) : null;
    } catch (error) {
      return localize((t) => t.repair.failed(to, causeOf(error)));
    }
  }

  /** Calls `use` with the repair of a copy, or with the reason why there is none. */
  withRepair<T>(
    name: string,
    without: readonly string[],
    use: (repair: Repair | LocalText, copy: MemberData) => Promise<T>,
    salvage?: string,
  ): Promise<T> {
    const result = this.#tail.then(async () => {
      const { copies, limit } = (await this.#done).examined;
      const copy = copies.find((each) => each.name === name);
      if (copy === undefined) throw apiError('NOT_FOUND');
      const options = { limit, onRead: () => this.#stop.signal.throwIfAborted() };
      return use(await Repair.prepare(copy, without, options, salvage), copy);
    });
    this.#tail = result.catch(() => undefined);
    return result;
  }

  async write(repair: Repair | LocalText, copy: MemberData, given: string): Promise<RepairResult> {
    const to = absolute(given);
    const refused = (refusal: LocalText): RepairResult => ({ refusal, to, steps: [] });
    if (!(repair instanceof Repair)) return refused(repair);
    const refusal = this.refusalOf(to);
    if (refusal !== null) return refused(refusal);
    try {
      await repair.write(to);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
      return refused(this.refusalOf(to) ?? localize((t) => t.repair.failed(to, causeOf(error))));
    }
    return { refusal: null, to, steps: adviceAfterRepair(copy) };
  }

  /** Ends the reading, and waits until an unfinished copy is removed. */
  async close(): Promise<void> {
    this.#stop.abort();
    await Promise.allSettled([this.#done, this.#tail]);
  }
}

/** No shell has expanded the tilde in a path from the page. */
function absolute(path: string): string {
  return resolve(path.replace(/^~(?=\/|$)/, () => homedir()));
}

function causeOf(error: unknown): string {
  return operatorMessage(error) ?? (error as Error).message;
}
