import {
  type AclView,
  isFolderFormat,
  PLAN_ROWS_PAGE,
  type PlanRow,
  type PlanRows,
  type PlanRowsQuery,
} from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import type { MaskPredicate } from '../../tree/masked-tree.ts';
import { withoutSecrets } from '../acl/acl-rules.ts';
import { showNew, showOld, wholeOld } from './excerpt.ts';
import { type JobSteps, stepFor } from './plan-of-job.ts';
import { rowOf } from './selected-plan.ts';
import type { ExpectedStat, PlannedStep } from './step.ts';

/** Marks the line of a check, which is no row. No path or value can contain it, because JSON escapes their quotes. */
const CHECK = '"isCheck":true';
const NEWLINE = 0x0a;
/** A page ends once its whole values have this many characters. */
const WHOLE_CHARS_MAX = 1_048_576;

/** Returns a page of a plan as a preview shows it. `isSourceMasked` has the masks of a copy's source. */
export async function planRows(
  { plan, spec }: JobSteps,
  query: PlanRowsQuery,
  isMasked: MaskPredicate,
  isSourceMasked: MaskPredicate,
  isReadable: (acl: readonly AclView[]) => boolean = () => true,
): Promise<PlanRows> {
  const { only } = query;
  const from = Number(query.from ?? 0);
  const limit = Number(query.limit ?? PLAN_ROWS_PAGE);
  const rows: PlanRow[] = [];
  const isFromFiles = spec.kind === 'importPlan' && isFolderFormat(spec.query);
  let [seen, chars] = [0, 0];
  const isEarlierPage = (bytes: Buffer): boolean => {
    if (only !== undefined || seen >= from || bytes.includes(CHECK)) return false;
    const after = seen + countLines(bytes);
    if (after <= from) seen = after;
    return after <= from;
  };
  for await (const lines of plan.lines(isEarlierPage))
    for (const line of lines) {
      if (line.includes(CHECK)) continue;
      // Without a filter each other line is a row, so the lines of earlier pages need not be parsed.
      if (only === undefined && seen++ < from) continue;
      const step = stepFor(spec, plan.parse(line));
      const isWanted =
        only === undefined || (only === 'none' ? step.op === only : step.warnings?.includes(only));
      if (!isWanted || (only !== undefined && seen++ < from)) continue;
      if (rows.length === limit || chars >= WHOLE_CHARS_MAX) return { from, rows, more: true };
      const isUnmasking = step.warnings?.includes('unmasked') === true;
      const facts = factsOf(
        step,
        isUnmasking || (step.op === 'create' && !isReadable(step.acl)) ? () => true : isMasked,
        isSourceMasked,
        // The job names only the format of the first source.
        isFromFiles || step.source !== undefined,
      );
      const whole = query.whole && facts.data?.after.isMasked === false ? valuesOf(step, query) : undefined;
      if (whole) chars += whole.before.length + whole.after.length;
      // Spreading the parts is several times slower, which the report of a large import notices.
      const row: PlanRow = Object.assign(rowOf(spec, step), { warnings: [...(step.warnings ?? [])] }, facts);
      if (whole) row.whole = whole;
      if (step.source !== undefined) row.source = step.source;
      rows.push(row);
    }
  return { from, rows, more: false };
}

function countLines(bytes: Buffer): number {
  let count = 0;
  for (let at = bytes.indexOf(NEWLINE); at >= 0; at = bytes.indexOf(NEWLINE, at + 1)) count += 1;
  return count;
}

function valuesOf(step: PlannedStep, { whole }: PlanRowsQuery): PlanRow['whole'] {
  if (step.op === 'create' && whole === 'all') return { before: '', after: step.data ?? '' };
  const data = step.op === 'change' ? step.data : undefined;
  const before = data?.before ? wholeOld(data.before) : null;
  return before === null ? undefined : { before, after: data?.after ?? '' };
}

function factsOf(
  step: PlannedStep,
  isMaskedPath: MaskPredicate,
  isSourceMasked: MaskPredicate,
  isFromFiles: boolean,
): Partial<PlanRow> {
  switch (step.op) {
    case 'create': {
      const { path, from = path, kind, ttlMs, isMissingParent, inheritsAcl } = step;
      return {
        data: {
          before: null,
          after: showNew(step.data, 0, isMaskedPath(path) || isSourceMasked(from), isFromFiles),
        },
        acl: { before: null, after: withoutSecrets(step.acl) },
        kind,
        ...(ttlMs === null ? {} : { ttlMs }),
        ...(isMissingParent && { isMissingParent }),
        ...(inheritsAcl && { inheritsAcl }),
      };
    }
    case 'change': {
      const { path, data, acl, replacements } = step;
      const isMasked = isMaskedPath(path);
      return {
        expects: shown(step.expects),
        ...(data && {
          data: {
            before: data.before && showOld(data.before, isMasked),
            after: showNew(data.after, data.before?.at ?? 0, isMasked, isFromFiles),
          },
        }),
        ...(step.isUncompared && { isUncompared: true }),
        ...(replacements && !isMasked && { replacements }),
        ...(acl && {
          acl: { before: acl.before && withoutSecrets(acl.before), after: withoutSecrets(acl.after) },
        }),
      };
    }
    case 'delete':
      return {
        expects: shown(step.expects),
        ...(step.bytes !== undefined && { bytes: step.bytes }),
        ...(step.kind && { kind: step.kind }),
        ...(step.willRemain && { willRemain: true }),
        ...(step.isForbidden && { isForbidden: true }),
        ...(step.owner && { detail: step.owner }),
      };
    case 'counter':
      return { counter: step.wanted };
    case 'none':
      return { what: step.what, ...(step.detail === null ? {} : { detail: step.detail }) };
  }
}

function shown({ czxid = -1, version }: ExpectedStat): NonNullable<PlanRow['expects']> {
  return { czxid: czxid < 0 ? null : hex64(BigInt(czxid)), version: version ?? null };
}
