import { useQuery } from '@tanstack/react-query';
import {
  EDITS_MAX,
  type Fault,
  type PlanWarning,
  protectingPrefix,
  SELECTION_BYTES_MAX,
} from '@vivarium/contract';
import { useEffect, useRef } from 'react';
import { planEdit } from '../../../shared/api/jobs.ts';
import { undoForecastQuery } from '../../../shared/api/undo.ts';
import { faultOf } from '../../../shared/http/fault.ts';
import { PLAN_WARNINGS, sumOf } from '../../../shared/jobs/plan-counts.ts';
import { usePreview } from '../../../shared/jobs/use-preview.ts';
import { changeEmitter as stream } from '../../../shared/stores/changes.ts';
import { useStream } from '../../../shared/stores/stream-store.ts';
import { znodes } from '../../../shared/stores/znodes.ts';
import type { PreparedChange, ValueWrite } from './prepare-change.ts';
import { usePlanRows } from './use-plan-rows.ts';

/** Why changes cannot share one transaction. */
type SplitReason = 'size' | 'masked' | 'protected';

export interface ChangeNotes {
  readonly warnings: readonly PlanWarning[];
  /** The error code with which the change would be rejected. */
  readonly code?: string | undefined;
  /** The members that the warning `limitUnknown` is about. */
  readonly uncheckedMembers?: string | undefined;
}

export interface SaveCheck {
  readonly isPending: boolean;
  /** Whether the changes may be sent, despite any warnings. */
  readonly canSend: boolean;
  /** The id of the transaction's plan. A single change needs none. */
  readonly plan: string | undefined;
  readonly split: SplitReason | null;
  readonly notes: ReadonlyMap<string, ChangeNotes>;
  readonly fault: Fault | null;
  readonly retry: () => void;
}

/** Asks the server what stands in the way of saving these changes together. */
export function useSaveCheck(changes: readonly PreparedChange[]): SaveCheck {
  const check = useLatestCheck(changes);
  // The stream announces a new login in this way, and that may grant a missing permission.
  useEffect(() => stream.onMissed(check.retry));
  // Keep the last notes while another selection is checked, so that the rows do not move twice.
  const lastNotes = useRef(check.notes);
  useEffect(() => {
    if (!check.isPending) lastNotes.current = check.notes;
  });
  return check.isPending ? { ...check, notes: lastNotes.current } : check;
}

function useLatestCheck(changes: readonly PreparedChange[]): SaveCheck {
  const single = changes.length === 1 ? changes[0] : undefined;
  const transaction = useTransactionCheck(single ? [] : changes.flatMap(({ write }) => write ?? []));
  const forecast = useQuery({
    ...undoForecastQuery({ op: 'setData', path: single?.path ?? '/', bytes: String(single?.bytes.after) }),
    enabled: single !== undefined,
  });
  if (single === undefined) return transaction;
  const warnings = forecast.data?.warnings ?? [];
  return {
    ...transaction,
    isPending: !forecast.isFetched,
    canSend: true,
    notes: new Map(warnings.length > 0 ? [[single.path, { warnings }]] : []),
    fault: forecast.error && faultOf(forecast.error),
    retry: () => void forecast.refetch(),
  };
}

function useTransactionCheck(edits: ValueWrite[]): SaveCheck {
  const prefixes = useStream(({ guard }) => guard?.prefixes) ?? [];
  const split = splitReasonOf(edits, prefixes);
  const preview = usePreview(planEdit, edits.length > 0 && split === null ? { edits } : null);
  const { id, counts = [] } = preview.plan ?? {};
  const hasNotes = sumOf(counts, 'failed', ...PLAN_WARNINGS) > 0;
  const { rows, error, isLoading } = usePlanRows(id ?? '', hasNotes);
  const notes = new Map<string, ChangeNotes>();
  for (const { path } of edits) if (isMasked(path)) notes.set(path, { warnings: [], code: 'MASKED' });
  for (const { path, warnings, what, detail } of rows) {
    if (what === 'failed') notes.set(path, { warnings, code: detail });
    else if (warnings.length > 0)
      notes.set(path, { warnings, uncheckedMembers: preview.plan?.uncheckedMembers?.join(', ') });
  }
  const fault = preview.fault ?? preview.job?.fault ?? (error && faultOf(error));
  const isTooLarge = fault?.code === 'TOO_LARGE' || fault?.code === 'PROXY_BODY_LIMIT';
  const isPending = fault === null && (preview.isPending || isLoading);
  return {
    isPending,
    canSend: id !== undefined && !isPending && fault === null && sumOf(counts, 'failed') === 0,
    plan: id,
    split: isTooLarge ? 'size' : split,
    notes,
    fault: isTooLarge ? null : fault,
    retry: preview.again,
  };
}

const isMasked = (path: string): boolean => znodes.get(path)?.isMasked === true;

function splitReasonOf(edits: readonly ValueWrite[], prefixes: readonly string[]): SplitReason | null {
  if (edits.some(({ path }) => isMasked(path))) return 'masked';
  // A request confirms only one protected path.
  if (new Set(edits.flatMap(({ path }) => protectingPrefix(prefixes, path) ?? [])).size > 1)
    return 'protected';
  const bytes = edits.reduce((sum, { data }) => sum + data.length, 0);
  return edits.length > EDITS_MAX || bytes > SELECTION_BYTES_MAX ? 'size' : null;
}
