import { answersTo, FAULT_TEXTS } from '@vivarium/contract';
import type { MouseEvent, ReactNode } from 'react';
import { GuardFields, useGuardDraftFor } from '../../shared/guard/guard-fields.tsx';
import { useFaultText, useTranslate } from '../../shared/i18n/language.ts';
import { HolderNote } from '../../shared/jobs/holder-note.tsx';
import { useStore } from '../../shared/store.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Form } from '../../shared/ui/controls/form.tsx';
import { cutKindOf } from './cut-value.ts';
import { useShellTexts } from './en.ts';
import { PlanQuestion } from './plan-question.tsx';
import css from './shell.module.css';
import {
  askedBy,
  confirm,
  decline,
  isHeld,
  lastReviewOf,
  shell,
  type TranscriptEntry,
} from './shell-store.ts';

interface EntryProps {
  readonly entry: TranscriptEntry;
}

/** Whether a command has not run because it waits for the user, which is no error. */
export function needsConfirmation(entry: TranscriptEntry): boolean {
  return isHeld(entry) || entry.result?.question !== undefined || askedBy(entry).length > 0;
}

/** Asks for what a command needs, then runs the command again. */
export function Confirmation({ entry }: EntryProps) {
  const t = useShellTexts();
  if (entry.isDeclined === true) return <p className={css.note}>{t('held')}</p>;
  const { path = '/', plan, final } = entry.result?.question ?? {};
  return (
    <div className={css.asks} data-plan={plan !== undefined} data-testid="confirmation" ref={keepInView}>
      {final === 'ephemeral' ? <HolderNote path={path} /> : null}
      {entry.fault !== null ? (
        <Refusal entry={entry} />
      ) : plan !== undefined ? (
        <PlanQuestion entry={entry} path={path} id={plan} />
      ) : final !== undefined ? (
        <Choice
          entry={entry}
          action={t('final.run')}
          onRun={() => confirm(entry, { reviewed: true, irreversible: true })}
        >
          <p>{t(`final.${final}`)}</p>
        </Choice>
      ) : (
        <Choice entry={entry} action={t('held.run')} onRun={() => confirm(entry)}>
          <p>
            {entry.cutValue === undefined
              ? t('held')
              : t(`held.${cutKindOf(entry.line ?? '')}`, { value: entry.cutValue })}
          </p>
        </Choice>
      )}
    </div>
  );
}

/** Scrolls to an element whenever it grows, because the rows of a plan arrive after its entry. */
function keepInView(element: HTMLElement | null): (() => void) | undefined {
  if (element === null) return undefined;
  const observer = new ResizeObserver(() => {
    if (element.closest('article')?.matches(':last-of-type')) element.scrollIntoView({ block: 'nearest' });
  });
  observer.observe(element);
  return () => observer.disconnect();
}

interface ChoiceProps extends EntryProps {
  readonly action: string;
  readonly variant?: 'danger' | 'primary';
  readonly isReady?: boolean;
  readonly onRun: () => void;
  readonly children: ReactNode;
}

function Choice({ entry, action, variant = 'danger', isReady = true, onRun, children }: ChoiceProps) {
  const t = useTranslate();
  // The next question may have a button at the same place, so the second click of a double click does not count.
  const ignoreSecondClick = (event: MouseEvent): void => {
    if (event.detail > 1) event.preventDefault();
  };
  return (
    <Form className="field" onSubmit={() => isReady && onRun()}>
      {children}
      <div className="row">
        <Button type="submit" variant={variant} disabled={!isReady} onClick={ignoreSecondClick}>
          {action}
        </Button>
        <Button onClick={() => decline(entry)}>{t('action.cancel')}</Button>
      </div>
    </Form>
  );
}

/** Shows the confirmations that the server has listed. One click gives them all, once their fields are filled in. */
function Refusal({ entry }: EntryProps) {
  const t = useShellTexts();
  const textOf = useFaultText();
  const runsOnEnter = useStore(shell, (state) => lastReviewOf(state)?.id === entry.id);
  const asked = askedBy(entry);
  const { ephemeralsToo, confirm: prefix, ...answers } = answersTo(asked);
  // The server has checked the command's own right.
  const draft = useGuardDraftFor('view', [], prefix === undefined ? [] : [prefix]);
  const hasFields = prefix !== undefined || asked.some(({ code }) => code === 'REASON_NEEDED');
  const risks = asked.filter(({ code }) => code !== 'REVIEW_NEEDED' && code !== 'PROTECTED');
  const guard = { ...answers, reviewed: true, ...(hasFields && draft.guard) };
  return (
    <Choice
      entry={entry}
      action={t(hasFields ? 'confirmRun' : 'review')}
      variant={
        asked.every(({ code }) => code === 'REVIEW_NEEDED' || code === 'REASON_NEEDED') ? 'primary' : 'danger'
      }
      isReady={!hasFields || draft.isReady}
      onRun={() => confirm(entry, guard, ephemeralsToo ? { ephemeralsToo } : {})}
    >
      {risks.length === 0 && !hasFields ? <p>{t(runsOnEnter ? 'ask.review' : 'ask.earlier')}</p> : null}
      {risks.map(({ code }) => (
        <p key={code}>{textOf({ code, ...FAULT_TEXTS[code] }).meaning}</p>
      ))}
      {hasFields ? <GuardFields draft={draft} /> : null}
    </Choice>
  );
}
