import {
  asBackupError,
  byEnsemble,
  checkedPiece,
  type EnsembleMark,
  ensembleLabel,
  ignoreStorageError,
  isSameEnsemble,
  isVerified,
  keyNeeded,
  LATE_MS,
  lastCopied,
  listPieces,
  loadIdentities,
  MANIFEST_FAULTS,
  ManagedStore,
  type Piece,
  PieceError,
  type PieceFaults,
  readPiece,
  SKEW_MS,
  type Span,
  type StoredBackup,
  spansOf,
  startOf,
  stateOf,
  timeText,
} from '@vivarium/backups';
import { inParallel } from '@vivarium/base';
import { ConfigError, validKeep } from '@vivarium/config';
import type { BackupView, LocalText } from '@vivarium/contract';
import { FaultError } from '../../base/faults.ts';
import { viewsOf } from '../backup-view.ts';
import { checkListed } from '../cycle.ts';
import { type BackupOnceOptions, prepare } from './backup-once.ts';

const IN_FLIGHT = 8;

export interface ListOptions extends BackupOnceOptions {
  /** Reads each backup and its transactions again. Also reports a copy of the transactions that has stopped. */
  readonly verify?: boolean;
  /** Files with secret keys of age, with which `verify` also loads encrypted backups. */
  readonly identityFiles?: readonly string[];
  /** Reports a fault if the last verified backup is older, or if a copy of the transactions has stopped. */
  readonly maxAgeMs?: number | undefined;
  /** Id of a backup whose tree is accepted as the right one. */
  readonly accept?: string | undefined;
}

export interface ListedBackup extends BackupView {
  /** Its name, or else its first server. */
  readonly ensemble: string;
}

export interface BackupList {
  readonly store: string;
  readonly backups: ListedBackup[];
  /** The findings of `verify` and `maxAgeMs`, as sentences. */
  readonly faults: string[];
}

/**
 * Lists the backups of the ensemble without connecting to it. If none is named, lists all.
 *
 * @throws ConfigError
 */
export async function listBackups(options: ListOptions): Promise<BackupList> {
  const { declared, storage, ensemble } = await prepare(options);
  const store = new ManagedStore(storage, null, {
    identities: await loadIdentities(options.identityFiles ?? []),
  });
  const faults: string[] = [];
  const isOwn = ({ manifest }: StoredBackup) =>
    ensemble === null || isSameEnsemble(manifest.ensemble, ensemble);
  try {
    if (options.accept !== undefined) await accept(store, options.accept);
    const checked = options.verify === true ? await verify(store, isOwn, options) : null;
    faults.push(...(checked?.faults ?? []));
    // Listing many pieces takes time, which must not make their copy look late.
    const listedAtMs = Date.now();
    const all = await store.list((id, why) => {
      const text = `${id} was skipped: ${MANIFEST_FAULTS[why]}`;
      if (options.verify === true && why !== 'archived') faults.push(`${text}.`);
      else options.print?.(text);
    });
    const own = all.filter(isOwn);
    const others = new Set(
      all.filter((each) => !isOwn(each)).map(({ manifest }) => ensembleLabel(manifest.ensemble)),
    );
    if (others.size > 0)
      options.print?.(
        `There are ${own.length > 0 ? 'also' : 'only'} backups of ${[...others].join(', ')}. Run without --connect to see them.`,
      );
    const pieces = await listPieces(store);
    const groups = byEnsemble(own).map((group): ListedBackup[] => {
      const spans = spansOf(group, pieces, checked?.pieceFaults);
      if (checked !== null) faults.push(...spans.flatMap(spanFaults));
      if ((checked !== null || options.maxAgeMs !== undefined) && declared.transactions !== false)
        faults.push(...copyFaults(spans, listedAtMs));
      const label = ensembleLabel(group[0]?.manifest.ensemble as EnsembleMark);
      return viewsOf(group, validKeep(declared.keep), Date.now(), spans).map((view) => ({
        ...view,
        ensemble: label,
      }));
    });
    if (checked !== null) faults.push(...stateFaults(own, storage.label));
    if (options.maxAgeMs !== undefined)
      faults.push(...ageFaults(own.length > 0 ? groups : [[]], options.maxAgeMs, storage.label));
    return {
      store: storage.label,
      backups: groups.flat().sort((a, b) => b.atMs - a.atMs),
      faults: [...new Set(faults)],
    };
  } catch (error) {
    if (error instanceof ConfigError) throw error;
    if (options.signal?.aborted === true)
      return { store: storage.label, backups: [], faults: ['interrupted'] };
    const { message } = asBackupError(error, storage.label);
    if (options.verify !== true && options.maxAgeMs === undefined) throw new ConfigError(message);
    return { store: storage.label, backups: [], faults: [message] };
  }
}

async function accept(store: ManagedStore, id: string): Promise<void> {
  await store.accept(id).catch((error: unknown) => {
    const isUnknown = error instanceof FaultError && error.fault.code === 'NOT_FOUND';
    throw isUnknown ? new ConfigError(`--accept ${id}: ${store.storage.label} has no such backup`) : error;
  });
}

/** Reads backups and their pieces again. `faults` are those that the state of a backup does not show. */
async function verify(
  store: ManagedStore,
  isOwn: (backup: StoredBackup) => boolean,
  { signal }: ListOptions,
): Promise<{ readonly faults: string[]; readonly pieceFaults: PieceFaults }> {
  const faults: string[] = [];
  const pieceFaults = new Map<string, LocalText>();
  const backups = await store.list((id, why) => {
    if (why !== 'archived') faults.push(`${id} was skipped: ${MANIFEST_FAULTS[why]}.`);
  });
  for (const backup of backups.filter(isOwn)) {
    const { id, encryption } = backup.manifest;
    let hasKey = store.identities.length > 0;
    const notChecked = (error: unknown) =>
      `${id} was not checked. ${asBackupError(error, store.storage.label).message}`;
    await checkListed({ store, wallMs: Date.now, signal }, backup).catch((error: unknown) => {
      signal?.throwIfAborted();
      const lacksKey = error instanceof FaultError && error.fault.code === 'BACKUP_ENCRYPTED';
      hasKey &&= !lacksKey;
      faults.push(
        lacksKey ? `${id} was not loaded: ${keyNeeded(encryption?.recipients ?? [])}.` : notChecked(error),
      );
    });
    const check = async (piece: Piece): Promise<void> => {
      try {
        await (hasKey ? readPiece : checkedPiece)(store, piece, signal);
        if (backup.damagedPieces?.includes(piece.sha256) === true)
          await store.storage.mark(id, `damaged-piece-${piece.sha256}`, false).catch(ignoreStorageError);
      } catch (error) {
        if (!(error instanceof PieceError)) throw error;
        pieceFaults.set(piece.sha256, error.reason);
      }
    };
    const pieces = startOf(backup) === null ? [] : await listPieces(store, id);
    if (pieces instanceof Error) faults.push(notChecked(pieces));
    else await inParallel(pieces, IN_FLIGHT, check);
    signal?.throwIfAborted();
  }
  return { faults, pieceFaults };
}

function spanFaults({ backup, problem }: Span): string[] {
  return problem === null ? [] : [`${backup.manifest.id}: ${problem.text.en}`];
}

/** Reports a copy of the transactions that has stopped, or whose newest ones cannot be restored. */
function copyFaults(spans: readonly Span[], nowMs: number): string[] {
  const span = lastCopied(spans.filter(({ from }) => from.timeMs <= nowMs + SKEW_MS));
  if (span === undefined) return [];
  if (span.problem !== null || nowMs - span.completeMs <= LATE_MS) return spanFaults(span);
  return [
    `The transactions for ${ensembleLabel(span.backup.manifest.ensemble)} are complete only until ${timeText(span.completeMs)}. Check the dashboard that copies them. If you do not copy transactions, add --no-transactions.`,
  ];
}

function stateFaults(backups: readonly StoredBackup[], label: string): string[] {
  const faults = backups.flatMap((backup) => {
    const { state, problem } = stateOf(backup);
    // A bucket archives objects on purpose, so that is no fault while a verified backup exists.
    const isArchived = state === 'unavailable' && backup.unavailable === 'archived';
    return problem === null || isArchived ? [] : `${backup.manifest.id}: ${problem.text.en}`;
  });
  return backups.some(isVerified) ? faults : [...faults, `${label} has no verified backup.`];
}

function ageFaults(groups: readonly (readonly ListedBackup[])[], maxAgeMs: number, label: string): string[] {
  const nowMs = Date.now();
  return groups.flatMap((group) => {
    const of = groups.length > 1 ? ` of ${group[0]?.ensemble}` : '';
    const last = group.find(({ state, atMs }) => state === 'verified' && atMs <= nowMs + SKEW_MS);
    if (last === undefined) return `${label} has no verified backup${of}.`;
    if (last.treeChange !== undefined) return last.treeChange.problem.text.en;
    const minutes = Math.floor((nowMs - last.atMs) / 60_000);
    const age = minutes < 120 ? `${minutes} min` : `${Math.floor(minutes / 60)} h`;
    return nowMs - last.atMs > maxAgeMs ? `The last verified backup${of}, ${last.id}, is ${age} old.` : [];
  });
}
