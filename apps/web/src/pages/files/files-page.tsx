import { useQuery } from '@tanstack/react-query';
import type { FilesView } from '@vivarium/contract';
import { FolderOpen, TriangleAlert } from 'lucide-react';
import { filesQuery } from '../../shared/api/files.ts';
import { Copyable, useLocalText } from '../../shared/health/finding-parts.tsx';
import { faultOf } from '../../shared/http/fault.ts';
import { formatBytes } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import bandCss from '../../shared/past/past.module.css';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Callout } from '../../shared/ui/layout/facts.tsx';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { Pane, Panes } from '../../shared/ui/layout/pane.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { ProgressBar } from '../../shared/ui/notes/progress-bar.tsx';
import { AdvicePane } from './advice-pane.tsx';
import { useFilesTexts } from './en.ts';
import { EvidencePane } from './evidence-pane.tsx';
import css from './files.module.css';
import { LanesPane } from './lanes-pane.tsx';

/** Says whether the opened members start, which file stops them, and what to do. */
export function FilesPage() {
  const t = useFilesTexts();
  const tCommon = useTranslate();
  const local = useLocalText();
  usePageTitle(tCommon('nav.files'));
  const { data: view, error, refetch } = useQuery(filesQuery);
  const fault = error === null ? null : faultOf(error);
  const isLive = fault?.code === 'NOT_FOUND';
  const verdict = view?.verdict ?? null;
  const failure = view?.failure ?? null;
  const state = verdict?.state ?? (isLive ? 'live' : (failure ?? fault) ? 'failed' : 'reading');
  const Icon = state === 'now' || state === 'failed' ? TriangleAlert : FolderOpen;
  return (
    <>
      <div className={`${bandCss.band} ${css.band}`}>
        <Icon size={22} />
        <h1 data-testid="files-verdict" data-state={state} aria-live="polite">
          {verdict === null
            ? t(isLive ? 'head.live' : state === 'failed' ? 'head.failed' : 'head.reading')
            : [local(verdict.headline.lead), local(verdict.headline.rest)].join(tCommon('between.sentences'))}
        </h1>
        {isLive ? null : <span className={`label ${css.aside}`}>{t('onDisk')}</span>}
      </div>
      {verdict !== null ? (
        <Panes className={css.page}>
          <LanesPane verdict={verdict} />
          <AdvicePane verdict={verdict} />
          <EvidencePane verdict={verdict} />
        </Panes>
      ) : (
        <Panes>
          <Pane title={tCommon('nav.files')}>
            <div className={css.body}>
              {isLive ? (
                <div>
                  {t('live')}
                  <Copyable text="vivarium open DIR" />
                </div>
              ) : fault !== null ? (
                <>
                  <FaultNote fault={fault} />
                  <div>
                    <Button onClick={() => void refetch()}>{t('retry')}</Button>
                  </div>
                </>
              ) : failure !== null ? (
                <Callout tone="failure" title={t('noVerdict')}>
                  {local(failure)}
                </Callout>
              ) : (
                <Reading progress={view?.progress} />
              )}
            </div>
          </Pane>
        </Panes>
      )}
    </>
  );
}

function Reading({ progress }: { readonly progress: FilesView['progress'] | undefined }) {
  const t = useFilesTexts();
  const tCommon = useTranslate();
  const { readBytes = 0, totalBytes = 0 } = progress ?? {};
  return (
    <>
      <ProgressBar
        label={t('head.reading')}
        share={totalBytes === 0 ? null : Math.min(1, readBytes / totalBytes)}
      />
      <p className="label">
        {totalBytes === 0
          ? null
          : t('read', {
              done: formatBytes(readBytes, tCommon),
              total: formatBytes(totalBytes, tCommon),
            })}{' '}
        {t('reading')}
      </p>
    </>
  );
}
