import { useMatch, useNavigate, useParams } from '@tanstack/react-router';
import { useState } from 'react';
import { keyOfEntry, timeOf } from '../../shared/activity/entry-key.ts';
import type { SingleEntry } from '../../shared/activity/entry-line.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useJobTexts } from '../../shared/jobs/en.ts';
import { jobsHeading, jobTitle } from '../../shared/jobs/job-labels.ts';
import { UndoDialog } from '../../shared/jobs/undo-dialog.tsx';
import { sourceHas } from '../../shared/source.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { Button } from '../../shared/ui/button.tsx';
import { Details, ListPage } from '../../shared/ui/list-page.tsx';
import { UnseenHeading } from '../../shared/ui/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import { searchOfTime } from '../../shared/url/activity-search.ts';
import type { AuditParams } from '../../shared/url/page-search.ts';
import { queryOf } from './audit-query.ts';
import { AuditToolbar } from './audit-toolbar.tsx';
import { ChangePane } from './change-pane.tsx';
import { type ChangeRow, wantsRecords } from './change-rows.ts';
import { ChangesFilter } from './changes-filter.tsx';
import { ChangesTable } from './changes-table.tsx';
import { useChangesTexts } from './en.ts';
import { useChanges, useOpenChange } from './use-changes.ts';

const NOTHING_OPEN = { seq: undefined, job: undefined };

/** Lists what happened. A change that was made through Vivarium has its difference, progress and undo. */
export function ChangesPage() {
  const t = useTranslate();
  const tChanges = useChangesTexts();
  const tJob = useJobTexts();
  const { search, linkTo, go } = useAddress();
  const query = queryOf(search);
  const { pages, events, rows, searchedTo } = useChanges(query);
  const open = useOpenChange(rows, search);
  const unfinished = useStream((state) => state.jobs).filter(({ endedAtMs }) => endedAtMs === null);
  const isKnown = useStream((state) => state.ensemble !== null);
  // Keep the id here, so that the dialog can show the outcome after the row has lost its undo.
  const [undoId, setUndoId] = useState<string | null>(null);
  const isAudited = sourceHas('writes');
  const title = isAudited ? t('nav.activity') : tJob('title');
  usePageTitle(open?.job === undefined ? title : jobTitle(open.job, tJob));
  const searching = searchedTo && tChanges('searching', { time: formatTimestamp(Date.parse(searchedTo)) });
  const filters = Object.keys(query).length;
  const navigate = useNavigate();
  const linkOf = (row: ChangeRow) =>
    row.entry === undefined ? linkTo(selecting(row)) : linkToEvent(row.entry);
  const watchedFromMs = events?.data?.watchedFromMs ?? null;
  const none =
    watchedFromMs === null
      ? tChanges('none')
      : tChanges('none.since', { time: formatTimestamp(watchedFromMs) });
  const close = () => go(NOTHING_OPEN);
  return (
    <>
      <UnseenHeading />
      <ListPage current={open?.key ?? search.job} onClose={close} isWide>
        <Pane
          title={title}
          caption={open === undefined ? tChanges('caption') : undefined}
          end={isAudited && <AuditToolbar query={query} />}
        >
          {isAudited ? <ChangesFilter search={search} onGo={(next) => go(next, true)} /> : null}
          {unfinished.length === 0 ? null : (
            <p className="note">{jobsHeading(unfinished, tJob).join(t('between.sentences'))}</p>
          )}
          <ChangesTable
            rows={rows}
            showsOperations={wantsRecords(query)}
            error={pages.error ?? events?.error ?? null}
            loading={searching ?? tChanges('reading')}
            manual={query.kind === 'job' ? 'jobs' : 'audit'}
            empty={
              filters === 1 && query.kind === 'job' ? tJob('none') : filters > 0 ? tChanges('noMatch') : none
            }
            current={open?.key}
            linkTo={linkOf}
            onOpen={(row) => void navigate(linkOf(row))}
            onUndo={setUndoId}
            end={
              searching ??
              (pages.hasNextPage ? (
                <Button disabled={pages.isFetchingNextPage} onClick={() => void pages.fetchNextPage()}>
                  {tChanges('older')}
                </Button>
              ) : (
                events?.data?.more && tChanges('moreEvents')
              ))
            }
          />
        </Pane>
        {open !== undefined ? (
          <ChangePane key={open.key} row={open} onClose={close} onUndo={setUndoId} />
        ) : search.job === undefined ? null : (
          <Details title={tChanges('detail')} label={tChanges('selected')} onClose={close}>
            <p className="note">{isKnown && rows !== undefined ? tJob('gone') : ''}</p>
          </Details>
        )}
      </ListPage>
      {undoId === null ? null : <UndoDialog id={undoId} onClose={() => setUndoId(null)} />}
    </>
  );
}

/** An event opens in its time range, with what happened around it. */
function linkToEvent(entry: SingleEntry) {
  const path = entry.kind === 'znode' && entry.path !== '/' ? entry.path : null;
  const range = searchOfTime(timeOf(entry), timeOf(entry));
  const search = { ...range, ...(path === null ? {} : { path }), sel: keyOfEntry(entry) };
  return { to: '/c/$conn/activity', params: { conn: currentEnsemble }, search } as const;
}

function selecting({ job, record }: ChangeRow): AuditParams {
  return { job: job?.id, seq: job === undefined ? String(record?.seq) : undefined };
}

/** Returns the page's state. `/jobs` stands for the filter `kind=job`, and `/jobs/ID` also selects a job. */
function useAddress() {
  const match = useMatch({ strict: false });
  const { id } = useParams({ strict: false });
  const navigate = useNavigate();
  const isJobs = match.routeId !== '/c/$conn/audit';
  const search: AuditParams = {
    ...(match.search as AuditParams),
    ...(isJobs && { kind: 'job' }),
    ...(id !== undefined && { job: id }),
  };
  const linkTo = (change: AuditParams) => {
    const next = { ...search, ...change };
    return isJobs && next.kind === 'job'
      ? ({
          to: '/c/$conn/jobs',
          params: { conn: currentEnsemble },
          search: { ...next, kind: undefined },
        } as const)
      : ({ to: '/c/$conn/audit', params: { conn: currentEnsemble }, search: next } as const);
  };
  return {
    search,
    linkTo,
    go: (change: AuditParams, replace = false) => void navigate({ ...linkTo(change), replace }),
  };
}
