import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import { findPoint, pointLines, type RestoreSource, warningLines } from '@vivarium/backups';
import {
  backupMoment,
  type JobResult,
  type JobView,
  protectingPrefix,
  type WriteGuard,
} from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import { movedPath } from '@vivarium/jute';
import { CloseStack, DEFAULT_DATA_DIR, omitUnset, openScratch } from '@vivarium/platform';
import {
  apiError,
  type CommandConnection,
  type ConnectedEnsemble,
  FaultError,
  markOf,
  openDataFolder,
  stagePoint,
  withConfirmedPath,
} from '@vivarium/server';
import { rethrow } from '../../client/command-api.ts';
import { confirmByFlags } from '../../client/confirm-by-flags.ts';
import { type DirectApi, openDirectApi } from '../../client/direct-api.ts';
import { followJob, itemsOf, rowsOf } from '../../client/follow-job.ts';
import { resolveEnsemble } from '../../client/resolve-ensemble.ts';
import { undoAdvice } from '../../client/undo-command.ts';
import { checkUnlockReason } from '../../client/unlock.ts';
import { leftOutOf, previewLines, resultLines } from './subtree-report.ts';

export interface SubtreeOptions extends RestoreSource {
  /** The root of the subtree, below the chroot of the connection. */
  readonly path: string;
  readonly connection: CommandConnection;
  /** Returns the `naming` of a `Target`, given the name of the file's entry that was chosen. */
  readonly naming?: (entry: string | undefined) => readonly string[];
  readonly print: (line: string) => void;
  /** Unlocks a locked ensemble for this restore, with this reason in the audit log. */
  readonly unlockReason?: string | undefined;
  /** See `confirmByFlags`. */
  readonly flags?: readonly string[];
  /** Whether to delete the znodes that the source lacks. */
  readonly prunes?: boolean | undefined;
  /** The protected path that contains `path`. */
  readonly confirmedPath?: string | undefined;
  /** Asked after the preview. Nothing is written unless it resolves to true. */
  readonly confirm: () => Promise<boolean>;
}

/** `partly`: some znodes are not restored. `declined`: `confirm` said no, or a flag is missing. */
export type SubtreeOutcome = 'done' | 'partly' | 'declined';

/**
 * Restores a subtree into a running ensemble.
 * @throws StartError, ConfigError
 */
export async function restoreSubtree(options: SubtreeOptions): Promise<SubtreeOutcome> {
  const { connection, print, signal, unlockReason } = options;
  checkUnlockReason(unlockReason);
  const external = await resolveEnsemble({ ...connection, print, signal });
  return CloseStack.run(async (stack) => {
    try {
      const dataDir = resolve(connection.dataDir ?? DEFAULT_DATA_DIR);
      const subtree = movedPath(options.path, '/', external.clients.chroot || '/');
      const point = await findPoint({ ...options, subtree });
      if (options.prunes === true && point.losses.length > 0) throw apiError('PRUNE_PARTIAL');
      await openDataFolder(dataDir, stack, print);
      const { dir, release } = await openScratch(tmpdir());
      stack.defer(release);
      const at = backupMoment(await stagePoint(point, dir, markOf(external.clients, null)));
      for (const line of [
        `Restoring ${options.path} on ${external.label}`,
        ...pointLines(point, point.state.zxid),
        ...warningLines(point),
        '',
      ])
        print(line);
      const api = await openDirectApi(external, { dataDir, backupsDir: dir, print, signal }, stack);
      return await previewAndWrite(api, external, at, options);
    } catch (error) {
      return rethrow(error);
    }
  });
}

/** Returns the line that announces a lock; null if the ensemble is not locked. */
function lockLine(api: DirectApi, connection: string, unlockReason: string | undefined): string | null {
  const { mode, least } = api.decidedMode();
  if (mode !== 'locked') return null;
  const locked = `${connection} is locked (${least?.mode === 'locked' ? least.setting : 'the safe mode set in its dashboard'}).`;
  return unlockReason === undefined
    ? `${locked} This is only a preview. To write, add --unlock "REASON".`
    : `${locked} It will be unlocked for this restore, and your reason will be recorded in the audit log.`;
}

async function previewAndWrite(
  api: DirectApi,
  { label, name }: ConnectedEnsemble,
  at: string,
  options: SubtreeOptions,
): Promise<SubtreeOutcome> {
  const { path, print, signal, unlockReason: reason, confirmedPath: confirm } = options;
  const lock = lockLine(api, label, reason);
  if (lock !== null) print(lock);
  const follow = ({ job }: JobResult): Promise<JobView> =>
    followJob(api, job, '', { notify: print, showProgress() {}, signal });
  const subject = { path, at, below: true };
  const prune = options.prunes === true;
  const preview = await follow(await api.post('POST /api/past/restore-plan', { ...subject, prune }));
  signal.throwIfAborted();
  if (preview.fault?.code === 'NONODE') throw new StartError(`${path} does not exist in the source tree`);
  if (preview.fault !== null) throw new FaultError(preview.fault);
  const { prefixes } = await api.get('GET /api/guard');
  const planned = { job: preview, rows: await rowsOf(api, { id: preview.id }) };
  const shown = withConfirmedPath(planned, confirm, (each) => protectingPrefix(prefixes, each));
  for (const line of previewLines(shown.job, shown.rows, prune)) print(line);
  const { warnings } = await api.get('GET /api/past/warnings', { at, path });
  for (const { title, text } of warnings) print(`Warning: ${title.en} ${text.en}`);
  const staysLocked = lock !== null && reason === undefined;
  // A long preview scrolls the first notice out of sight.
  if (staysLocked) print(lock);
  const { missing, guard, ...body } = confirmByFlags(preview, options.flags ?? []);
  for (const line of missing) print(`This is only a preview. ${line}`);
  if (staysLocked || missing.length > 0 || !(await options.confirm())) return 'declined';
  signal.throwIfAborted();
  if (lock !== null && reason !== undefined) await api.unlock(reason);
  const given = { ...guard, ...omitUnset<WriteGuard>({ reason, confirm }) };
  const request = { ...subject, ...body, plan: preview.id, digest: preview.digest ?? '', guard: given };
  const job = await follow(await api.post('POST /api/past/restore', request));
  for (const line of resultLines(preview, job, await itemsOf(api, job))) print(line);
  if (job.undo !== null) print(undoAdvice(job.undo.id, options.naming?.(name)));
  const isWhole = job.state === 'done' && job.fault === null && leftOutOf(job) + leftOutOf(preview) === 0;
  return isWhole ? 'done' : 'partly';
}
