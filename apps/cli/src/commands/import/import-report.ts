import { count } from '@vivarium/base';
import {
  FAULT_TEXTS,
  type FaultCode,
  findingMeaning,
  type JobItem,
  type JobView,
  type PlanRow,
  type PlanValue,
  type PlanWarning,
  skipCountOf,
} from '@vivarium/contract';
import { edgeNotes, reasonOf, WARNINGS } from '@vivarium/server';
import { type Bytes, contentOf, diffSections, isText, utf8 } from '@vivarium/values';
import { refusalOf } from '../../client/refusal.ts';

/** A row of a plan as `vivarium import` prints it. It has a value only in `diff`. */
export interface ReportRow {
  readonly op: 'create' | 'change' | 'delete' | 'counter' | 'keep' | 'skip' | 'fail';
  readonly path: string;
  /** Set if the import has several sources. */
  readonly source?: string | undefined;
  readonly hasByteOrderMark?: true | undefined;
  /** The line break that is stored at the end of a one-line value. */
  readonly lineBreak?: PlanValue['lineBreak'] | undefined;
  readonly oldBytes?: number | undefined;
  readonly newBytes?: number | undefined;
  readonly isUncompared?: true | undefined;
  readonly warnings: readonly PlanWarning[];
  /** Why nothing is written. */
  readonly reason?: string | undefined;
  readonly diff?: readonly string[] | undefined;
}

const SIGNS = { same: ' ', removed: '-', added: '+' } as const;
const LEFT_OUT: Readonly<Record<string, ReportRow['op']>> = { kept: 'keep', skipped: 'skip' };

/** The results of a job that leave the target different from the source, and how their rows are printed. */
const DIFFERENCES: Readonly<Record<string, ReportRow['op']>> = {
  failed: 'fail',
  inDoubt: 'fail',
  notWritten: 'fail',
  counterFailed: 'fail',
  leftOver: 'keep',
};

export function differenceOf(item: JobItem): ReportRow[] {
  const op = DIFFERENCES[item.what];
  const reason = item.what === 'inDoubt' ? 'possibly written' : whyLeftOut(item);
  return op === undefined ? [] : [{ op, path: item.path, warnings: [], reason }];
}

/** Says why a job has not ended well; null if it has. */
export function endingOf({ state, fault, rejectedBy }: JobView, kind: 'import' | 'undo'): string | null {
  if (rejectedBy !== undefined) return `${rejectedBy} rejected the ${kind}.`;
  if (fault !== null) return fault.code === 'TARGET_CHANGED' ? refusalOf(fault).message : fault.meaning;
  return state === 'done' ? null : `The ${kind} was ${state === 'cancelled' ? 'canceled' : state}.`;
}

/** @param mayShow whether the row gets a `diff` */
export function reportRow(row: PlanRow, mayShow: boolean, source?: string): ReportRow {
  const { op, path, data, what = '', warnings, isUncompared } = row;
  if (op === 'none') return { op: LEFT_OUT[what] ?? 'fail', path, source, warnings, reason: whyLeftOut(row) };
  const diff = mayShow ? diffOf(row) : undefined;
  const oldBytes = data?.before?.bytes ?? row.bytes;
  const { bytes: newBytes, hasByteOrderMark, lineBreak } = data?.after ?? {};
  return { op, path, source, oldBytes, newBytes, hasByteOrderMark, lineBreak, isUncompared, warnings, diff };
}

export function whyLeftOut({ what, detail }: Partial<Pick<JobItem, 'what' | 'detail'>>): string {
  if (what === 'skipped' && skipCountOf(what, detail ?? null) === undefined) return 'ephemeral';
  if (what === 'conflict' || detail === 'conflict') return 'the znode is ephemeral or of a different type';
  if (what === 'countersLost') return 'its sequence counter is too low to be raised';
  const [code = '', line, finding = '', ...about] = (detail ?? '').split(' ');
  if (code === 'BAD_UPLOAD')
    return findingMeaning({ code: finding, line: Number(line), about: about.join(' '), times: 1 });
  const isFault = line === undefined && Object.hasOwn(FAULT_TEXTS, code);
  if (!isFault) return reasonOf(detail) ?? what ?? '';
  // A fault's text describes a single write, but the job may have written other znodes.
  return `${code}: ${FAULT_TEXTS[code as FaultCode].meaning.replace(' Nothing was written.', '')}`;
}

function diffOf({ data, whole }: PlanRow): string[] | undefined {
  if (data === undefined || data.after.isMasked || data.before?.isMasked) return undefined;
  const before = whole ? textOf(whole.before) : excerptOf(data.before);
  const after = whole ? textOf(whole.after) : excerptOf(data.after);
  if (before === null || after === null) return undefined;
  return diffLines(before, after, data.after.lineBreak);
}

/**
 * A final line break is no line of its own, unless it is what differs.
 * @param lineBreak the line break that ends a one-line `after`, which is then shown as an escape
 */
export function diffLines(before: string, after: string, lineBreak?: PlanValue['lineBreak']): string[] {
  const isAlike = before === '' || after === '' || before.endsWith('\n') === after.endsWith('\n');
  const trimmed = (text: string): string => (isAlike ? text.replace(/\n$/, '') : text);
  const shown =
    isAlike || !lineBreak ? trimmed(after) : after.replace(lineBreak, JSON.stringify(lineBreak).slice(1, -1));
  return diffSections(trimmed(before), shown)
    .filter(({ isFolded }) => !isFolded)
    .flatMap(({ rows }, index) => [
      ...(index === 0 ? [] : ['…']),
      ...rows.map(({ kind, text }) => `${SIGNS[kind]} ${text}`),
    ]);
}

/** Returns a value as text, unpacked if it is compressed; null if it is binary. */
export function textOf(base64: string): string | null {
  const bytes = Buffer.from(base64, 'base64') as Bytes;
  const content = isText(bytes) ? bytes : (contentOf(bytes) ?? bytes);
  return isText(content) ? utf8.decode(content) : null;
}

function excerptOf(value: PlanValue | null): string | null {
  if (value === null || value.bytes === 0) return '';
  return value.text === null ? null : `${value.text}${value.isCutAfter ? '…' : ''}`;
}

export function rowLines(row: ReportRow): string[] {
  const { op, path, source, oldBytes, newBytes, isUncompared, warnings, reason, diff = [] } = row;
  const sizes = [oldBytes, newBytes].filter((bytes) => bytes !== undefined).map(count);
  const notes = sizes.length === 0 ? [] : [`${sizes.join(' → ')} B`];
  notes.push(...edgeNotes(row));
  if (source !== undefined) notes.push(`from ${source}`);
  if (isUncompared) notes.push('masked, so it was not compared');
  if (reason !== undefined) notes.push(reason);
  for (const each of warnings) notes.push(WARNINGS[each]);
  return [
    `  ${op.padEnd(8)}${path}${notes.length === 0 ? '' : `  (${notes.join('; ')})`}`,
    ...diff.map((line) => `      | ${line}`),
  ];
}
