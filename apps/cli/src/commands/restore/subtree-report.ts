import { count, plural } from '@vivarium/base';
import {
  COUNTER_STEPS_MAX,
  type CountName,
  type JobItem,
  type JobView,
  type PlanRow,
} from '@vivarium/contract';
import { countOf, reasonOf, WARNINGS, warningLines } from '@vivarium/server';

const ROWS_SHOWN = 50;

/** The counts of a preview and of its job that mean znodes which are not restored. */
const LEFT_OUT = {
  conflict: 'now a different znode type',
  hidden: 'not readable with these credentials',
  changedSince: 'changed by another client since the preview',
  failed: 'refused',
} as const;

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

function rowLine({ op, path, data, acl, what, detail, warnings }: PlanRow): string {
  if (what === 'countersLost') return lostCounterLine(path, detail);
  if (what === 'kept') return `  ${'keep'.padEnd(8)}${path}  (${reasonOf(detail)})`;
  const parts =
    op === 'change' ? [data && 'data', acl && 'ACL'] : op === 'none' ? [what, reasonOf(detail)] : [];
  const notes = [...parts, ...warnings.map((each) => WARNINGS[each])].filter((each) => each !== undefined);
  return `  ${(op === 'none' ? 'skip' : op).padEnd(8)}${path}${notes.length === 0 ? '' : `  (${notes.join('; ')})`}`;
}

/** Returns the preview of a restore as lines: its first steps and every delete, then all counts. */
export function previewLines(preview: JobView, rows: readonly PlanRow[], prunes: boolean): string[] {
  const of = (name: CountName): string => count(countOf(preview, name));
  const others = rows.filter(({ op }) => op !== 'delete');
  const system = countOf(preview, 'skippedSystem');
  const ofKeeper = system === 0 ? '' : `, ${count(system)} skipped in Keeper's system tree`;
  const later = prunes ? `, ${of('delete')} to delete.` : '. Znodes created later will be kept.';
  return [
    ...others.slice(0, ROWS_SHOWN).map(rowLine),
    ...(others.length > ROWS_SHOWN ? [`  … showing only the first ${ROWS_SHOWN} steps`] : []),
    ...rows.filter(({ op }) => op === 'delete').map(rowLine),
    `${of('create')} to create, ${of('change')} to change, ${of('same')} unchanged, ${count(countOf(preview, 'skipped') - system)} ephemeral${ofKeeper}${later}`,
    ...leftOutLines(preview),
    ...warningLines(preview, 'restore'),
  ];
}

/** Returns the result of a restore as lines. */
export function resultLines(preview: JobView, job: JobView, items: readonly JobItem[]): string[] {
  const deleted = countOf(job, 'deleted');
  return [
    `Created ${plural(countOf(job, 'created'), 'znode')} and changed ${count(countOf(job, 'changed'))}.`,
    ...(deleted > 0 ? [`Deleted ${plural(deleted, 'znode')}.`] : []),
    // A job counts conflicts as kept, together with the znodes that pruning keeps.
    ...leftOutLines({ ...job, counts: [['conflict', countOf(preview, 'conflict')], ...job.counts] }),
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
