import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import { findPoint, pointLines, type RestoreSource, warningLines } from '@vivarium/backups';
import { ConfigError } from '@vivarium/config';
import { backupMoment, type JobKind, type JobView } from '@vivarium/contract';
import { printable, StartError } from '@vivarium/host';
import { movedPath } from '@vivarium/jute';
import { CloseStack, DEFAULT_DATA_DIR, openScratch } from '@vivarium/platform';
import {
  type Author,
  apiError,
  auditedChange,
  connectedEnsemble,
  type DashboardOptions,
  FaultError,
  type JobBodies,
  leftOutOf,
  markOf,
  oldTreeWarnings,
  openDataFolder,
  openUnserved,
  planRows,
  previewLines,
  resultLines,
  type Services,
  stagePoint,
  storedPlanOf,
  terminalAuthor,
  undoAdvice,
  withConfirmedPath,
} from '@vivarium/server';
import { refusalOf } from '../../client/refusal.ts';
import { checkUnlockReason } from '../../client/unlock.ts';

export interface SubtreeOptions extends RestoreSource {
  /** The root of the subtree, below the chroot of the connection. */
  readonly path: string;
  /** Of the options of `vivarium up`, those that describe the connection apply, and `dataDir`. */
  readonly connection: DashboardOptions;
  readonly print: (line: string) => void;
  /** Unlocks a locked ensemble for this restore, with this reason in the audit log. */
  readonly unlockReason?: string | undefined;
  /** Whether to write large values although the size limit of a member is unknown. */
  readonly allowsUnchecked?: boolean | undefined;
  /** Whether to delete the znodes that the source lacks. */
  readonly prunes?: boolean | undefined;
  readonly allowsHarm?: boolean | undefined;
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
  const { connection, signal, unlockReason } = options;
  checkUnlockReason(unlockReason);
  const print = (line: string): void => options.print(printable(line));
  const external = await connectedEnsemble({ ...connection, signal }, (warning) =>
    print(`Warning: ${warning}`),
  );
  if (external === null) throw new ConfigError('specify the ensemble with --connect or --connect-config');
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
      const deps = await openUnserved(external, { dataDir, backupsDir: dir, print, signal }, stack);
      const outcome = await previewAndWrite(deps, at, { ...options, print });
      if (outcome.canUndo) print(undoAdvice(dataDir));
      return outcome.result;
    } catch (error) {
      throw error instanceof FaultError ? refusalOf(error.fault) : error;
    }
  });
}

/** Returns the line that announces a lock; null if the ensemble is not locked. */
function lockLine({ writes, connection }: Services, unlockReason: string | undefined): string | null {
  const { mode, least } = writes.safeMode.decided;
  if (mode !== 'locked') return null;
  const locked = `${connection()} is locked (${least?.mode === 'locked' ? least.setting : 'the safe mode set in its dashboard'}).`;
  return unlockReason === undefined
    ? `${locked} This is only a preview. To write, add --unlock "REASON".`
    : `${locked} It will be unlocked for this restore, and your reason will be recorded in the audit log.`;
}

/** Unlocks until the command ends, however long it writes. An unlock is never stored. */
function unlock(services: Services, author: Author, reason: string): Promise<void> {
  const { safeMode } = services.writes;
  const body = { action: 'unlock', name: safeMode.view.connection, reason } as const;
  return auditedChange(services, body, author, () => safeMode.unlock(body.name, author, body, Infinity));
}

async function previewAndWrite(services: Services, at: string, options: SubtreeOptions) {
  const { jobs, past } = services;
  const { path, print, signal, unlockReason: reason, confirmedPath: confirm } = options;
  const lock = lockLine(services, reason);
  if (lock !== null) print(lock);
  const author: Author = {
    ...terminalAuthor(),
    guard: {
      reviewed: true,
      harmful: options.allowsHarm === true,
      ...(reason === undefined ? {} : { reason }),
      ...(confirm === undefined ? {} : { confirm }),
    },
  };
  const subject = { path, at, below: true, prune: options.prunes === true };
  const run = async <Kind extends JobKind>(
    kind: Kind,
    body: JobBodies[Kind],
    by = author,
  ): Promise<JobView> => {
    signal.throwIfAborted();
    const { id } = await jobs.start({ kind, path, target: null, query: at, body, author: by });
    const cancel = (): void => void jobs.cancel(id);
    signal.addEventListener('abort', cancel);
    await jobs.ended(id).finally(() => signal.removeEventListener('abort', cancel));
    return jobs.view(id);
  };
  const preview = await run('restorePlan', subject);
  if (preview.fault?.code === 'NONODE') throw new StartError(`${path} does not exist in the source tree`);
  if (preview.fault !== null) throw new FaultError(preview.fault);
  const steps = await storedPlanOf(jobs, preview.id);
  const isMasked = (): boolean => true;
  const { rows } = await planRows(steps, { id: preview.id, limit: String(Infinity) }, isMasked, isMasked);
  const shown = withConfirmedPath({ job: preview, rows }, confirm, (each) =>
    services.writes.safeMode.protecting(each),
  );
  for (const line of previewLines(shown.job, shown.rows, subject.prune)) print(line);
  const applications = await (await past.readersAt(at)).applications.instances();
  for (const { title, text } of oldTreeWarnings(applications, path)) print(`Warning: ${title.en} ${text.en}`);
  const staysLocked = lock !== null && reason === undefined;
  // A long preview scrolls the first notice out of sight.
  if (staysLocked) print(lock);
  const { uncheckedMembers = [] } = preview;
  const isUnchecked = uncheckedMembers.length > 0 && options.allowsUnchecked !== true;
  if (isUnchecked)
    print(
      `This is only a preview. Verify jute.maxbuffer on ${uncheckedMembers.join(', ')}, then add --allow-unchecked.`,
    );
  if (staysLocked || isUnchecked || !(await options.confirm()))
    return { result: 'declined', canUndo: false } as const;
  if (lock !== null && reason !== undefined) await unlock(services, author, reason);
  const request = { ...subject, plan: preview.id, digest: preview.digest ?? '' };
  const job = await run('restore', request, { ...author, guard: { ...author.guard, uncheckedMembers } });
  for (const line of resultLines(preview, job, await jobs.allItems(job.id))) print(line);
  const isWhole = job.state === 'done' && job.fault === null && leftOutOf(job) + leftOutOf(preview) === 0;
  return { result: isWhole ? 'done' : 'partly', canUndo: job.undo !== null } as const;
}
