import { appendFileSync, closeSync, fsyncSync, openSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { LocalText, LostTxn, RepairPlan } from '@vivarium/contract';
import {
  apacheStart,
  type LostRecord,
  listFolder,
  printable,
  type RepairedState,
  repairedState,
  type ScanOptions,
  scanFolder,
} from '@vivarium/host';
import { writeNewFolder } from '@vivarium/platform';
import { type MemberData, shownPath } from '../examine/examine.ts';
import { clock, hex } from '../examine/finding-texts.ts';
import { localize } from '../examine/localize.ts';
import { salvageableOf } from '../examine/standing.ts';
import { LOST_FILE } from '../files/member-files.ts';

const LOST_SHOWN_MAX = 1_000;
const PATHS_SHOWN_MAX = 3;
const UNREADABLE_SHOWN_MAX = 100;
const BUFFERED_CHARS_MAX = 256 * 1024;

/** The repair of one copy. It holds the repaired tree in memory. */
export class Repair {
  readonly #copy: MemberData;
  readonly #state: RepairedState;
  readonly #without: readonly number[];
  readonly #options: ScanOptions;

  private constructor(
    copy: MemberData,
    state: RepairedState,
    without: readonly number[],
    options: ScanOptions,
  ) {
    this.#copy = copy;
    this.#state = state;
    this.#without = without;
    this.#options = options;
  }

  /**
   * Returns the repair, or the reason why there is none.
   * @param salvaged a log or a tail whose transactions behind the damage are kept
   */
  static async prepare(
    copy: MemberData,
    leftOut: readonly string[],
    options: ScanOptions,
    salvaged?: string,
  ): Promise<Repair | LocalText> {
    const { logs, tails = [] } = copy.scan;
    const salvage = [...logs, ...tails].find(({ name }) => name === basename(salvaged ?? ''));
    if (salvaged !== undefined && salvage === undefined)
      return localize((t) => t.repair.notSalvageable(salvaged, salvageableOf(copy)));
    const oversized = oversizedIn(copy);
    const other = leftOut.find((zxid) => !oversized.includes(Number(zxid)));
    if (other !== undefined) return localize((t) => t.repair.notOversized(other, oversized.map(hex)));
    const without = leftOut.map(Number);
    const from = copy.chain?.snapshot?.zxid ?? 0;
    const state =
      copy.chain &&
      (await repairedState(copy.scan, copy.chain, {
        ...options,
        ...(salvage && { salvage }),
        without: without.filter((zxid) => zxid > from),
      }));
    if (state === null)
      return localize((t) =>
        salvage && copy.chain ? t.repair.noEarlierTree(salvage.name) : t.repair.noTree,
      );
    const large = state.oversized;
    if (large !== null) return localize((t) => t.repair.tooLarge(large.path, large.bytes));
    return new Repair(copy, state, without, options);
  }

  async plan(): Promise<Omit<RepairPlan, 'copy' | 'refusal' | 'suggestedTo' | 'command'>> {
    const { lastZxid } = this.#state;
    const lost: LostTxn[] = [];
    let lostCount = 0;
    await this.#state.forEachLost((txn) => {
      if (lostCount++ < LOST_SHOWN_MAX) lost.push(this.#lostTxn(txn));
    });
    const unreadable = this.#unreadable();
    const more = unreadable.splice(UNREADABLE_SHOWN_MAX).length;
    if (more > 0) unreadable.push(localize((t) => t.repair.more(more)));
    const summary = localize((t) => t.repair.summary(lastZxid, lostCount, unreadable.length > 0));
    return { summary, changes: this.#changes(), lastZxid: hex(lastZxid), lost, lostCount, unreadable };
  }

  /** Passes one line for each lost transaction, and for each part that cannot be read, in pieces of whole lines. */
  async listLost(write: (lines: string) => void): Promise<void> {
    let lines = this.#unreadable()
      .map(({ en }) => `${printable(en)}\n`)
      .join('');
    await this.#state.forEachLost((txn) => {
      const { zxid, atMs, op, paths, pathCount } = this.#lostTxn(txn);
      const more = pathCount > paths.length ? [`(${pathCount} paths)`] : [];
      lines += `${printable([zxid, clock(atMs), op, ...paths, ...more].join('  '))}\n`;
      if (lines.length < BUFFERED_CHARS_MAX) return;
      write(lines);
      lines = '';
    });
    write(lines);
  }

  /** Writes the copy as a `dataDir`, and reads it again before it gets its name. */
  write(to: string): Promise<void> {
    return writeNewFolder(to, async (folder) => {
      const files = join(folder, 'version-2');
      await mkdir(files);
      await this.#state.write(files);
      // Inside version-2, the server would report them as transactions that its tree lacks.
      await this.#state.skipped?.keep(folder);
      const { myid } = this.#copy.member;
      if (myid !== null) await writeFile(join(folder, 'myid'), `${myid}\n`, { flush: true });
      const lost = openSync(join(folder, LOST_FILE), 'wx');
      try {
        await this.listLost((lines) => appendFileSync(lost, lines));
        fsyncSync(lost);
      } finally {
        closeSync(lost);
      }
      const written = await scanFolder(
        await listFolder({ snapshotFolder: files, logFolder: files }),
        this.#options,
      );
      const stop = apacheStart(written).problems.find(({ effect }) => effect !== 'risks');
      if (stop !== undefined) throw new Error(`the repaired copy failed verification ("${stop.kind}")`);
    });
  }

  #lostTxn({ zxid, timeMs, op, paths, cause }: LostRecord): LostTxn {
    const why = localize(({ repair: t }) => {
      if (cause === 'setAside') return t.setAside;
      if (this.#without.includes(zxid)) return t.leftOut;
      return cause === 'failed' ? t.failedTxn : t.afterBreak;
    });
    return {
      zxid: hex(zxid),
      atMs: timeMs,
      op,
      paths: paths.slice(0, PATHS_SHOWN_MAX),
      pathCount: paths.length,
      why,
    };
  }

  #unreadable(): LocalText[] {
    const { damaged, missing, orphans = [] } = this.#state;
    return [
      ...damaged.map(({ file, byte }) =>
        localize((t) => t.repair.damaged(shownPath(this.#copy.member, file), byte)),
      ),
      ...missing.map((range) => localize((t) => t.repair.missing(range))),
      ...orphans.map((path) => localize((t) => t.repair.orphan(path))),
    ];
  }

  #changes(): LocalText[] {
    const { snapshot, zxid, lastZxid, epochs, endedSessions, isExact, salvaged, skipped } = this.#state;
    const folded = oversizedIn(this.#copy).filter(
      (each) => each <= lastZxid && !this.#without.includes(each),
    );
    return [
      localize((t) => t.repair.built(snapshot)),
      ...(salvaged ? [localize((t) => t.repair.salvaged(salvaged))] : []),
      ...(skipped?.ends ?? []).map(({ log, records }) => localize((t) => t.repair.skipped(log, records))),
      ...(skipped?.isConfirmed === false ? [localize((t) => t.repair.unconfirmed)] : []),
      ...folded.map((each) => localize((t) => t.repair.folded(each))),
      ...endedSessions.map((session) => localize((t) => t.repair.ended(session))),
      ...(isExact ? [] : [localize((t) => t.repair.inexact)]),
      ...(zxid === lastZxid ? [] : [localize((t) => t.repair.raised(zxid))]),
      ...(epochs === null ? [] : [localize((t) => t.repair.epochs(epochs.current, epochs.accepted))]),
      ...(salvaged === undefined ? salvageableOf(this.#copy) : []).map((file) =>
        localize((t) => t.repair.salvageable(file)),
      ),
    ];
  }
}

function oversizedIn({ start }: MemberData): number[] {
  return start.problems.flatMap(({ kind, txn }) =>
    kind === 'log-oversized' && txn !== undefined ? txn.zxid : [],
  );
}
