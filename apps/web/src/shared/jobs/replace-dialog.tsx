import { type JobView, type SelectionMarks, SKIP_COUNTS } from '@vivarium/contract';
import { useState } from 'react';
import { planReplace, replaceMutation } from '../api/jobs.ts';
import { formatCount } from '../i18n/format.ts';
import { escapeInvisible } from '../path.ts';
import { Checkbox, Field } from '../ui/controls/field.tsx';
import { useJobTexts } from './en.ts';
import { countName, countOf, reportedCounts } from './job-labels.ts';
import css from './plan.module.css';
import { isCount } from './plan-counts.ts';
import { PlanDialog } from './plan-dialog.tsx';
import { titlePath } from './scope.ts';
import { usePlanJob } from './use-plan-job.ts';
import { TYPING_MS, usePreview } from './use-preview.ts';

interface ReplaceDialogProps {
  /** A finished search for plain text. */
  readonly search: JobView;
  readonly matchCase: boolean;
  /** Limits the plan to the selected results. */
  readonly marks?: SelectionMarks | undefined;
  readonly onClose: () => void;
  readonly onDone: () => void;
}

/** Replaces the text of a search in the values that it found. Nothing is written before the user has seen the plan. */
export function ReplaceDialog({ search, matchCase, marks, onClose, onDone }: ReplaceDialogProps) {
  const t = useJobTexts();
  // Null until the user types or presses Enter, so that the first plan is not one that removes the text.
  const [replacement, setReplacement] = useState<string | null>(null);
  const [wholeWords, setWholeWords] = useState(true);
  const options = { wholeWords, ...(marks && { marks }) };
  const preview = usePreview(
    planReplace,
    replacement === null ? null : { search: search.id, replacement, ...options },
    TYPING_MS,
  );
  const replacing = usePlanJob(preview, replaceMutation, {
    paths: [preview.plan?.path ?? search.path],
    doneText: (job) => {
      const skipped = reportedCounts(job.counts)
        .filter(([name]) => isCount(name, 'skipped', ...Object.values(SKIP_COUNTS)))
        .map(([name, n]) => `${formatCount(n)} ${countName(name, t, n)}`);
      return `${t('replace.done', { n: countOf(job, 'changed') })} ${skipped.join(' · ')}`.trimEnd();
    },
    onDone,
  });
  // The title stays while the next plan is made.
  const [top, setTop] = useState(search.path);
  if (preview.job !== undefined && preview.job.path !== top) setTop(preview.job.path);
  const n = countOf(replacing.preview.plan, 'change');
  const query = search.query ?? '';
  const form = (
    <div className={`row ${css.fields}`}>
      <Field label={t('replace.with')} value={replacement ?? ''} onText={setReplacement} autoFocus />
      <Checkbox className="check" checked={wholeWords} onCheck={setWholeWords}>
        {t('replace.wholeWords')}
      </Checkbox>
    </div>
  );
  return (
    <PlanDialog
      title={t(marks ? 'title.replaceSelected' : 'kind.replace', {
        query: escapeInvisible(query),
        path: titlePath(top),
      })}
      isWide
      of={replacing}
      form={form}
      onEnter={() => (replacement === null ? setReplacement('') : preview.flush())}
      action={n > 0 ? t('replace.in', { n }) : t('replace.start')}
      onStart={() => replacing.start({})}
      onClose={onClose}
    >
      {replacement === null ? <p className="soft">{t('replace.hint')}</p> : null}
      {matchCase || query.toLowerCase() === query.toUpperCase() ? null : (
        <p className="soft">{t('replace.anyCase')}</p>
      )}
    </PlanDialog>
  );
}
