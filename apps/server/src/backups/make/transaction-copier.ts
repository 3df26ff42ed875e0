import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import {
  addRecord,
  asBackupError,
  isEncryptedFor,
  isUsable,
  listPieces,
  localizeBackup,
  type ManagedStore,
  notCopied,
  passes,
  type StoredBackup,
  spanOf,
  startOf,
  storePiece,
  VERSION_FOLDER,
} from '@vivarium/backups';
import type { BackupProblem, LocalText } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import { listHistoryFiles, type Position, stretchAfter } from '@vivarium/observe';
import { MISSING, nullIf } from '@vivarium/platform';
import { historyWritten, isTapCurrent, isTapOn, type TappedSource, tapDown } from './tap-source.ts';

const PIECE_BYTES = 8 * 1_048_576;

export interface CopierDeps {
  readonly store: ManagedStore;
  readonly live: TappedSource;
  /** Folder of the tap's history. */
  readonly history: string;
  readonly encryptTo: readonly string[];
  readonly wallMs: () => number;
  readonly log: (text: string) => void;
}

/** A backup that transactions are stored with. `until` is unknown until the place was asked. */
interface Base {
  readonly backup: StoredBackup;
  readonly start: Position;
  until?: Position;
}

/**
 * Copies the transactions of the tap's history to the place of the backups. The history on disk is its queue, and the
 * place says how far it has come, so it has no state to lose in a restart or an outage.
 */
export class TransactionCopier {
  /** The place has every transaction up to this time; null before the first success. */
  copiedAtMs: number | null = null;
  problem: BackupProblem | null = null;
  readonly #deps: CopierDeps;
  /** Oldest first. Each is completed up to the next one, so that any of them can be deleted alone. */
  #bases: Base[] | null = null;
  /** The replica at the last success. It is another object once the tap has started anew. */
  #copiedTree: unknown;

  constructor(deps: CopierDeps) {
    this.#deps = deps;
  }

  /** Stores the further transactions with a backup that was just made. */
  follow(backup: StoredBackup): void {
    this.#bases?.push(...basesOf([backup]));
  }

  /**
   * Copies what is new. Returns false if a backup from the tap must be made first. Never rejects.
   * @param list returns the backups of the ensemble, newest first
   */
  async copy(list: () => Promise<readonly StoredBackup[]>, signal: AbortSignal): Promise<boolean> {
    const { live, store, wallMs, encryptTo } = this.#deps;
    const fail = (cause: LocalText): void => {
      this.problem = notCopied(cause);
    };
    const [startedAtMs, isOn] = [wallMs(), isTapOn(live)];
    try {
      const isCurrent = isOn && (await isTapCurrent(live));
      const { tree, reader } = live.transactions;
      const wanted = reader?.zxid ?? Infinity;
      const backups = await list();
      this.#bases ??= resumed(backups, encryptTo);
      const [only, next] = this.#bases;
      const listed = backups.find(({ manifest }) => manifest.id === this.#bases?.at(-1)?.backup.manifest.id);
      const isIdle =
        listed !== undefined &&
        next === undefined &&
        tree === this.#copiedTree &&
        only?.until?.zxid === wanted;
      if (!isIdle) await historyWritten(live);
      const isWhole = isIdle || (await this.#copyAll(this.#bases, wanted, isOn, signal));
      const [base] = this.#bases;
      if (isWhole && base !== undefined) await this.#record(base, isCurrent ? startedAtMs : undefined);
      // The transactions still help an earlier backup, but they need a usable one of their own.
      const isLost = listed !== undefined && !isUsable(listed);
      if (!isOn) fail(tapDown(live).reason);
      else if (!isWhole || isLost) {
        fail(localizeBackup((t) => t.noBase));
        return false;
      } else if (!isCurrent) fail(localizeBackup((t) => t.tapUnconfirmed));
      else [this.copiedAtMs, this.problem, this.#copiedTree] = [startedAtMs, null, tree];
    } catch (error) {
      fail(asBackupError(error, store.storage.label).problem.text);
    }
    return true;
  }

  /** Returns whether the place has everything up to the zxid `wanted`. */
  async #copyAll(bases: Base[], wanted: number, isOn: boolean, signal: AbortSignal): Promise<boolean> {
    for (let [base] = bases; base !== undefined; [base] = bases) {
      const next = bases[1];
      const isCurrent = await this.#copyAfter(base, next?.start, signal);
      if (next === undefined && isCurrent && (base.until?.zxid ?? -1) >= wanted) return true;
      await this.#record(base);
      // A tap that is starting may still get the transactions that its history lost in a crash.
      if (next === undefined && !isOn) return false;
      if (bases[1] === undefined && base.until !== undefined)
        this.#deps.log(
          `the stored transactions end at zxid ${hex64(base.until.zxid)} and will resume after the next backup: the tap missed some transactions, or the tree was replaced`,
        );
      bases.shift();
    }
    return false;
  }

  /** Records how far the transactions of a backup are stored. Without `completeMs`, more may follow the last at once. */
  async #record({ backup, until }: Base, completeMs?: number): Promise<void> {
    const { storage } = this.#deps.store;
    const [entry] = await storage.entries(backup.manifest.id);
    if (entry === undefined || until === undefined) return;
    await addRecord(storage, entry, { zxid: until.zxid, timeMs: completeMs ?? until.timeMs - 1 });
  }

  /** Copies the transactions after a backup, up to `goal`. Returns true if they lead to the end of today's history. */
  async #copyAfter(base: Base, goal: Position | undefined, signal: AbortSignal): Promise<boolean> {
    const { store, history, encryptTo } = this.#deps;
    const { id } = base.backup.manifest;
    // Somebody may have deleted the backup, or the whole place.
    if ((await store.storage.entries(id)).length === 0) return false;
    if (base.until === undefined) {
      const pieces = await listPieces(store, id);
      if (pieces instanceof Error) throw pieces;
      base.until = spanOf(base.backup, pieces).until;
    }
    // The last transactions before a loss of the tree are in a history that was set aside.
    const earlier = (await readdir(join(history, 'earlier')).catch(nullIf(...MISSING))) ?? [];
    for (const dir of [
      history,
      ...earlier
        .sort()
        .reverse()
        .map((name) => join(history, 'earlier', name)),
    ]) {
      const files = await listHistoryFiles(join(dir, VERSION_FOLDER)).catch(nullIf(...MISSING));
      while (files !== null) {
        if (goal !== undefined && passes(base.start, base.until, goal)) return false;
        const stretch = await stretchAfter(files, base.until, {
          bytesMax: PIECE_BYTES,
          untilMs: goal?.timeMs,
        });
        if (stretch === null) break;
        const { log, last, stop } = stretch;
        if (log !== null)
          await storePiece(store, { id, after: base.until.zxid, last }, log, { encryptTo, signal });
        base.until = last;
        if (log === null || stop !== 'limit') return stop === 'end' && dir === history;
      }
    }
    return false;
  }
}

/**
 * Returns the backups to go on with after a restart, which may have come before the last but one was completed.
 * Transactions always have the keys of their backup, so that one secret key restores both.
 */
function resumed(newestFirst: readonly StoredBackup[], encryptTo: readonly string[]): Base[] {
  const bases = basesOf(newestFirst).slice(0, 2).reverse();
  return bases.slice(bases.findLastIndex(({ backup }) => !isEncryptedFor(backup.manifest, encryptTo)) + 1);
}

function basesOf(backups: readonly StoredBackup[]): Base[] {
  return backups.filter(isUsable).flatMap((backup) => {
    const start = startOf(backup);
    return start === null ? [] : { backup, start };
  });
}
