import { stat } from 'node:fs/promises';
import { plural } from '@vivarium/base';
import { StartError } from '@vivarium/host';
import { epochOf, hex64, type Zxid } from '@vivarium/jute';
import { type FileHistory, type FileState, type HistoryFiles, highestZxid } from '@vivarium/observe';
import { DAY_MS } from '@vivarium/timeline';
import { firstLoss, type Loss } from '../examine/first-loss.ts';
import { historyOf } from '../files/member-files.ts';
import {
  accepted,
  type RestoreMoment,
  type RestorePoint,
  type RestoreTarget,
  timeText,
} from './restore-point.ts';

const LAST = Number.MAX_SAFE_INTEGER as Zxid;

interface Stamp {
  readonly zxid: Zxid;
  readonly timeMs: number;
}

/** Snapshots and logs of one lineage: a member's, or those that the tap recorded. */
export class Recording {
  /** The folder, for messages. */
  readonly shown: string;
  readonly #files: HistoryFiles;
  readonly #history: FileHistory;

  constructor(shown: string, files: HistoryFiles) {
    this.shown = shown;
    this.#files = files;
    this.#history = historyOf(files);
  }

  get isEmpty(): boolean {
    return this.#files.snapshots.length + this.#files.logs.length === 0;
  }

  lastTxn(): Promise<Stamp | null> {
    return this.#history.timeOfTxn(LAST);
  }

  async lastZxid(): Promise<Zxid> {
    const { snapshots, logs } = this.#files;
    const known = [snapshots.at(-1), logs.at(-1), await this.lastTxn()];
    return Math.max(...known.map((each) => each?.zxid ?? 0)) as Zxid;
  }

  async has(zxid: number): Promise<boolean> {
    return this.#files.snapshots.some((each) => each.zxid === zxid) || this.#isLogged(zxid as Zxid);
  }

  /** Returns the last state that had begun at `timeMs`; null if the recording begins later. */
  async stampAt(timeMs: number): Promise<Stamp | null> {
    const txn = await this.#history.txnAtTime(timeMs);
    // A snapshot from a leader has no time of its own, but its tree existed when the file was written.
    for (const { zxid, path } of this.#files.snapshots.toReversed()) {
      if (zxid <= (txn?.zxid ?? -1)) break;
      const { mtimeMs } = await stat(path);
      if (mtimeMs <= timeMs && !(await this.#isLogged(zxid))) return { zxid, timeMs: mtimeMs };
    }
    return txn;
  }

  /** Describes the moments that it covers, for a message. */
  async span(): Promise<string> {
    const oldest = await this.#history.oldestState();
    const [first, last] = [
      oldest === null ? null : await this.#history.firstAfter(oldest),
      await this.lastTxn(),
    ];
    if (first !== null && last !== null)
      return `${this.shown} covers ${stampText(first)} to ${stampText(last)}`;
    return oldest === null
      ? `${this.shown} has no snapshot to apply its transactions to`
      : `${this.shown} contains only the tree at zxid ${hex64(await this.lastZxid())}`;
  }

  /** @throws StartError if the files do not give exactly that moment */
  async read(choice: RestoreTarget): Promise<Omit<RestorePoint, 'lastEpoch' | 'marginFromMs'>> {
    const { wanted, signal } = choice;
    const until = await this.#untilOf(wanted);
    const found = await this.#stateAt(until, choice);
    const loss = await firstLoss(this.#files, found.snapshot, until, signal);
    // If the files reach further than the tree, a running server has written more meanwhile.
    const isLossy = loss !== null && !loss.isTorn && loss.lastGood <= found.zxid;
    const losses = isLossy ? [this.#accept(loss, choice)] : [];
    const state =
      isLossy && loss.lastGood < found.zxid ? await this.#stateAt(loss.lastGood as Zxid, choice) : found;
    const { zxid, damage, isExact } = state;
    if (!isLossy && damage?.isTorn === false)
      losses.push(this.#accept({ lastGood: zxid, cause: damage.message, count: null }, choice));
    const last = await this.#history.timeOfTxn(zxid);
    const next = losses.length > 0 ? null : await this.#history.firstAfter(zxid);
    const timeMs = last?.zxid === zxid ? last.timeMs : null;
    const warnings = [];
    if (!isExact) warnings.push(FUZZY);
    if (loss?.isTorn === true) warnings.push(TORN);
    const why =
      wanted === null ? 'it is the latest tree in these files' : 'these files cover the point that you chose';
    return { state, from: this.shown, why, timeMs, next, losses, warnings };
  }

  async #stateAt(until: Zxid, { wanted, signal }: RestoreTarget): Promise<FileState> {
    const state = await this.#history.stateAt(until, undefined, () => signal.throwIfAborted());
    if (state !== null) return state;
    throw new StartError(
      wanted === null
        ? `${this.shown} has no loadable snapshot. Run "vivarium open" to see what is wrong`
        : `the tree cannot be rebuilt for that point: ${await this.span()} and may have gaps`,
    );
  }

  #accept({ lastGood, cause, count, isSkippable }: Omit<Loss, 'isTorn'>, choice: RestoreTarget): string {
    const lost = count === null ? 'Transactions' : `${plural(count, 'transaction')} or more`;
    if (isSkippable)
      return accepted(
        choice,
        `In ${this.shown}, ${cause}. A restore stops there, at zxid ${hex64(lastGood)}, but "vivarium repair" keeps the transactions from later logs, as Apache ZooKeeper does.`,
        "Restore from the repaired copy or from another member's data directory.",
      );
    return accepted(
      choice,
      `In ${this.shown}, ${cause}. ${lost} after zxid ${hex64(lastGood)} cannot be restored.`,
      `To restore the last good tree, use --at ${hex64(lastGood)}. Run "vivarium repair" to list what is lost after that. Another member's data directory may be intact.`,
    );
  }

  async #isLogged(zxid: Zxid): Promise<boolean> {
    return (await this.#history.timeOfTxn(zxid))?.zxid === zxid;
  }

  async #untilOf(wanted: RestoreMoment): Promise<Zxid> {
    if (wanted === null) return LAST;
    if (!('timeMs' in wanted)) return ('zxid' in wanted ? wanted.zxid : wanted.before - 1) as Zxid;
    const zxid = (await this.stampAt(wanted.timeMs))?.zxid ?? (0 as Zxid);
    const next = await this.#history.firstAfter(zxid);
    // A snapshot between two logged transactions replaced those that were never logged, at unknown times.
    const copy = this.#files.snapshots.findLast(
      (each) => each.zxid > zxid && each.zxid < (next?.zxid ?? LAST),
    );
    const copied = copy === undefined ? null : await this.#history.stateAt(copy.zxid);
    if (copied !== null && highestZxid(copied.tree) > zxid)
      throw new StartError(
        `${this.shown} has a gap at that time. Choose the tree before the gap (--at ${hex64(zxid)}) or after it (--at ${hex64(copied.zxid)})`,
      );
    // Read on to the next transaction, so that damage before it is not mistaken for the end.
    return next === null ? LAST : ((next.zxid - 1) as Zxid);
  }
}

const FUZZY =
  'The tree changed while the snapshot was being written, and no log extends past the end of the snapshot. Some znodes may be from a later point.';

const TORN =
  'The last log record is incomplete and was skipped. That write was never acknowledged, unless the file was truncated later.';

/** A tree that was lost longer ago than this is only mentioned, ms. */
const RECENT_LOSS_MS = 7 * DAY_MS;

const stampText = ({ zxid, timeMs }: Stamp): string => `${timeText(timeMs)} (zxid ${hex64(zxid)})`;

/**
 * Returns the wanted moment from the recording that covers it; without a moment, the end of the first recording.
 * @throws StartError
 */
export async function fromHistory(
  recordings: readonly Recording[],
  choice: RestoreTarget,
): Promise<RestorePoint> {
  const { wanted } = choice;
  const spans = async (some = recordings) => (await Promise.all(some.map((each) => each.span()))).join('; ');
  const [chosen, ...others] = await covering(recordings, wanted);
  if (chosen === undefined) throw new StartError(`that point in time was not recorded: ${await spans()}`);
  if (others.length > 0)
    throw new StartError(
      `multiple histories contain that zxid; specify one as SOURCE: ${await spans([chosen, ...others])}`,
    );
  const ends = await Promise.all(
    recordings.map(async (each) => ({
      epoch: epochOf(await each.lastZxid()),
      timeMs: (await each.lastTxn())?.timeMs ?? null,
    })),
  );
  const notes: { losses: string[]; warnings: string[] } = { losses: [], warnings: [] };
  if (wanted === null && recordings.length > 1) {
    const lost =
      "The ensemble's tree was lost or replaced, and the newest history contains only the tree from after that.";
    const advice = `To restore the earlier tree, add --at: ${await spans(recordings.slice(1))}.`;
    const isRecent = (ends[0]?.timeMs ?? 0) - (ends[1]?.timeMs ?? 0) < RECENT_LOSS_MS;
    if (isRecent) notes.losses.push(`${accepted(choice, lost, advice)} ${advice}`);
    else notes.warnings.push(`${lost} ${advice}`);
  }
  const point = await chosen.read(choice);
  const isPastEnd =
    wanted !== null && 'timeMs' in wanted && point.next === null && wanted.timeMs !== point.timeMs;
  if (isPastEnd && point.losses.length === 0) {
    const lost = `The files end before that time: ${await chosen.span()}. Anything written after that is missing.`;
    notes.losses.push(
      accepted(choice, lost, `To restore their latest tree, use --at ${hex64(point.state.zxid)}.`),
    );
  }
  const highest = ends.reduce((most, each) => (each.epoch > most.epoch ? each : most));
  return {
    ...point,
    lastEpoch: highest.epoch,
    marginFromMs: highest.timeMs,
    losses: [...point.losses, ...notes.losses],
    warnings: [...point.warnings, ...notes.warnings],
  };
}

async function covering(
  recordings: readonly Recording[],
  wanted: RestoreMoment,
): Promise<readonly Recording[]> {
  if (wanted === null) return recordings.slice(0, 1);
  if ('timeMs' in wanted) {
    const stamps = await Promise.all(recordings.map((each) => each.stampAt(wanted.timeMs)));
    const latestMs = Math.max(...stamps.map((stamp) => stamp?.timeMs ?? -1));
    return recordings.filter((_, at) => stamps[at]?.timeMs === latestMs).slice(0, 1);
  }
  const zxid = 'zxid' in wanted ? wanted.zxid : wanted.before;
  const have = await Promise.all(recordings.map((each) => each.has(zxid)));
  return recordings.filter((_, at) => have[at]);
}
