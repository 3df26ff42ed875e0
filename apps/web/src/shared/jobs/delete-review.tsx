import { type CountName, type JobView, TYPED_NAME_ABOVE } from '@vivarium/contract';
import { type ReactNode, useState } from 'react';
import { escapeInvisible, nameOf } from '../path.ts';
import { Checkbox, Field } from '../ui/controls/field.tsx';
import { type TranslateJob, useJobTexts } from './en.ts';
import { JobCounts } from './job-counts.tsx';
import { countOf } from './job-labels.ts';
import css from './plan.module.css';
import { deletesOf, isCount, sumOf } from './plan-counts.ts';

/** The counts that describe the deleted znodes. */
const SHOWN_COUNTS: readonly CountName[] = [
  'ephemeral',
  'container',
  'ttl',
  'watches',
  'withData',
  'bytes',
  'unticked',
];

/** Says how many znodes a delete removes. */
export function DeleteSummary({
  n,
  counts = [],
}: {
  readonly n: number;
  readonly counts?: JobView['counts'] | undefined;
}) {
  const t = useJobTexts();
  const remaining = sumOf(counts, 'remaining');
  const forbidden = sumOf(counts, 'forbidden');
  // The descendants of an unreadable znode cannot be counted.
  const partly = sumOf(counts, 'denied') > 0 ? 'delete.partlyKnown' : 'delete.partly';
  const sentence = remaining > 0 ? partly : 'delete.will';
  // The other counts include the znodes that remain.
  const shown: readonly CountName[] = remaining + forbidden > 0 ? ['unticked'] : SHOWN_COUNTS;
  return (
    <div className={`row ${css.summary}`}>
      <strong data-testid="will-delete">
        {t(forbidden > 0 ? 'delete.forbidden' : sentence, {
          n: n - forbidden,
          remaining: remaining + forbidden,
          most: n,
        })}
      </strong>
      <JobCounts counts={counts.filter(([name]) => isCount(name, ...shown))} />
    </div>
  );
}

/** Returns the label of the button that starts a delete. It has no count while the servers' ACL setting decides that. */
export function deleteLabel(plan: JobView | undefined, t: TranslateJob): string {
  return countOf(plan, 'forbidden') > 0 ? t('delete.try') : t('delete.start', { n: deletesOf(plan) });
}

interface DeleteConsent {
  readonly questions: ReactNode;
  readonly answers: { readonly typedName: string; readonly ephemeralsToo: boolean };
  readonly isGiven: boolean;
}

/**
 * Asks what the server wants confirmed before it deletes the ticked rows. Another preview asks again.
 * @param isHarmful whether it would harm an application. The name must then be typed, however few the znodes are.
 * @param typedEarly what the user typed before this plan arrived
 */
export function useDeleteConsent(
  plan: JobView | undefined,
  isHarmful: boolean,
  typedEarly = '',
): DeleteConsent {
  const t = useJobTexts();
  const unanswered = { id: plan?.id, typedName: typedEarly, ephemeralsToo: false };
  const [held, setHeld] = useState(unanswered);
  const given = held.id === plan?.id ? held : unanswered;
  const { typedName, ephemeralsToo } = given;
  const [n, ephemerals, owners] = [deletesOf(plan), countOf(plan, 'ephemeral'), countOf(plan, 'owners')];
  const name = nameOf(plan?.path ?? '/');
  const needsName = n > 0 && (isHarmful || n > TYPED_NAME_ABOVE);
  const questions = (
    <>
      {countOf(plan, 'undoable') === 1 && ephemerals < n ? (
        <p className="soft">{t('delete.undoable')}</p>
      ) : null}
      {ephemerals === 0 ? null : (
        <Checkbox
          className="check caution"
          checked={ephemeralsToo}
          onCheck={(isOn) => setHeld({ ...given, ephemeralsToo: isOn })}
        >
          <span>
            {t(owners === 0 ? 'delete.chosenEphemerals' : 'delete.ephemerals', { n: ephemerals, owners })}
          </span>
        </Checkbox>
      )}
      {needsName ? (
        <Field
          label={t('delete.type', { name: escapeInvisible(name), n })}
          value={typedName}
          onText={(text) => setHeld({ ...given, typedName: text })}
          autoFocus={countOf(plan, 'unticked') === 0}
          data-confirms
        />
      ) : null}
    </>
  );
  return {
    questions,
    answers: { typedName, ephemeralsToo },
    isGiven: (!needsName || typedName === name) && (ephemerals === 0 || ephemeralsToo),
  };
}
