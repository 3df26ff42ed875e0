import { resolve } from 'node:path';
import { count } from '@vivarium/base';
import {
  FAILING_WARNINGS,
  findingMeaning,
  type GuardView,
  IMPORT_NOTES,
  type ImportBody,
  type ImportPlanBody,
  isFolderFormat,
  type JobView,
  type PlanRow,
  protectingPrefix,
  type UploadResult,
  type WriteGuard,
} from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import { isWithin, movedPath } from '@vivarium/jute';
import { CloseStack, DEFAULT_DATA_DIR } from '@vivarium/platform';
import {
  countOf,
  explainFullDisk,
  FaultError,
  placeBelow,
  warningLines,
  withConfirmedPath,
} from '@vivarium/server';
import { type CommandApi, type CommandOptions, openApi, rethrow } from '../../client/command-api.ts';
import { confirmByFlags } from '../../client/confirm-by-flags.ts';
import { followJob, itemsOf, rowPagesOf } from '../../client/follow-job.ts';
import { refusalOf } from '../../client/refusal.ts';
import { undoCommand } from '../../client/undo-command.ts';
import { checkUnlockReason, lockedLine, whileUnlocked } from '../../client/unlock.ts';
import { differenceOf, endingOf, type ReportRow, reportRow, rowLines } from './import-report.ts';
import { type ImportSource, readSource } from './read-source.ts';
import { type SourceReading, type UploadedSource, uploadSources } from './upload-sources.ts';

const NOTES: readonly string[] = IMPORT_NOTES;
const UNSETTLED =
  'No differences were found, but another job is changing this target or is waiting to change it. Let that job end, or cancel it under Jobs in the dashboard, and then deploy again.';

export interface ImportOptions extends CommandOptions {
  readonly source: string;
  /** Further sources. Each overrides the earlier ones by path. */
  readonly overrides?: readonly string[];
  readonly target: string;
  readonly reading: SourceReading;
  readonly keepsLineBreaks?: boolean;
  /** `check` is a preview whose outcome says whether the target differs. */
  readonly mode: 'write' | 'preview' | 'check';
  readonly prunes: boolean;
  readonly showsValues: boolean;
  /** See `confirmByFlags`. */
  readonly flags: readonly string[];
  readonly unlockReason: string | undefined;
  readonly guard: Pick<WriteGuard, 'reason' | 'ticket' | 'confirm'>;
  /** Asked after the plan. Nothing is written unless it resolves to true. */
  readonly confirm: () => Promise<boolean>;
}

/** What `--json` prints. */
export interface ImportReport {
  /** `rejected`: nothing was written, because a confirmation is missing. */
  readonly outcome: 'done' | 'differs' | 'uncompared' | 'incomplete' | 'rejected';
  readonly target: string;
  readonly notes: readonly string[];
  readonly counts: Readonly<Record<string, number>>;
  readonly rows: readonly ReportRow[];
  /** Null if no job was started. */
  readonly job: JobReport | null;
}

interface JobReport {
  readonly id: string;
  readonly state: JobView['state'];
  readonly counts: Readonly<Record<string, number>>;
  /** The planned writes that were not made, and the znodes that pruning has left over. */
  readonly failed: readonly { readonly path: string; readonly reason: string }[];
  readonly undo: string | null;
  readonly undoCommand?: string | undefined;
  /** For a direct import with an undo: the only place where that is stored. */
  readonly undoDirectory?: string | undefined;
}

type RowOutcome = { readonly [Key in 'op' | 'what' | 'detail' | 'isUncompared']: PlanRow[Key] };

interface Preview {
  readonly job: JobView;
  readonly target: string;
  readonly rows: readonly RowOutcome[];
}

/** Imports a directory or a file through the routes that the page uses. @throws StartError, ConfigError */
export function importTree(options: ImportOptions): Promise<ImportReport> {
  const dataDir = dataDirOf(options);
  const report = openAndImport(options);
  return dataDir === null ? report : report.catch(explainFullDisk(dataDir));
}

/** Returns the data directory of a direct import; null for one through a team server. */
function dataDirOf({ via }: ImportOptions): string | null {
  return 'url' in via ? null : resolve(via.connection.dataDir ?? DEFAULT_DATA_DIR);
}

async function openAndImport(options: ImportOptions): Promise<ImportReport> {
  checkUnlockReason(options.unlockReason);
  const isLocal = !('url' in options.via) || options.via.local !== undefined;
  let guard: GuardView | undefined;
  return CloseStack.run(async (stack) => {
    try {
      const sources = await Array.fromAsync([options.source, ...(options.overrides ?? [])], (path, index) =>
        readSource(path, options.target, { isOverride: index > 0, isLocal }),
      );
      const api = await openApi(options, stack);
      guard = await api.get('GET /api/guard');
      return await planAndWrite(api, guard, sources, options);
    } catch (error) {
      return rethrow(error, guard?.access?.below);
    }
  });
}

async function planAndWrite(
  api: CommandApi,
  guard: GuardView,
  sources: readonly ImportSource[],
  options: ImportOptions,
): Promise<ImportReport> {
  const { print, notify, mode } = options;
  const uploads = await uploadSources(api, sources, options.reading, options);
  const target = targetOf(uploads, options);
  const notes = uploads.flatMap((upload) => notesOf(upload, target));
  const names = sources.map(({ path }) => path).join(', ');
  print(
    `${mode === 'check' ? 'Comparing' : 'Importing'} ${names} ${mode === 'check' ? 'with' : 'into'} ${target} on ${guard.connection}`,
  );
  for (const note of notes) print(`Note: ${note}`);
  const protecting = (path: string): string | null => protectingPrefix(guard.prefixes, path);
  const preview = { target, job: await makePreview(api, uploads, target, options), rows: [] as RowOutcome[] };
  const mayShow = ({ path }: PlanRow): boolean =>
    options.showsValues &&
    !api.isSecret(path) &&
    !uploads.some(({ format, root }) => {
      const place = placeBelow(target, format, root);
      return isWithin(path, place) && api.isSecret(movedPath(path, place, root));
    });
  const rows: ReportRow[] = [];
  const { id } = preview.job;
  // The rows of a large plan would fill the heap with their excerpts and ACLs, so each page is reduced at once.
  for await (const page of rowPagesOf(api, options.showsValues ? { id, whole: 'all' } : { id })) {
    const confirmed = withConfirmedPath({ job: preview.job, rows: page }, options.guard.confirm, protecting);
    preview.job = confirmed.job;
    for (const row of confirmed.rows) {
      const { op, what, detail, isUncompared, source } = row;
      preview.rows.push({ op, what, detail, isUncompared });
      rows.push(reportRow(row, mayShow(row), source === undefined ? undefined : sources[source]?.path));
    }
  }
  for (const row of rows) for (const line of rowLines(row)) print(line);
  for (const line of summaryLines(preview.job, options)) print(line);
  const report = { target, notes, counts: Object.fromEntries(preview.job.counts), rows, job: null };
  if (mode === 'check') return { outcome: checkOutcome(preview, uploads), ...report };
  const skippedBelow = rows.flatMap(({ path, warnings }) =>
    warnings.includes('belowProtected') ? (protecting(path) ?? []) : [],
  );
  for (const path of new Set(skippedBelow))
    notify(`${path} is protected. To write there too, add --confirm ${path}.`);
  const isWhole = !rows.some(({ op }) => op === 'fail');
  const hasWrites = preview.rows.some(({ op }) => op !== 'none');
  const obstacles = hasWrites ? confirmByFlags(preview.job, options.flags).missing : [];
  if (hasWrites && mode === 'write' && guard.mode === 'locked' && options.unlockReason === undefined)
    obstacles.push(lockedLine(guard.connection));
  if (hasWrites && mode === 'preview') obstacles.push(...(await refusalsOf(api, guard, preview, options)));
  // Each znode may have matched the source when it was read, although the whole target never did. And a revert must not
  // report success while the deploy that it reverts is waiting for approval.
  if (!hasWrites && mode === 'write' && countOf(preview.job, 'overtaken') > 0) obstacles.push(UNSETTLED);
  for (const line of obstacles) notify(line);
  if (obstacles.length > 0) return { outcome: 'rejected', ...report };
  if (mode === 'preview' || !hasWrites)
    return {
      outcome:
        isWhole && FAILING_WARNINGS.every((name) => countOf(preview.job, name) === 0) ? 'done' : 'incomplete',
      ...report,
    };
  if (!(await options.confirm())) return { outcome: 'rejected', ...report };
  const job = await write(api, preview, options);
  const isDone = isWhole && job.state === 'done' && job.fault === null;
  return { outcome: isDone ? 'done' : 'incomplete', ...report, job: await reportJob(api, job, options) };
}

function notesOf(
  { format, isRelative, root, findings = [], label }: UploadedSource,
  target: string,
): string[] {
  const isMoved = !isFolderFormat(format) && isRelative !== true && placeBelow(target, format, root) !== root;
  return [
    ...(isMoved ? [`${root} in the file corresponds to ${target}.`] : []),
    ...findings.filter(({ code }) => NOTES.includes(code)).map(findingMeaning),
  ].map((note) => label + note);
}

/** Returns the path that the plan covers. That is the root of a single file whose paths already lie below the target. */
function targetOf([first, ...overrides]: readonly UploadResult[], { target, prunes }: ImportOptions): string {
  const place = first === undefined ? target : placeBelow(target, first.format, first.root);
  if (prunes && place !== target)
    throw new StartError(`the file only has paths below ${place}. To prune, use that as --target`);
  return overrides.length === 0 ? place : target;
}

/** Prints the errors in the sources, and returns the error with which the command ends. */
function explainRefusal(
  error: unknown,
  uploads: readonly UploadedSource[],
  { notify }: ImportOptions,
): unknown {
  for (const { findings = [], label } of uploads)
    for (const each of findings.filter(({ code }) => !NOTES.includes(code)))
      notify(`Error: ${each.line === 0 ? `${each.about}: ` : label}${findingMeaning(each)}`);
  if (!(error instanceof FaultError)) return error;
  const culprit = uploads.find(({ upload }) => upload === error.fault.details?.upload);
  if (culprit === undefined) return error;
  if (error.fault.code === 'BAD_UPLOAD' && culprit !== uploads[0])
    return new StartError(`${culprit.source} has errors, so it cannot override another source. Fix them`);
  return new StartError(culprit.label + refusalOf(error.fault).message);
}

async function makePreview(
  api: CommandApi,
  uploads: readonly UploadedSource[],
  target: string,
  options: ImportOptions,
): Promise<JobView> {
  const [upload = '', ...overrides] = uploads.map((each) => each.upload);
  const body: ImportPlanBody = { upload, target, prune: options.prunes };
  // The team server may be of an earlier release, which rejects fields that it does not know.
  if (overrides.length > 0) body.overrides = overrides;
  if (options.keepsLineBreaks === true) body.keepLineBreaks = true;
  const started = await api.post('POST /api/transfer/import-plan', body).catch((error: unknown) => {
    throw explainRefusal(error, uploads, options);
  });
  const job = await followJob(api, started.job, 'Planning', options);
  options.signal.throwIfAborted();
  if (job.fault !== null) throw new FaultError(job.fault);
  return job;
}

function summaryLines(preview: JobView, { prunes }: ImportOptions): string[] {
  const uncompared = countOf(preview, 'uncompared');
  const failed = countOf(preview, 'failed') + countOf(preview, 'conflict');
  const skipped = countOf(preview, 'skipped');
  const aclIgnored = countOf(preview, 'aclIgnored');
  const parts = [
    `${count(countOf(preview, 'create'))} to create`,
    `${count(countOf(preview, 'change') - uncompared)} to change`,
    ...(prunes ? [`${count(countOf(preview, 'delete'))} to delete`] : []),
    `${count(countOf(preview, 'same'))} unchanged`,
    ...(uncompared > 0 ? [`${count(uncompared)} to write without comparing`] : []),
    ...(skipped > 0 ? [`${count(skipped)} skipped`] : []),
    ...(failed > 0 ? [`${count(failed)} that cannot be written`] : []),
  ];
  const acls = `Znodes that keep their ACL or get their parent's instead of the file's: ${count(aclIgnored)}. To use the file's ACLs, import it in the dashboard.`;
  return [`${parts.join(', ')}.`, ...(aclIgnored > 0 ? [acls] : []), ...warningLines(preview, 'import')];
}

function checkOutcome({ rows }: Preview, uploads: readonly UploadResult[]): ImportReport['outcome'] {
  if (uploads.some(({ unreadable = 0 }) => unreadable > 0)) return 'incomplete';
  if (rows.some(({ op, isUncompared }) => op !== 'none' && !isUncompared)) return 'differs';
  const left = rows.filter(({ what }) => what !== 'kept' && what !== 'skipped');
  if (left.some(({ op, detail }) => op === 'none' && detail !== 'NOAUTH')) return 'incomplete';
  return left.length > 0 ? 'uncompared' : 'done';
}

/** Asks the server why it would refuse the write. */
async function refusalsOf(
  api: CommandApi,
  guard: GuardView,
  preview: Preview,
  options: ImportOptions,
): Promise<string[]> {
  try {
    const isViewer = guard.access?.rights.includes('edit') === false;
    const route = isViewer ? 'POST /api/transfer/rehearse' : 'POST /api/transfer/import';
    await api.post(route, { ...requestOf(preview, options), dryRun: true });
    return [];
  } catch (error) {
    if (!(error instanceof FaultError)) throw error;
    return [refusalOf(error.fault, guard.access?.below).message];
  }
}

function requestOf({ job }: Preview, { flags, guard: given, unlockReason }: ImportOptions): ImportBody {
  const { missing: _, guard, ...body } = confirmByFlags(job, flags);
  const reason = unlockReason && { reason: unlockReason };
  return { ...body, plan: job.id, overwrite: true, guard: { ...reason, ...given, ...guard } };
}

function write(api: CommandApi, preview: Preview, options: ImportOptions): Promise<JobView> {
  return whileUnlocked(api, options.unlockReason, options.guard.ticket, async (renew) => {
    options.signal.throwIfAborted();
    const { job } = await api.post('POST /api/transfer/import', requestOf(preview, options));
    return followJob(api, job, 'Writing', options, renew);
  });
}

async function reportJob(api: CommandApi, job: JobView, options: ImportOptions): Promise<JobReport> {
  const { print, notify } = options;
  const { id, state, fault, undo } = job;
  const items = state === 'done' && fault === null ? [] : await itemsOf(api, job);
  const rows = items.flatMap(differenceOf);
  const failed = rows.map(({ path, reason = '' }) => ({ path, reason }));
  const [created, changed, deleted] = (['created', 'changed', 'deleted'] as const).map((name) =>
    count(countOf(job, name)),
  );
  print(`Created ${created}, changed ${changed} and deleted ${deleted}.`);
  for (const line of rows.flatMap(rowLines)) print(line);
  if (items.length > 0 && job.itemsFound > items.length)
    notify(
      `The job has ${count(job.itemsFound - items.length)} more results than it can list. To see all remaining differences, use --dry-run.`,
    );
  const ending = endingOf(job, 'import');
  if (ending !== null) notify(ending);
  const undoDirectory = undo === null ? undefined : (dataDirOf(options) ?? undefined);
  if (undoDirectory !== undefined)
    print(
      `The undo exists only in the data directory ${undoDirectory}, which holds the old values unencrypted. On a temporary machine, such as a CI runner, keep a private copy of that directory, or deploy through a team server with --url.`,
    );
  if (undo !== null) print(api.undoAdvice(undo.id));
  return {
    id,
    state,
    counts: Object.fromEntries(job.counts),
    failed,
    undo: undo?.id ?? null,
    undoCommand: undo === null ? undefined : undoCommand(undo.id, options.via.naming),
    undoDirectory,
  };
}
