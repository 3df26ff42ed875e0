import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { OpenedCopyView } from '@vivarium/contract';
import { FolderOpen, TriangleAlert } from 'lucide-react';
import { type ReactNode, useMemo } from 'react';
import { openedCopyQuery } from '../../shared/api/opened-copy.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatBytes, formatTime, formatTimestamp } from '../../shared/i18n/format.ts';
import { useLanguage, useTranslate } from '../../shared/i18n/language.ts';
import pastCss from '../../shared/past/past.module.css';
import { formatDate } from '../../shared/past/past-day.ts';
import { PastView } from '../../shared/past/past-view.tsx';
import { Form } from '../../shared/ui/controls/form.tsx';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import { showToast } from '../../shared/ui/overlays/toast.ts';
import { useGoToMoment, useMomentParam } from '../../shared/url/moment-search.ts';
import { PastContext } from '../../shared/url/past-moment.ts';
import { useFilesFrameTexts } from './en.ts';
import css from './files-frame.module.css';
import { typedMoment } from './typed-moment.ts';

type LastTree = NonNullable<OpenedCopyView['tree']['last']>;

export function WithActivity({ children }: { readonly children: ReactNode }) {
  const { data, error } = useQuery(openedCopyQuery('activity'));
  return data?.activity.state === 'ready' ? (
    children
  ) : (
    <ReadPlaceholder part="activity" copy={data} error={error} />
  );
}

/**
 * Shows a page of the tree, below a banner that names the state shown.
 * @param isMoment whether the page gets the last state as a past moment, and so never waits for changes
 */
export function WithTree({
  isMoment,
  children,
}: {
  readonly isMoment: boolean;
  readonly children: ReactNode;
}) {
  const t = useFilesFrameTexts();
  const at = useMomentParam();
  const { data, error } = useQuery(openedCopyQuery('tree'));
  const last = data?.tree.last ?? null;
  const moment = useMemo(() => last && { at: last.zxid, zxid: last.zxid, atMs: last.atMs }, [last]);
  if (data?.tree.state !== 'ready') return <ReadPlaceholder part="tree" copy={data} error={error} />;
  if (last === null)
    return (
      <>
        <Band title={t('noTree', { name: currentEnsemble })} />
        <p className={css.wait}>
          {t('noTree.why')}
          <Link to="/c/$conn/activity" params={{ conn: currentEnsemble }}>
            {t('seeActivity')}
          </Link>
        </p>
      </>
    );
  if (at !== null) return <PastView at={at}>{children}</PastView>;
  return (
    <PastContext value={isMoment ? moment : null}>
      <LastBand last={last} hasLogs={data.logs !== null} />
      {children}
    </PastContext>
  );
}

interface ReadPlaceholderProps {
  readonly part: 'tree' | 'activity';
  readonly copy: OpenedCopyView | undefined;
  readonly error: Error | null;
}

function ReadPlaceholder({ part, copy, error }: ReadPlaceholderProps) {
  const t = useFilesFrameTexts();
  const tCommon = useTranslate();
  const title = t(`reading.${part}`, { name: currentEnsemble });
  const { done = 0, failure = null } = copy?.[part] ?? {};
  const total = Math.max(done, copy?.tree.total ?? 0);
  return (
    <>
      <Band title={title} />
      <div className={css.wait} data-testid="reading-files">
        {error !== null ? (
          <ErrorNote error={error} />
        ) : failure !== null ? (
          <p role="alert">{t('failed', { name: currentEnsemble, why: failure })}</p>
        ) : done === 0 ? null : part === 'tree' ? (
          <>
            <progress value={done} max={total} aria-label={title} />
            {t('bytes', { done: formatBytes(done, tCommon), total: formatBytes(total, tCommon) })}
          </>
        ) : (
          <>
            <progress aria-label={title} />
            {t('txns', { n: done })}
          </>
        )}
      </div>
    </>
  );
}

function Band({ title, children }: { readonly title: string; readonly children?: ReactNode }) {
  const t = useFilesFrameTexts();
  return (
    <section aria-label={t('region')} className={pastCss.band} data-testid="files-band">
      <FolderOpen size={20} />
      <h1 className={css.title}>{title}</h1>
      {children}
    </section>
  );
}

function LastBand({ last, hasLogs }: { readonly last: LastTree; readonly hasLogs: boolean }) {
  const t = useFilesFrameTexts();
  const language = useLanguage();
  const travel = useGoToMoment();
  const { zxid, atMs, damage, skipped, isExact } = last;
  const notes = [
    ...(damage === null ? [] : [t('damage', damage)]),
    ...(skipped === null ? [] : [t('skipped', { file: skipped })]),
    ...(isExact ? [] : [t('fuzzy')]),
  ];
  const go = (fields: FormData): void => {
    const at = typedMoment(String(fields.get('at')), atMs ?? Date.now());
    if (at === null) showToast(t('goTo.wrong'));
    else travel(at);
  };
  const title =
    atMs === null || !hasLogs
      ? t('last.snapshot', { name: currentEnsemble, zxid })
      : t((damage ?? skipped) === null ? 'last' : 'last.good', {
          name: currentEnsemble,
          time: formatTime(atMs),
        });
  return (
    <>
      <Band title={title}>
        {atMs === null ? null : (
          <span className={pastCss.caption}>
            {hasLogs ? `${formatDate(atMs, language)}, zxid ${zxid}` : formatTimestamp(atMs)}
          </span>
        )}
        {hasLogs ? (
          <Form className={pastCss.acts} onSubmit={go}>
            <input
              name="at"
              className={css.at}
              aria-label={t('goTo')}
              placeholder={t('goTo')}
              autoComplete="off"
            />
          </Form>
        ) : null}
      </Band>
      {notes.length === 0 ? null : (
        <p className={css.note} data-testid="files-note">
          <TriangleAlert size={16} />
          <span>
            {`${notes.join(' ')} `}
            <Link to="/c/$conn/files" params={{ conn: currentEnsemble }}>
              {t('seeFiles')}
            </Link>
          </span>
        </p>
      )}
    </>
  );
}
