import { tmpdir, userInfo } from 'node:os';
import { resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { findPoint, pointLines, type RestoreSource, warningLines } from '@vivarium/backups';
import { CloseStack } from '@vivarium/base';
import { ConfigError } from '@vivarium/config';
import { backupMoment, type JobKind, type JobView } from '@vivarium/contract';
import { printable, StartError } from '@vivarium/host';
import { DEFAULT_DATA_DIR, openScratch } from '@vivarium/platform';
import { stagePoint } from '../backups/restore/stage-point.ts';
import { leftOutOf, previewLines, resultLines } from '../backups/restore/subtree-report.ts';
import type { Author } from '../base/author.ts';
import { FaultError } from '../base/faults.ts';
import { RIGHTS } from '../base/principal.ts';
import { oldTreeWarnings } from '../features/applications/old-tree-warnings.ts';
import { connectedEnsemble } from '../source/connection/connected-ensemble.ts';
import { storedPlanOf } from '../writes/plans/plan-of-job.ts';
import { planRows } from '../writes/plans/plan-rows.ts';
import type { Services } from './assemble.ts';
import { markOf, NO_BACKUPS } from './backup-services.ts';
import type { DashboardOptions } from './dashboard-options.ts';
import { openDataFolder } from './data-folder.ts';
import { openConnected } from './open-connected.ts';
import { DashboardServer } from './server.ts';

const CONNECT_MS = 15_000;

export interface SubtreeOptions extends RestoreSource {
  /** The root of the subtree, below the chroot of the connection. */
  readonly path: string;
  /** Of the options of `vivarium up`, those that describe the connection apply, and `dataDir`. */
  readonly connection: DashboardOptions;
  readonly print: (line: string) => void;
  /** Asked after the preview. Nothing is written unless it resolves to true. */
  readonly confirm: () => Promise<boolean>;
}

/** `partly`: some znodes are not restored. `declined`: `confirm` said no. */
export type SubtreeOutcome = 'done' | 'partly' | 'declined';

/**
 * Restores a subtree into a running ensemble with the jobs of a dashboard that has no port. So the write is checked
 * against the preview, is audited, and can be undone on the page.
 * @throws StartError, ConfigError
 */
export async function restoreSubtree(options: SubtreeOptions): Promise<SubtreeOutcome> {
  const { connection, signal } = options;
  const print = (line: string): void => options.print(printable(line));
  const external = await connectedEnsemble(connection, (warning) => print(`Warning: ${warning}`));
  if (external === null) throw new ConfigError('name the ensemble with --connect or --connect-config');
  const stack = new CloseStack();
  try {
    const dataDir = resolve(connection.dataDir ?? DEFAULT_DATA_DIR);
    const point = await findPoint(options);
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
    const log = (): void => undefined;
    const server = stack.use(await DashboardServer.open({ dataDir, log }));
    const page = { dataDir, declaredBackups: { ...NO_BACKUPS, to: dir }, print, log };
    const { deps } = await openConnected(server, { ...external, probe: false, tap: false }, page);
    await untilConnected(deps, signal);
    const outcome = await previewAndWrite(deps, at, { ...options, print });
    if (outcome.canUndo)
      print(
        `To undo this, start "vivarium up" with the same connection and --data ${dataDir}, and open Jobs.`,
      );
    return outcome.result;
  } catch (error) {
    throw error instanceof FaultError ? new StartError(`${error.fault.meaning} ${error.fault.next}`) : error;
  } finally {
    await stack.close();
  }
}

async function untilConnected({ viewModel, connection }: Services, signal: AbortSignal): Promise<void> {
  for (let ms = 0; viewModel.view().client.state !== 'connected'; ms += 50) {
    if (ms >= CONNECT_MS) throw new StartError(`no session with ${connection}. "vivarium doctor" shows why`);
    await delay(50, undefined, { signal });
  }
}

async function previewAndWrite({ jobs, past }: Services, at: string, options: SubtreeOptions) {
  const { path, print, signal } = options;
  const author: Author = {
    who: `terminal:${userInfo().username}`,
    rights: RIGHTS,
    from: 'terminal',
    guard: { reviewed: true },
  };
  const run = async (kind: JobKind, more: object): Promise<JobView> => {
    signal.throwIfAborted();
    const body = { path, at, below: true, ...more };
    const { id } = await jobs.start({ kind, path, target: null, query: at, body, author });
    const cancel = (): void => void jobs.cancel(id);
    signal.addEventListener('abort', cancel);
    await jobs.ended(id).finally(() => signal.removeEventListener('abort', cancel));
    return jobs.view(id);
  };
  const preview = await run('restorePlan', {});
  if (preview.fault?.code === 'NONODE') throw new StartError(`that tree has no znode ${path}`);
  if (preview.fault !== null) throw new FaultError(preview.fault);
  const steps = await storedPlanOf(jobs, preview.id);
  for (const line of previewLines(
    preview,
    await planRows(
      steps,
      { id: preview.id },
      () => true,
      () => true,
    ),
  ))
    print(line);
  const applications = await (await past.readersAt(at)).applications.located();
  for (const { title, text } of oldTreeWarnings(applications, path)) print(`Warning: ${title.en} ${text.en}`);
  if (!(await options.confirm())) return { result: 'declined', canUndo: false } as const;
  const job = await run('restore', { plan: preview.id, digest: preview.digest });
  for (const line of resultLines(job, await jobs.allItems(job.id))) print(line);
  const isWhole = job.state === 'done' && job.fault === null && leftOutOf(job) + leftOutOf(preview) === 0;
  return { result: isWhole ? 'done' : 'partly', canUndo: job.undo !== null } as const;
}
