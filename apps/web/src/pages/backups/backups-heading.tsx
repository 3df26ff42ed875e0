import type { BackupsView } from '@vivarium/contract';
import { Archive, TriangleAlert } from 'lucide-react';
import { backUpMutation } from '../../shared/api/backups.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { formatBytes, formatShortStamp, formatTimestamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { spanText } from '../../shared/i18n/span-text.ts';
import { useServerNowMs } from '../../shared/stores/clock.ts';
import { Button } from '../../shared/ui/button.tsx';
import { Callout } from '../../shared/ui/facts.tsx';
import { FaultNote } from '../../shared/ui/fault-note.tsx';
import { ProgressBar } from '../../shared/ui/progress-bar.tsx';
import { ProblemCallout } from './backup-details.tsx';
import { changedBackup, headlineOf, openFailure } from './backup-state.ts';
import css from './backups.module.css';
import { useBackupTexts } from './en.ts';
import { TreeChangeNotice } from './tree-change.tsx';
import { useBackupLabels } from './use-backup-labels.ts';

/** Says how old the last verified backup is and when the next one starts, beside the button that starts one. */
export function BackupsHeading({ view }: { readonly view: BackupsView }) {
  const t = useBackupTexts();
  const tCommon = useTranslate();
  const { period } = useBackupLabels();
  const nowMs = useServerNowMs();
  const { submit, isPending, fault } = useSubmit(backUpMutation);
  const headline = headlineOf(view, nowMs);
  const { kind } = headline;
  const { schedule, running } = view;
  const age = 'ageMs' in headline ? period(headline.ageMs) : '';
  const next =
    schedule === null ? t('next.none') : t('next', { time: formatShortStamp(schedule.nextAtMs, nowMs) });
  const isBusy = isPending || running !== null;
  return (
    <>
      <div className={`heading ${css.heading}`}>
        <h1 data-testid="backups-headline" data-state={kind}>
          {kind === 'verified' || kind === 'none' ? null : <TriangleAlert size={20} />}
          <strong>{t(`head.${kind}`, { age })}</strong>
          {tCommon('between.sentences')}
          {kind === 'failed' ? t('head.lastGood', { age }) : next}
        </h1>
        {/* A disabled button would lose the keyboard focus. */}
        <Button variant="primary" aria-disabled={isBusy} onClick={() => isBusy || void submit(undefined)}>
          <Archive size={14} />
          {t(isBusy ? 'start.busy' : 'start')}
        </Button>
      </div>
      {fault === null ? null : (
        <div className={css.refusal}>
          <FaultNote fault={fault} />
        </div>
      )}
    </>
  );
}

/** The backup under way, a change of the tree, and the failures of the store, the last attempt and the transactions. */
export function Notices({ view }: { readonly view: BackupsView }) {
  const t = useBackupTexts();
  const local = useLocalText();
  const { running, storeProblem, transactions } = view;
  const changed = changedBackup(view);
  const failure = running === null ? openFailure(view) : null;
  return (
    <>
      {running === null ? null : <Progress {...running} />}
      {changed === null ? null : <TreeChangeNotice backup={changed} />}
      {transactions?.isLate === true && storeProblem === null ? (
        <Callout tone="caution" title={t('transactions.late')}>
          {transactions.problem && local(transactions.problem.text)}
        </Callout>
      ) : null}
      <ProblemCallout tone="failure" problem={storeProblem} />
      {view.leftOut?.map(({ problem }) => (
        <ProblemCallout key={problem.title.en} tone="caution" problem={problem} />
      ))}
      {failure === null || failure.problem.text.en === storeProblem?.text.en ? null : (
        <Callout tone="failure" title={t('failedAt', { time: formatTimestamp(failure.atMs, 'minutes') })}>
          {local(failure.problem.text)}
        </Callout>
      )}
    </>
  );
}

function Progress({ step, source, bytes, startedAtMs }: NonNullable<BackupsView['running']>) {
  const t = useBackupTexts();
  const tCommon = useTranslate();
  const tookMs = useServerNowMs() - startedAtMs;
  const facts = [
    source && t(`source.${source}`),
    bytes > 0 && formatBytes(bytes, tCommon),
    spanText(tookMs, t),
  ];
  return (
    <div className={css.progress}>
      <strong role="status">{t(`step.${step}`)}</strong>
      <span>{facts.filter(Boolean).join(' · ')}</span>
      <ProgressBar label={t('start.busy')} share={null} />
    </div>
  );
}
