import { count, plural, undoWriteCount } from '@vivarium/base';
import {
  CHANGED_SINCE_CODES,
  type GuardView,
  type JobView,
  protectingPrefix,
  type UndoOffer,
  type UndoResult,
  type UndoView,
  type WriteGuard,
} from '@vivarium/contract';
import { omitUnset } from '@vivarium/platform';
import { countOf, FaultError } from '@vivarium/server';
import type { CommandApi, CommandOptions } from '../../client/command-api.ts';
import { adviceOf, confirmByFlags } from '../../client/confirm-by-flags.ts';
import { followJob, itemsOf } from '../../client/follow-job.ts';
import { undoCommand } from '../../client/undo-command.ts';
import { lockedLine, whileUnlocked } from '../../client/unlock.ts';
import type { FlagValues } from '../../flags/flag.ts';
import { differenceOf, endingOf, type ReportRow, rowLines, whyLeftOut } from '../import/import-report.ts';
import type { UNDOING_FLAGS } from './command.ts';
import { previewNotes, previewRows } from './undo-preview.ts';

interface UndoOptions extends CommandOptions {
  readonly id: string;
  readonly flags: FlagValues<typeof UNDOING_FLAGS>;
  /** Asks for the name of the znode that contains all writes. */
  readonly confirm: (path: string) => Promise<boolean>;
}

/** The output of `--json`. */
interface UndoReport {
  readonly outcome: 'done' | 'incomplete' | 'rejected';
  readonly id: string;
  /** Number of writes in the undo record. `rows` has the first 100. */
  readonly writes: number;
  readonly rows: readonly ReportRow[];
  readonly notes: readonly string[];
  /** Null if nothing was sent. */
  readonly result: WriteReport | null;
}

interface WriteReport {
  readonly undone: number;
  readonly failed: readonly { readonly path: string; readonly reason: string }[];
  /** The ID and the command that undo this undo. */
  readonly undo: string | null;
  readonly undoCommand: string | null;
}

/** Previews an undo, and sends it once it is confirmed. @throws FaultError */
export async function undoChange(api: CommandApi, options: UndoOptions): Promise<UndoReport> {
  const { id, flags, print, notify, signal } = options;
  const guard = await api.get('GET /api/guard');
  const view = await api.get('GET /api/undo', { id });
  const rows = await previewRows(api, view, flags.diff === true);
  const notes = previewNotes(view);
  for (const line of [`Undoing ${id} on ${guard.connection}`, ...rows.flatMap(rowLines), ...notes])
    print(line);
  const preview = { id, writes: view.writes, rows, notes, result: null };
  const obstacles = obstaclesTo(view, guard, options);
  for (const line of obstacles) notify(line);
  if (obstacles.length > 0 || undoWriteCount(view) === 0) return { outcome: 'rejected', ...preview };
  if (flags['dry-run']) return { outcome: willBeWhole(view) ? 'done' : 'incomplete', ...preview };
  if (!(await options.confirm(view.path))) return { outcome: 'rejected', ...preview };
  const sent = await whileUnlocked(api, flags.unlock, flags.ticket, async (renew) => {
    signal.throwIfAborted();
    const result = await send(api, options);
    if (result.job === null) return result;
    const { job } = await api.get('GET /api/jobs/one', { id: result.job });
    return followJob(api, job, 'Undoing', options, renew);
  });
  const { isWhole, undo, ...written } =
    'state' in sent ? await reportJob(api, sent, options) : reportWrite(sent, options);
  if (undo) print(api.undoAdvice(undo.id));
  const result = {
    ...written,
    undo: undo?.id ?? null,
    undoCommand: undo ? undoCommand(undo.id, options.via.naming) : null,
  };
  return { outcome: isWhole ? 'done' : 'incomplete', ...preview, result };
}

function willBeWhole(view: UndoView): boolean {
  const { writes, lost, missingParents, isUnchecked } = view;
  return undoWriteCount(view) === writes && !lost && missingParents === undefined && !isUnchecked;
}

/** Says before the question which flags are missing. The server checks them again. */
function obstaclesTo({ steps, unmasked }: UndoView, guard: GuardView, { flags }: UndoOptions): string[] {
  const obstacles: string[] = [];
  if (guard.access?.rights.includes('edit') === false && !flags['dry-run'])
    obstacles.push('An undo requires the editor role.');
  if (guard.mode === 'locked' && flags.unlock === undefined && !flags['dry-run'])
    obstacles.push(lockedLine(guard.connection));
  const prefixes = steps.flatMap(({ path }) => protectingPrefix(guard.prefixes, path) ?? []);
  if (prefixes.length > 0 && !prefixes.includes(flags.confirm ?? ''))
    obstacles.push(adviceOf({ code: 'PROTECTED', names: prefixes }) ?? '');
  if (unmasked && !flags['allow-unmask'])
    obstacles.push('To make the masked values visible, add --allow-unmask.');
  return obstacles;
}

async function send(api: CommandApi, { id, flags }: UndoOptions): Promise<UndoResult> {
  const { unlock, reason = unlock, ticket, confirm, 'allow-unmask': unmask } = flags;
  const given = omitUnset<WriteGuard>({ reason, ticket, confirm, unmask });
  const post = (guard: WriteGuard) => api.post('POST /api/undo', { id, guard: { ...given, ...guard } });
  return post(confirmByFlags({}, Object.keys(flags)).guard).catch((error: unknown) => {
    // Only the refusal names the members that --allow-unchecked vouches for.
    if (!(error instanceof FaultError && error.fault.code === 'LIMIT_UNKNOWN')) throw error;
    const { missing, guard } = confirmByFlags(error.fault, Object.keys(flags));
    if (missing.length > 0) throw error;
    return post(guard);
  });
}

type Written = Pick<WriteReport, 'undone' | 'failed'> & {
  isWhole: boolean;
  undo: UndoOffer | null | undefined;
};

function reportWrite({ undo, warnings = [] }: UndoResult, { print, notify }: UndoOptions): Written {
  print('Undid 1 write.');
  for (const { meaning } of warnings) notify(`Warning: ${meaning}`);
  return { isWhole: true, undone: 1, failed: [], undo };
}

async function reportJob(api: CommandApi, job: JobView, { print, notify }: UndoOptions): Promise<Written> {
  const { state, fault, undo } = job;
  const items = await itemsOf(api, job);
  const hasChanged = countOf(job, 'changedSince') > 0;
  const rows = items.flatMap((item): ReportRow[] => {
    const { what, path, detail } = item;
    if (hasChanged && what === 'failed' && CHANGED_SINCE_CODES.includes(detail))
      return [{ op: 'skip', path, warnings: [], reason: 'changed since' }];
    if (hasChanged && what === 'kept' && detail === 'pruneParent')
      return [{ op: 'keep', path, warnings: [], reason: whyLeftOut(item) }];
    return differenceOf(item);
  });
  const undone = countOf(job, 'undone');
  print(`Undid ${plural(undone, 'write')}.`);
  for (const line of rows.flatMap(rowLines)) print(line);
  if (job.itemsFound > items.length)
    notify(`The job has ${count(job.itemsFound - items.length)} more results than it can list.`);
  const ending = endingOf(job, 'undo');
  if (ending !== null) notify(ending);
  const failed = rows.map(({ path, reason = '' }) => ({ path, reason }));
  return { isWhole: state === 'done' && fault === null && failed.length === 0, undone, failed, undo };
}
