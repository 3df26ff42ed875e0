import type { BackupsView } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { formatBytes, formatTimestamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { spanText } from '../../shared/i18n/span-text.ts';
import { useServerNowMs } from '../../shared/stores/clock.ts';
import { Callout } from '../../shared/ui/layout/facts.tsx';
import { Heading } from '../../shared/ui/layout/page-heading.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { ProgressBar } from '../../shared/ui/notes/progress-bar.tsx';
import { StatusIcon } from '../../shared/ui/notes/status.tsx';
import { ProblemCallout } from './backup-details.tsx';
import { changedBackup, headlineOf, openFailure } from './backup-state.ts';
import css from './backups.module.css';
import { useBackupTexts } from './en.ts';
import { TreeChangeNotice } from './tree-change.tsx';
import { useBackupLabels } from './use-backup-labels.ts';

interface BackupsHeadingProps {
  readonly view: BackupsView;
  /** The button that starts a backup. Without backups, the list shows it instead. */
  readonly start: ReactNode;
}

/** Says how old the last verified backup is. */
export function BackupsHeading({ view, start }: BackupsHeadingProps) {
  const t = useBackupTexts();
  const tCommon = useTranslate();
  const { period } = useBackupLabels();
  const headline = headlineOf(view, useServerNowMs());
  const { kind } = headline;
  const age = 'ageMs' in headline ? period(headline.ageMs) : '';
  return (
    <Heading tools={view.backups.length > 0 && start}>
      <span data-testid="backups-headline" data-state={kind}>
        {kind === 'verified' || kind === 'none' ? null : (
          <>
            <StatusIcon level="soon" />{' '}
          </>
        )}
        {kind === 'none' ? tCommon('nav.backups') : t(`head.${kind}`, { age })}
        {kind === 'failed' ? tCommon('between.sentences') + t('head.lastGood', { age }) : null}
      </span>
    </Heading>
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
      <ProblemCallout tone="caution" problem={view.retentionProblem ?? null} />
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
    <Pane title={t('start.busy')} caption={facts.filter(Boolean).join(' · ')}>
      <div className={css.body}>
        <p role="status">{t(`step.${step}`)}</p>
        <ProgressBar label={t('start.busy')} share={null} />
      </div>
    </Pane>
  );
}
