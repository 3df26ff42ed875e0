import { FaultError, plural } from '@vivarium/base';
import type { LocalText } from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import { ensembleLabel } from '../files/manifest.ts';
import { recipientsOf } from '../store/age.ts';
import { isStorageError } from '../store/backup-storage.ts';
import type { ManagedStore, StoredBackup } from '../store/backup-store.ts';
import { listPieces, type Piece, PieceError } from '../store/pieces.ts';
import { covers, type Span, spansOf } from '../store/spans.ts';
import { assembleMoment } from '../store/transactions.ts';
import { changeProblem, keyNeeded, MANIFEST_FAULTS, transactionsUnlisted } from '../verify/problems.ts';
import { byEnsemble, byTreeTime, changesInOrder } from '../verify/tree-changes.ts';
import {
  type BackupPoint,
  epochsOf,
  fromBackup,
  fromTransactions,
  lossBeside,
  shrinkageSince,
} from './from-backup.ts';
import { contains, rankSpans, rivalOf } from './rank-spans.ts';
import { accepted, type RestorePoint, type RestoreTarget, timeText } from './restore-point.ts';
import { shortfallOf, skipTexts } from './shortfall.ts';
import { unreadWithin } from './unread-znodes.ts';

export interface BackupChoice extends RestoreTarget {
  /** Name or one server of the ensemble, if the store has backups of several. */
  readonly ensemble?: string | undefined;
  readonly id?: string | undefined;
}

/** The span that was read, its tree, and all spans as that reading has left them. */
interface LoadedSpan {
  readonly span: Span;
  readonly point: BackupPoint;
  readonly spans: readonly Span[];
}

const NAME_ONE = 'Specify the backup that you want as SOURCE. To list backups, run "vivarium backup --list".';

/** Faults of one backup, after which another may still work. */
const SKIPPED_FOR: Readonly<Record<string, string>> = {
  BACKUP_DAMAGED: 'it is corrupt',
  BACKUP_ARCHIVED: 'it is archived in S3',
  NOT_FOUND: 'it has since been deleted',
};

/**
 * Reads the wanted moment from the backup whose span covers it, or else the newest tree. Anything less, and a tree that
 * was lost, needs `acceptsLoss`. A backup that is named without a moment is taken alone.
 * @throws StartError
 */
export async function fromStore(store: ManagedStore, choice: BackupChoice): Promise<RestorePoint> {
  const { id, wanted } = choice;
  const skipped = new Map<string, string>();
  const listed = await store.list((each, why) => {
    if ((id ?? each) === each) skipped.set(each, MANIFEST_FAULTS[why]);
  });
  const all = ofOneEnsemble(listed, store.storage.label, choice);
  const isAlone = id !== undefined && wanted === null;
  const pieces = isAlone ? [] : await listPieces(store);
  const unlisted =
    pieces instanceof Error ? [accepted(choice, transactionsUnlisted(pieces).text.en, NAME_ONE)] : [];
  const taken = await readBest(store, all, pieces, skipped, choice);
  const { span, point, spans } = taken;
  const rival = id === undefined ? rivalOf(span, spans, wanted) : undefined;
  if (rival !== undefined)
    throw new StartError(
      `That zxid occurs in both backup ${span.backup.manifest.id} and backup ${rival.backup.manifest.id}, because the tree was lost or rolled back. Specify one of them as SOURCE, or pass a time to --at`,
    );
  const ids = new Set(listed.map(({ manifest }) => manifest.id));
  const strays = pieces instanceof Error ? [] : pieces.filter((piece) => !ids.has(piece.id));
  for (const stray of strays)
    if (!skipped.has(stray.id)) skipped.set(stray.id, 'only its transactions remain');
  const notes = [
    treeChangeOf(taken, all, skipped, choice),
    ...(isAlone ? [] : [shortfallOf(span, choice, { spans, skipped, strays })]),
    point,
  ];
  return {
    ...point,
    ...epochsOf(all.map(({ manifest }) => manifest)),
    restores: {
      lastEpoch: Math.max(0, ...all.flatMap(({ restoredEpochs = [] }) => restoredEpochs)),
      note: (epoch) => store.storage.mark(span.backup.manifest.id, `restored-${epoch}`, true),
    },
    why: whyOf(taken, choice, skipped.size > 0),
    losses: [...unlisted, ...notes.flatMap(({ losses }) => losses)],
    warnings: notes.flatMap(({ warnings }) => warnings),
  };
}

/**
 * Reads the best span that works, and adds the backups that do not to `skipped`. A piece that fails shortens its span,
 * so the spans are ranked again. Remembered damage is tried too, because the file may have been put back.
 * @throws StartError
 */
async function readBest(
  store: ManagedStore,
  all: readonly StoredBackup[],
  pieces: readonly Piece[] | Error,
  skipped: Map<string, string>,
  choice: BackupChoice,
  faults = new Map<string, LocalText>(),
): Promise<LoadedSpan> {
  const spans = spansOf(all, pieces, faults);
  const candidates = rankSpans(spans, choice.wanted).filter(
    ({ backup: { manifest } }) => (choice.id ?? manifest.id) === manifest.id && !skipped.has(manifest.id),
  );
  const isWhole = ({ backup }: Span): boolean => unreadWithin(backup.manifest, choice.subtree).count === 0;
  for (const [at, span] of candidates.entries()) {
    const isOutdone = !isWhole(span) && candidates.slice(at).some(isWhole);
    const point = isOutdone ? 'it is missing znodes' : await read(store, span, choice);
    if (point instanceof PieceError)
      return readBest(store, all, pieces, skipped, choice, faults.set(point.piece.sha256, point.reason));
    if (typeof point !== 'string') return { span, point, spans };
    skipped.set(span.backup.manifest.id, point);
  }
  const oldest = spans.at(-1);
  const why =
    candidates.length + faults.size === 0 && oldest !== undefined && choice.id === undefined
      ? `has no backup from before that point; the oldest is from ${timeText(oldest.from.timeMs)}`
      : `has no usable backup${choice.id === undefined ? '' : ` ${choice.id}`}`;
  throw new StartError([`${store.storage.label} ${why}.`, ...skipTexts(skipped)].join(' '));
}

function ofOneEnsemble(
  all: readonly StoredBackup[],
  label: string,
  { ensemble, id }: BackupChoice,
): StoredBackup[] {
  const isMeant = ({ manifest }: StoredBackup): boolean =>
    id !== undefined
      ? manifest.id === id
      : ensemble === undefined ||
        ensembleLabel(manifest.ensemble) === ensemble ||
        manifest.ensemble.servers.some((server) => server + manifest.ensemble.chroot === ensemble);
  const [one = [], another] = byEnsemble(all).filter((group) => group.some(isMeant));
  const isUnclear = ensemble === undefined ? another !== undefined : one.length === 0;
  if (id === undefined && isUnclear && all.length > 0) {
    const names = new Set(all.map(({ manifest }) => ensembleLabel(manifest.ensemble)));
    throw new StartError(`${label} has backups of ${[...names].join(', ')}. Choose one with --ensemble`);
  }
  return one;
}

/** Returns the tree, the reason why this backup gives none, or the first piece that cannot be used. */
async function read(
  store: ManagedStore,
  span: Span,
  choice: BackupChoice,
): Promise<BackupPoint | string | PieceError> {
  const { wanted, signal } = choice;
  const { backup, recipients, pieces } = span;
  const shown = `${store.storage.label}/${backup.manifest.id}`;
  const keys = await recipientsOf(store.identities);
  const hasKey = recipients.length === 0 || recipients.some((each) => keys.includes(each.toLowerCase()));
  // A named backup is tried anyway, because no checksum protects the keys in its manifest.
  if (!hasKey && choice.id === undefined) return keyNeeded(recipients);
  try {
    if (pieces.length > 0) {
      const { dir, release } = await assembleMoment(store, span, wanted, signal);
      return await fromTransactions(span, dir, shown, choice).finally(release);
    }
    const { manifest, snapshot, release } = await store.fetch(backup.manifest.id, signal);
    return await fromBackup(manifest, snapshot, shown, choice).finally(release);
  } catch (error) {
    if (error instanceof PieceError) return error;
    if (isStorageError(error))
      throw new StartError(`${shown} cannot be loaded: ${error.message}`, { cause: error });
    if (!(error instanceof FaultError)) throw error;
    const { code, about } = error.fault;
    if (code === 'BACKUP_ENCRYPTED') return keyNeeded(recipients);
    const why = code === 'BACKUP_STORE' ? `it cannot be read (${about})` : SKIPPED_FOR[code];
    if (why === undefined) throw error;
    return why;
  }
}

/** Says whether the tree was lost or has shrunk, in the backup or in the transactions after it. @throws StartError */
function treeChangeOf(
  { span, point, spans }: LoadedSpan,
  all: readonly StoredBackup[],
  skipped: ReadonlyMap<string, string>,
  choice: BackupChoice,
): Pick<RestorePoint, 'losses' | 'warnings'> {
  const isNewest = choice.wanted === null && span.pieces.length > 0;
  // The transactions may lead past a backup whose smaller tree an operator has accepted.
  const isPassed = (each: Span): boolean =>
    isNewest && each.from.zxid > span.from.zxid && contains(span, each);
  const passed = spans.find((each) => each.backup.isAccepted === true && isPassed(each));
  const { backup } = passed ?? span;
  // Either clock can be wrong, the dashboard's or the leader's, so a mark in either order counts.
  const inOrder = byTreeTime(all);
  const changes = new Map([...changesInOrder(inOrder), ...changesInOrder(all)]);
  const change = changes.get(backup);
  const changed = change === undefined ? [] : [changeProblem(change).text.en];
  if (choice.id !== undefined) return { losses: [], warnings: changed };
  const losses = changed.map((text) => accepted(choice, text, NAME_ONE));
  if (isNewest) losses.push(...shrinkageSince(backup, point, choice));
  if (choice.wanted !== null || losses.length > 0) return { losses, warnings: [] };
  const outranked = inOrder
    .slice(0, inOrder.indexOf(backup))
    .filter(({ manifest }) => manifest.loaded !== null && !skipped.has(manifest.id));
  const later = outranked.find((each) => !changes.has(each)) ?? outranked[0];
  return { losses: later === undefined ? [] : lossBeside(later, point, choice), warnings: [] };
}

function whyOf({ span, spans }: LoadedSpan, { id, wanted }: BackupChoice, hasSkipped: boolean): string {
  if (id !== undefined) return 'you specified it';
  if (spans.length === 1) return `it is the only ${hasSkipped ? 'usable ' : ''}backup`;
  if (span.pieces.length > 0)
    return `its transactions extend ${wanted !== null && covers(span, wanted) ? 'to that point' : 'furthest'}`;
  const which = `${hasSkipped ? 'usable one of' : 'of'} ${plural(spans.length, 'backup')}`;
  return wanted === null ? `it is the newest ${which}` : `it is the last ${which} before that point`;
}
