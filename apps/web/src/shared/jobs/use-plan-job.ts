import type { UseMutationOptions } from '@tanstack/react-query';
import type { Confirmation, Fault, JobResult, JobView, PlanTicks, WriteGuard } from '@vivarium/contract';
import { useState } from 'react';
import { type Consent, useConsent } from '../confirmation/consent.tsx';
import { type GuardDraft, useGuardDraftFor } from '../guard/guard-fields.tsx';
import { useOfferUndo } from '../guard/offer-undo.ts';
import { isComplete } from './outcome.ts';
import { useJobEnd, useJobSubmit } from './use-job.ts';
import { type SelectedPreview, usePlanSelection } from './use-plan-selection.ts';
import type { Preview } from './use-preview.ts';

/** A plan on its way from the preview to the end of its job. */
export interface PlanJob {
  readonly preview: SelectedPreview;
  readonly guard: GuardDraft;
  readonly consent: Consent;
  /** The job that writes, once it has been started. */
  readonly job?: JobView | undefined;
  /** Why the server refused to start it. */
  readonly fault: Fault | null;
  readonly isSending: boolean;
  /** Returns to a new preview. */
  readonly again: () => void;
}

interface PlanJobOptions {
  /** The roots of the subtrees that the job writes to. The last one's name confirms a harmful change. */
  readonly paths: readonly string[];
  /** The ticks until the user changes one. Default: all rows. */
  readonly ticks?: PlanTicks | null;
  readonly impact?: { readonly isPending: boolean; readonly confirmations: readonly Confirmation[] };
  /** Whether each plan asks for the name again. */
  readonly asksForEachPlan?: boolean;
  /** Returns the message that offers the undo. */
  readonly doneText: (job: JobView) => string;
  /** Called if the job has made all of its writes. Otherwise the dialog stays, and shows what is left. */
  readonly onDone: () => void;
}

/** Carries out the ticked rows of a preview. `start` takes the fields of the request that are special to its kind. */
export function usePlanJob<Body extends { plan?: string; guard?: WriteGuard }>(
  planned: Preview,
  mutation: UseMutationOptions<JobResult, Error, Body>,
  { paths, ticks, impact, asksForEachPlan, doneText, onDone }: PlanJobOptions,
): PlanJob & { readonly start: (fields: Omit<Body, 'plan'>) => void } {
  const offerUndo = useOfferUndo();
  const preview = usePlanSelection(planned, ticks);
  // Only the server knows where all ticked rows write, so it checks the rights for them.
  const guard = useGuardDraftFor('edit', preview.chosen?.ticks ? [] : paths, paths);
  const { submit, job, fault, isPending, reset } = useJobSubmit(mutation);
  const [sentPlan, setSentPlan] = useState<string | null>(null);
  const version = preview.plan?.id;
  const refusal = sentPlan === version ? fault : null;
  const asked = useConsent([refusal?.confirmations, impact?.confirmations, preview.plan?.confirmations], {
    path: paths.at(-1) ?? '/',
    subject: asksForEachPlan ? version : undefined,
    version,
  });
  const consent = impact?.isPending ? { ...asked, isGiven: false } : asked;
  useJobEnd(job, (ended) => {
    if (!isComplete(ended)) return;
    offerUndo(doneText(ended), ended.undo, guard.guard);
    onDone();
  });
  return {
    preview,
    guard,
    consent,
    job,
    fault: refusal,
    isSending: isPending,
    again() {
      reset();
      planned.again();
    },
    start(fields) {
      if (preview.chosen === null || !guard.isReady || !consent.isGiven || job !== undefined) return;
      setSentPlan(preview.chosen.plan);
      void submit({
        ...fields,
        ...preview.chosen,
        ...consent.body,
        guard: { ...guard.guard, ...consent.guard },
      } as Body);
    },
  };
}
