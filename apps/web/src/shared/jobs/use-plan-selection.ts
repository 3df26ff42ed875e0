import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type Fault, type JobView, type PlanTicks, tickedBy } from '@vivarium/contract';
import { isWithin, movedPath } from '@vivarium/jute';
import { useState } from 'react';
import { selectedPlanQuery } from '../api/jobs.ts';
import { faultOf } from '../http/fault.ts';
import { countOf } from './job-labels.ts';
import type { Preview } from './use-preview.ts';

export interface PlanSelection {
  readonly ticks: PlanTicks;
  /** The preview with the counts of its ticked rows. */
  readonly counted: JobView;
  readonly set: (ticks: PlanTicks) => void;
}

/** A preview whose `plan` counts only the ticked rows, while its `job` counts all. */
export interface SelectedPreview extends Preview {
  readonly ticking: PlanSelection | undefined;
  /** The fields that name the plan in the request for its job; null until the counts are those of the current ticks. */
  readonly chosen: { readonly plan: string; readonly ticks?: PlanTicks } | null;
  readonly countFault: Fault | null;
}

/** Holds the ticks of a preview. They outlast a change of the form, so that no row returns unnoticed. */
export function usePlanSelection(preview: Preview, initial: PlanTicks | null = null): SelectedPreview {
  const { plan: whole } = preview;
  const [held, setHeld] = useState<{ readonly target: string | null; readonly ticks: PlanTicks } | null>(
    null,
  );
  const ticks =
    held === null || whole === undefined ? initial : retargeted(held.ticks, held.target, whole.target);
  const { data, error, isPlaceholderData } = useQuery({
    ...selectedPlanQuery(whole?.id ?? '', ticks ?? {}),
    enabled: ticks !== null && whole !== undefined,
    placeholderData: keepPreviousData,
  });
  if (whole === undefined) return { ...preview, ticking: undefined, chosen: null, countFault: null };
  const plan = ticks !== null && data?.job.id === whole.id ? data.job : whole;
  const isCounted = ticks === null || (data !== undefined && !isPlaceholderData);
  return {
    ...preview,
    plan,
    ticking: {
      ticks: ticks ?? {},
      counted: plan,
      set: (next) => setHeld({ target: whole.target, ticks: next }),
    },
    chosen: isCounted
      ? { plan: plan.id, ...(ticks !== null && countOf(plan, 'unticked') > 0 && { ticks }) }
      : null,
    countFault: error === null ? null : faultOf(error),
  };
}

/** Moves the ticks of a copy or an import along with its target. */
function retargeted(ticks: PlanTicks, from: string | null, to: string | null): PlanTicks {
  if (from === null || to === null || from === to || ticks.subtrees === undefined) return ticks;
  const moved = (marks: NonNullable<PlanTicks['znodes']>) =>
    marks.flatMap((mark) =>
      isWithin(mark.path, from) ? { ...mark, path: movedPath(mark.path, from, to) } : [],
    );
  // The new target has other ancestors, so the root takes over what the old one has inherited.
  const isChecked = tickedBy({ subtrees: ticks.subtrees })({ op: 'change', path: from });
  return {
    subtrees: [{ path: '/', isTicked: isChecked }, ...moved(ticks.subtrees)],
    znodes: moved(ticks.znodes ?? []),
  };
}
