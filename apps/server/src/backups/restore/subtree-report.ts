import { count, plural } from '@vivarium/base';
import {
  COUNTER_STEPS_MAX,
  type CountName,
  isTooLargeToUndo,
  type JobItem,
  type JobView,
  type PlanRow,
} from '@vivarium/contract';
import { countOf } from '../../writes/jobs/job-counts.ts';
import { sizeWarnings, TOO_LARGE_DATA } from '../../writes/znodes/write-limits.ts';

const ROWS_SHOWN = 50;

/** The counts of a preview and of its job that mean znodes which are not restored. */
const LEFT_OUT = {
  conflict: 'now a different znode type',
  kept: 'now a different znode type',
  hidden: 'not readable with these credentials',
  changedSince: 'changed by another client since the preview',
  failed: 'refused',
} as const;

const WARNINGS: Readonly<Record<PlanRow['warnings'][number], string>> = {
  unmasked: 'its masked value will become visible',
  wider: 'its ACL will become more permissive',
  widerThanParent: "its ACL is more permissive than its parent's",
  denied: 'not writable with these credentials',
  belowProtected: 'protected, will be skipped',
  overHardQuota: 'exceeds a hard quota',
  overSoftQuota: 'exceeds a soft quota',
  schemeUnverified: 'the servers may not support its ACL scheme',
  breaksJson: 'is no longer valid JSON',
  insideWord: 'part of a longer number or name',
  noUndo: 'cannot be undone',
  undoDenied: 'cannot be undone with these credentials',
  undoOversized: 'undoing it would exceed jute.maxbuffer',
  undoOverQuota: 'undoing it may exceed a hard quota',
  undoNeedsParent: 'undo may not restore its parent',
  ttlUnverified: 'requires extendedTypesEnabled',
  limitUnknown: "may exceed a member's jute.maxbuffer",
  javaReadLimit: 'too large for Java clients with the default jute.maxbuffer',
};

function entriesOf(texts: Partial<Record<CountName, string>>): [CountName, string][] {
  return Object.entries(texts) as [CountName, string][];
}

/** A job counts the znodes that another client has changed among the failed ones too. */
function leftOutFor(job: JobView, name: CountName): number {
  return countOf(job, name) - (name === 'failed' ? countOf(job, 'changedSince') : 0);
}

/** Returns the number of znodes that a preview or a job leaves out. Ephemerals are never restored, and do not count. */
export function leftOutOf(job: JobView): number {
  return entriesOf(LEFT_OUT).reduce((sum, [name]) => sum + leftOutFor(job, name), 0);
}

function leftOutLines(job: JobView): string[] {
  const lines = entriesOf(LEFT_OUT)
    .filter(([name]) => leftOutFor(job, name) > 0)
    .map(([name, why]) => `Not restored: ${plural(leftOutFor(job, name), 'znode')}, ${why}.`);
  const lost = countOf(job, 'countersLost');
  if (lost > 0)
    lines.push(
      `Not restored: ${plural(lost, 'sequence counter')}, more than ${count(COUNTER_STEPS_MAX)} too low. New sequential znodes there will reuse old numbers.`,
    );
  return lines;
}

function lostCounterLine(path: string, wanted: string | null | undefined): string {
  return `  ${'skip'.padEnd(8)}${path}  (its sequence counter is not raised to ${count(Number(wanted))})`;
}

function reasonOf(detail: string | null | undefined): string | undefined {
  return detail === TOO_LARGE_DATA ? `${detail}: exceeds jute.maxbuffer` : (detail ?? undefined);
}

function rowLine({ op, path, data, acl, what, detail, warnings }: PlanRow): string {
  if (what === 'countersLost') return lostCounterLine(path, detail);
  const parts =
    op === 'change' ? [data && 'data', acl && 'ACL'] : op === 'none' ? [what, reasonOf(detail)] : [];
  const notes = [...parts, ...warnings.map((each) => WARNINGS[each])].filter((each) => each !== undefined);
  return `  ${(op === 'none' ? 'skip' : op).padEnd(8)}${path}${notes.length === 0 ? '' : `  (${notes.join('; ')})`}`;
}

/** Returns the preview of a restore as lines: its first steps, then all counts. */
export function previewLines(
  preview: JobView,
  { rows, more }: { rows: readonly PlanRow[]; more: boolean },
): string[] {
  const of = (name: CountName): string => count(countOf(preview, name));
  return [
    ...rows.slice(0, ROWS_SHOWN).map(rowLine),
    ...(more || rows.length > ROWS_SHOWN ? [`  … showing only the first ${ROWS_SHOWN} steps`] : []),
    `${of('create')} to create, ${of('change')} to change, ${of('same')} unchanged, ${of('skipped')} ephemeral. Znodes created later will be kept.`,
    ...leftOutLines(preview),
    ...(isTooLargeToUndo(preview.counts) ? ['Warning: this restore is too large to be undone.'] : []),
    ...entriesOf(WARNINGS)
      .filter(([name]) => countOf(preview, name) > 0)
      .map(([name, text]) => `Warning for ${plural(countOf(preview, name), 'znode')}: ${text}.`),
    ...sizeWarnings(preview.uncheckedMembers ?? [], 0).map(({ meaning }) => `Warning: ${meaning}`),
  ];
}

/** Returns the result of a restore as lines. */
export function resultLines(job: JobView, items: readonly JobItem[]): string[] {
  return [
    `Created ${plural(countOf(job, 'created'), 'znode')} and changed ${count(countOf(job, 'changed'))}.`,
    ...leftOutLines(job),
    ...items
      .slice(0, ROWS_SHOWN)
      .map(({ path, what, detail }) =>
        what === 'countersLost'
          ? lostCounterLine(path, detail)
          : `  ${what}  ${path}  ${reasonOf(detail) ?? ''}`.trimEnd(),
      ),
    ...(job.fault === null ? [] : [job.fault.meaning]),
  ];
}
