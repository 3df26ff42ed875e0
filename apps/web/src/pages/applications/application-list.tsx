import { Link, useNavigate } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { FindingLevelLabel, useLocalText } from '../../shared/health/finding-parts.tsx';
import { currentEnsemble } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { EmptyState } from '../../shared/ui/layout/empty-state.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import { Status } from '../../shared/ui/notes/status.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { usePastMoment } from '../../shared/url/past-moment.ts';
import css from './applications.module.css';
import { useApplicationsTexts } from './en.ts';
import { isLevel, type ListRow, listRowsOf, type RowState } from './list-rows.ts';
import { useIsOutdated } from './use-is-outdated.ts';
import type { ApplicationListItem } from './use-sorted-applications.ts';
import { withoutRepeats } from './without-repeats.ts';

interface ApplicationListProps {
  readonly applications: readonly ApplicationListItem[];
  readonly error: Error | null;
  /** Whether the search for applications stopped at its limit. */
  readonly isPartial: boolean;
  /** Returns the tables of an application. */
  readonly preview: (id: string) => ReactNode;
}

/** A longer list fills the page by itself. */
const PREVIEW_ROWS_MAX = 8;

/** Lists all applications with their state, worst first. Below a short list are the tables of the first one. */
export function ApplicationList({ applications, error, isPartial, preview }: ApplicationListProps) {
  const t = useTranslate();
  const tApplications = useApplicationsTexts();
  const local = useLocalText();
  const navigate = useNavigate();
  const isPast = usePastMoment() !== null;
  const isStale = (useIsOutdated() && !isPast) || error !== null;
  const rows = listRowsOf(applications, isStale);
  const first = rows.length > PREVIEW_ROWS_MAX ? undefined : rows[0];
  return (
    <>
      <ListHeading rows={rows} isStale={isStale} />
      <div className={`page ${css.page}`}>
        <ErrorNote error={error} />
        {rows.length === 0 ? (
          isStale || (
            <Pane title={t('nav.applications')} head={null} className={css.long}>
              <EmptyState title={tApplications('none')}>{tApplications('none.why')}</EmptyState>
            </Pane>
          )
        ) : (
          <Pane title={t('nav.applications')} head={null}>
            <Table
              label={t('nav.applications')}
              testId="application-list"
              rows={rows}
              rowKey={({ id }) => id}
              rowData={({ id, state }) => ({ 'data-key': id, 'data-state': state })}
              onOpen={(row) => void navigate(linkOf(row))}
              isStacked
              className={css.list}
              columns={[
                { head: tApplications('list.name'), cell: (row) => <Link {...linkOf(row)}>{row.name}</Link> },
                { head: tApplications('state'), cell: ({ state }) => <StateLabel state={state} /> },
                {
                  head: tApplications('list.path'),
                  variant: 'mono',
                  fit: 'wrap',
                  cell: ({ root }) => escapeInvisible(root),
                },
                {
                  head: tApplications('list.details'),
                  fit: 'wrap',
                  className: css.details,
                  cell: ({ problem, summary }) => (
                    <>
                      {problem && (
                        <strong>
                          {tApplications('sentence', { text: local(problem.text) }) + t('between.sentences')}
                        </strong>
                      )}
                      {withoutRepeats(local(summary), problem ? [local(problem.text)] : [])}
                    </>
                  ),
                },
              ]}
            />
          </Pane>
        )}
        {isPartial ? <p className="soft">{tApplications('partial')}</p> : null}
        {first === undefined ? null : (
          <>
            <h2 className="row">
              {first.name}{' '}
              {first.isNameShared ? <span className="mono">{escapeInvisible(first.root)}</span> : null}
            </h2>
            {preview(first.id)}
          </>
        )}
      </div>
    </>
  );
}

function linkOf({ id }: ListRow) {
  return { to: '/c/$conn/applications', params: { conn: currentEnsemble }, search: { app: id } } as const;
}

function ListHeading({ rows, isStale }: { readonly rows: readonly ListRow[]; readonly isStale: boolean }) {
  const t = useApplicationsTexts();
  const among = (...states: RowState[]): ListRow[] => rows.filter(({ state }) => states.includes(state));
  const text = (): string => {
    const [worst, ...failing] = among('now', 'soon');
    if (worst !== undefined) return t('heading.failing', { name: worst.name, others: failing.length });
    const [suspect, ...pending] = among('pending');
    if (suspect !== undefined) return t('heading.pending', { name: suspect.name, others: pending.length });
    if (isStale) return t('heading.stale');
    if (rows.length === 0) return t('heading.none');
    const [unread] = among('partlyRead');
    if (unread !== undefined) return t('heading.partlyRead', { name: unread.name });
    const hasRemarks = among('advice', 'muted', 'noFindings').length > 0;
    return t(hasRemarks ? 'heading.nothingUrgent' : 'heading.ok', { n: rows.length });
  };
  return (
    <div className="heading">
      <h1 data-testid="applications-verdict">{text()}</h1>
    </div>
  );
}

function StateLabel({ state }: { readonly state: RowState }) {
  const t = useApplicationsTexts();
  if (isLevel(state)) return <FindingLevelLabel level={state} />;
  return <Status level={state === 'ok' ? 'ok' : 'unknown'}>{t(`list.state.${state}`)}</Status>;
}
