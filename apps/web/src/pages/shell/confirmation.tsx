import type { Fault } from '@vivarium/contract';
import { type MouseEvent, type ReactNode, useState } from 'react';
import { useFaultText, useTranslate } from '../../shared/i18n/language.ts';
import { HolderNote } from '../../shared/jobs/holder-note.tsx';
import { useStore } from '../../shared/store.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { Button, type ButtonProps } from '../../shared/ui/controls/button.tsx';
import { Field } from '../../shared/ui/controls/field.tsx';
import { Form } from '../../shared/ui/controls/form.tsx';
import { cutKindOf } from './cut-value.ts';
import { useShellTexts } from './en.ts';
import { PlanQuestion } from './plan-question.tsx';
import css from './shell.module.css';
import { confirm, decline, isHeld, lastReviewOf, shell, type TranscriptEntry } from './shell-store.ts';

/** Refusals that a confirmation lifts. */
const ASKING: ReadonlySet<string> = new Set([
  'REVIEW_NEEDED',
  'REASON_NEEDED',
  'PROTECTED',
  'LOCKS_EVERYBODY',
  'LOCKS_DASHBOARD',
  'KEEPER_DROPS_ACL',
]);

interface EntryProps {
  readonly entry: TranscriptEntry;
}

/** Whether a command has not run because it waits for the user, which is no error. */
export function needsConfirmation(entry: TranscriptEntry): boolean {
  return isHeld(entry) || entry.result?.question !== undefined || ASKING.has(entry.fault?.code ?? '');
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
        <Permit entry={entry} fault={entry.fault} />
      ) : plan !== undefined ? (
        <PlanQuestion entry={entry} path={path} id={plan} />
      ) : final !== undefined ? (
        <Choice
          entry={entry}
          text={t(`final.${final}`)}
          variant="danger"
          onRun={() => confirm(entry, { reviewed: true, irreversible: true })}
        >
          {t('final.run')}
        </Choice>
      ) : (
        <Choice
          entry={entry}
          text={
            entry.cutValue === undefined
              ? t('held')
              : t(`held.${cutKindOf(entry.line ?? '')}`, { value: entry.cutValue })
          }
          variant="danger"
          onRun={() => confirm(entry)}
        >
          {t('held.run')}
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

/** False for the second click of a double click. The next question may have a button at the same place. */
const isFirstClick = ({ detail }: MouseEvent): boolean => detail < 2;

function submitOnce(event: MouseEvent): void {
  if (!isFirstClick(event)) event.preventDefault();
}

interface ChoiceProps extends EntryProps {
  readonly text: string;
  readonly variant: NonNullable<ButtonProps['variant']>;
  readonly onRun: () => void;
  readonly children: ReactNode;
}

function Choice({ entry, text, variant, onRun, children }: ChoiceProps) {
  return (
    <>
      <p>{text}</p>
      <div className="row">
        <Button variant={variant} onClick={(event) => isFirstClick(event) && onRun()}>
          {children}
        </Button>
        <Cancel entry={entry} />
      </div>
    </>
  );
}

function Cancel({ entry }: EntryProps) {
  const t = useTranslate();
  return <Button onClick={() => decline(entry)}>{t('action.cancel')}</Button>;
}

function Permit({ entry, fault }: EntryProps & { readonly fault: Fault }) {
  const t = useShellTexts();
  const { meaning } = useFaultText()(fault);
  const runsOnEnter = useStore(shell, (state) => lastReviewOf(state)?.id === entry.id);
  if (fault.code === 'REASON_NEEDED' || fault.code === 'PROTECTED')
    return (
      <>
        <p>{meaning}</p>
        {fault.code === 'PROTECTED' ? (
          <Prefix entry={entry} prefix={fault.about ?? ''} />
        ) : (
          <Why entry={entry} />
        )}
      </>
    );
  const lockOut = fault.code !== 'REVIEW_NEEDED';
  return (
    <Choice
      entry={entry}
      text={lockOut ? meaning : t(runsOnEnter ? 'ask.review' : 'ask.earlier')}
      variant={lockOut ? 'danger' : 'primary'}
      onRun={() => confirm(entry, { reviewed: true, ...(lockOut ? { lockOut } : {}) })}
    >
      {t('review')}
    </Choice>
  );
}

function Prefix({ entry, prefix }: EntryProps & { readonly prefix: string }) {
  const t = useShellTexts();
  const [typed, setTyped] = useState('');
  return (
    <Form
      className="row"
      onSubmit={() => {
        if (typed === prefix) confirm(entry, { reviewed: true, confirm: prefix });
      }}
    >
      <Field className={css.confirm} label={t('confirm', { prefix })} value={typed} onText={setTyped} />
      <Button type="submit" variant="danger" onClick={submitOnce} disabled={typed !== prefix}>
        {t('confirmRun')}
      </Button>
      <Cancel entry={entry} />
    </Form>
  );
}

/** Asks for the reason and the ticket that each write to this ensemble needs. */
function Why({ entry }: EntryProps) {
  const t = useShellTexts();
  const unlock = useStream((state) => state.guard?.unlock);
  const [reason, setReason] = useState(unlock?.reason ?? '');
  const [ticket, setTicket] = useState(unlock?.ticket ?? '');
  return (
    <Form className="row" onSubmit={() => confirm(entry, { reviewed: true, reason, ticket })}>
      <Field className={css.confirm} label={t('reason')} value={reason} onText={setReason} />
      <Field className={css.confirm} label={t('ticket')} value={ticket} onText={setTicket} />
      <Button
        type="submit"
        variant="primary"
        onClick={submitOnce}
        disabled={reason.trim() === '' || ticket.trim() === ''}
      >
        {t('confirmRun')}
      </Button>
      <Cancel entry={entry} />
    </Form>
  );
}
