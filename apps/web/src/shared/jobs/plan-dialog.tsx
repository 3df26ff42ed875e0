import { type KeyboardEvent, type ReactNode, useEffect, useRef } from 'react';
import { GuardFields } from '../guard/guard-fields.tsx';
import { useApprovalLabel } from '../guard/use-approval-label.ts';
import { useIsSignedOut } from '../stores/disabled-reason.ts';
import { Button } from '../ui/controls/button.tsx';
import { IntentButton } from '../ui/controls/intent-button.tsx';
import { submitOnKey } from '../ui/keyboard/submit-key.ts';
import { FaultNote } from '../ui/notes/fault-note.tsx';
import { Dialog, DialogActions } from '../ui/overlays/dialog.tsx';
import { useJobTexts } from './en.ts';
import { JobReport } from './job-report.tsx';
import { isOutdated } from './outcome.ts';
import css from './plan.module.css';
import { PlanConsent } from './plan-consent.tsx';
import { hasWrites } from './plan-counts.ts';
import { PreviewSection } from './preview-section.tsx';
import type { PlanJob } from './use-plan-job.ts';

interface PlanFrameProps {
  /** Names the path within which the plan writes. */
  readonly title: string;
  readonly danger?: boolean;
  /** Makes room for differences beside the paths. */
  readonly isWide?: boolean;
  readonly onClose: () => void;
  /** Replaces `onClose` for Esc and Close, while the form has input that they would lose. */
  readonly onDismiss?: (() => void) | undefined;
  readonly children?: ReactNode;
}

interface PlanReviewProps extends Omit<PlanFrameProps, 'title'> {
  readonly of: PlanJob;
  /** The fields from which the plan is made. */
  readonly form?: ReactNode;
  /** Handles Enter in a text field of the form. */
  readonly onEnter?: () => void;
  /** Replaces the plan's counts. */
  readonly summary?: ReactNode;
  /** False for an import that will not make the changes of its plan. */
  readonly overwrite?: boolean;
  /** Replaces the sentence that a plan has no writes. */
  readonly nothing?: string | undefined;
  /** Replaces the way to a new plan, if another preview would not help. */
  readonly renew?: { readonly text: string; readonly run: () => void };
  /** Further buttons. */
  readonly actions?: ReactNode;
  /** Label of the button that starts the job; null leaves it out. */
  readonly action: string | null;
  /** Whether the questions among the children are answered. */
  readonly isConfirmed?: boolean;
  /** Enables the button at once. Only for a plan that loses nothing, and that a double click cannot have opened. */
  readonly isImmediate?: boolean;
  readonly onStart: () => void;
}

/** The dialog of every plan: its form, its rows with their ticks, its notes and questions, and then its job. */
export function PlanDialog(props: PlanFrameProps & PlanReviewProps) {
  return (
    <PlanFrame {...props}>
      <PlanReview {...props} />
    </PlanFrame>
  );
}

/** A dialog in which a plan's rows get the height that the window has left. */
export function PlanFrame({
  title,
  danger = false,
  isWide = false,
  onClose,
  onDismiss,
  children,
}: PlanFrameProps) {
  const content = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // Without a field to fill in, the keys begin at Cancel, so that Enter changes nothing.
    if (!document.activeElement?.matches('dialog input, dialog fieldset *'))
      content.current?.querySelector<HTMLElement>('[data-exit]')?.focus();
  }, []);
  return (
    <Dialog title={title} danger={danger} onClose={onClose} onDismiss={onDismiss}>
      <div
        ref={content}
        className={css.parts}
        data-plan={isWide ? 'wide' : 'narrow'}
        data-grows="true"
        onKeyDownCapture={keepDialogKeys}
      >
        {children}
      </div>
    </Dialog>
  );
}

/** Keeps Esc and Ctrl Enter for the dialog. The table of rows would clear its ticks, or swallow the key. */
function keepDialogKeys(event: KeyboardEvent<HTMLElement>): void {
  if (!(event.target instanceof HTMLTableElement)) return;
  if (event.key === 'Escape') event.stopPropagation();
  else submitOnKey(event.nativeEvent, event.currentTarget);
}

/** The content of a plan's dialog. Shell shows it below its command. */
export function PlanReview(props: PlanReviewProps) {
  const t = useJobTexts();
  const { of, form, onEnter, summary, overwrite = true, danger, action, isConfirmed = true, onClose } = props;
  const { preview, guard, consent, job, fault, isSending } = of;
  const { plan } = preview;
  const isSignedOut = useIsSignedOut();
  const approvalLabel = useApprovalLabel();
  const renew = props.renew ?? { text: t('preview.again'), run: of.again };
  const isStale = isOutdated(job, fault ?? preview.countFault ?? preview.fault) || job?.state === 'failed';
  const mayRenew = isStale || job?.state === 'cancelled' || job?.state === 'interrupted';
  const renewal = mayRenew ? <Button onClick={renew.run}>{renew.text}</Button> : null;
  if (job !== undefined)
    return (
      <>
        <JobReport job={job} />
        <DialogActions key="job" onClose={props.onDismiss ?? onClose} autoFocus>
          {renewal}
        </DialogActions>
      </>
    );
  const onKeyDown = ({ key, target, repeat, nativeEvent }: KeyboardEvent): void => {
    const isText = target instanceof HTMLInputElement && target.type === 'text';
    if (key === 'Enter' && isText && !repeat && !nativeEvent.isComposing) onEnter?.();
  };
  const isReady =
    hasWrites(plan, overwrite) && preview.chosen !== null && guard.isReady && consent.isGiven && isConfirmed;
  const StartButton = props.isImmediate ? Button : IntentButton;
  return (
    <>
      {form ? (
        <fieldset className={`column ${css.form}`} disabled={isSending} onKeyDown={onKeyDown}>
          {form}
        </fieldset>
      ) : null}
      <PreviewSection preview={preview} summary={summary} overwrite={overwrite} mayRepeat={!isStale} />
      {plan === undefined || hasWrites(preview.job) ? null : <p>{props.nothing ?? t('preview.nothing')}</p>}
      {props.children}
      {action === null ? null : <PlanConsent plan={plan} consent={consent} />}
      {action === null && !isSignedOut ? null : <GuardFields draft={guard} />}
      <FaultNote fault={fault ?? preview.countFault} />
      <DialogActions {...(isSending ? { onClose } : { onCancel: onClose })}>
        {props.actions}
        {renewal ??
          (action === null ? null : (
            // A dangerous plan must have been in view for a moment.
            <StartButton
              key={danger ? plan?.id : null}
              variant={danger ? 'danger' : 'primary'}
              disabled={!isReady || isSending}
              onClick={props.onStart}
            >
              {approvalLabel ?? action}
            </StartButton>
          ))}
      </DialogActions>
    </>
  );
}
