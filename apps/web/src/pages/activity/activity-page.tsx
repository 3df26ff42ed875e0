import { useNavigate, useParams } from '@tanstack/react-router';
import { useRef, useState } from 'react';
import { keyOfEntry } from '../../shared/activity/entry-key.ts';
import css from '../../shared/activity/feed/activity.module.css';
import { type ChangeRow, wantsRecords } from '../../shared/activity/feed/audit/change-rows.ts';
import { useChangesTexts } from '../../shared/activity/feed/audit/en.ts';
import { useOpenChange } from '../../shared/activity/feed/audit/use-changes.ts';
import { auditQueryOf, isAuditOnly } from '../../shared/activity/feed/feed-filters.ts';
import { FeedTable } from '../../shared/activity/feed/feed-table.tsx';
import { useFeed } from '../../shared/activity/feed/use-feed.ts';
import { TapBehindNote } from '../../shared/connection/tap-behind.tsx';
import { currentEnsemble } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useJobTexts } from '../../shared/jobs/en.ts';
import { jobsHeading, jobTitle } from '../../shared/jobs/job-labels.ts';
import { UndoDialog } from '../../shared/jobs/undo-dialog.tsx';
import { sourceHas } from '../../shared/source.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { Details, ListPage } from '../../shared/ui/layout/list-page.tsx';
import { Heading } from '../../shared/ui/layout/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import type { ActivitySearch } from '../../shared/url/activity-search.ts';
import { AuditBar } from './audit/audit-bar.tsx';
import { ChangePane } from './audit/change-pane.tsx';
import { JobPage } from './audit/job-page.tsx';
import { DetailsPane } from './details-pane.tsx';
import { ExportMenu } from './export-menu.tsx';
import { NOTHING_OPEN, useFeedAddress } from './feed-address.ts';
import { FeedEnd, useFeedStates } from './feed-notes.tsx';
import { FeedSearchField } from './feed-search-field.tsx';
import { FeedFilters, FeedTabs } from './feed-tabs.tsx';
import { RangePicker } from './range-picker.tsx';
import { treeBeforeRow } from './tree-before.ts';

/** Shows the feed, or the job that the address names. */
export function ActivityPage() {
  const { id } = useParams({ strict: false });
  return id === undefined ? <FeedPage /> : <JobPage id={id} />;
}

/** One feed of changes, sessions, members, applications, alerts and the audit log, newest first. */
function FeedPage() {
  const t = useTranslate();
  const tJob = useJobTexts();
  const tChanges = useChangesTexts();
  const navigate = useNavigate();
  const { search, isJobList, linkTo, go } = useFeedAddress();
  const feed = useFeed(search);
  const { page, rows } = feed;
  const states = useFeedStates(feed, search);
  const change = useOpenChange(feed.audit.rows, search);
  const entry = page?.entries.find((each) => keyOfEntry(each) === search.sel);
  const current = entry === undefined ? (change?.key ?? search.job) : keyOfEntry(entry);
  const unfinished = useStream((state) => state.jobs).filter(({ endedAtMs }) => endedAtMs === null);
  const isKnown = useStream((state) => state.ensemble !== null);
  // Keep the id here, so that the dialog can show the outcome after the row has lost its undo.
  const [undoId, setUndoId] = useState<string | null>(null);
  const field = useRef<HTMLInputElement>(null);
  const isOnlyJobs = isJobList || (!sourceHas('writes') && isAuditOnly(search));
  const title = isOnlyJobs ? tJob('title') : t('nav.activity');
  usePageTitle(change?.job === undefined ? title : jobTitle(change.job, tJob));
  const hasPast = page?.writesBy === 'tap';
  const close = () => go(NOTHING_OPEN);
  const openTree = (row: ChangeRow): void => {
    const tree = hasPast ? treeBeforeRow(row) : null;
    if (tree !== null)
      void navigate({ to: '/c/$conn/tree', params: { conn: currentEnsemble }, search: tree.search });
  };
  const list = (
    <ListPage current={current} onClose={close} search={field} isWide={change !== undefined}>
      <Pane title={title} head={<FeedFilters search={search} onGo={go} />}>
        {isAuditOnly(search) && !isOnlyJobs ? <AuditBar search={search} onGo={go} /> : null}
        {hasPast && sourceHas('changes') ? <TapBehindNote /> : null}
        {unfinished.length === 0 ? null : (
          <p className={`soft ${css.bar}`}>{jobsHeading(unfinished, tJob).join(t('between.sentences'))}</p>
        )}
        <FeedTable
          {...states}
          rows={rows}
          error={feed.error}
          isBusy={feed.isBusy}
          showsOperations={wantsRecords(auditQueryOf(search))}
          current={current}
          linkTo={(row) => linkTo(selecting(row))}
          onOpen={(row) => go(selecting(row))}
          onTree={openTree}
          onUndo={setUndoId}
          end={<FeedEnd feed={feed} search={search} onGo={go} />}
        />
      </Pane>
      {entry !== undefined ? (
        <DetailsPane entry={entry} search={search} hasPast={hasPast} onClose={close} onGo={go} />
      ) : change !== undefined ? (
        <ChangePane key={change.key} row={change} hasPast={hasPast} onClose={close} onUndo={setUndoId} />
      ) : search.job === undefined ? null : (
        <Details title={tChanges('detail')} label={tChanges('selected')} onClose={close}>
          <p className="note">{isKnown && rows !== undefined ? tJob('gone') : ''}</p>
        </Details>
      )}
    </ListPage>
  );
  const tools = (
    <>
      <FeedSearchField ref={field} search={search} onGo={go} />
      <RangePicker search={search} onGo={go} />
      <ExportMenu search={search} feed={feed} />
    </>
  );
  return (
    <>
      <Heading tools={isOnlyJobs ? null : tools}>{title}</Heading>
      {isOnlyJobs ? (
        list
      ) : (
        <FeedTabs feed={feed} search={search} onGo={go}>
          {list}
        </FeedTabs>
      )}
      {undoId === null ? null : <UndoDialog id={undoId} onClose={() => setUndoId(null)} />}
    </>
  );
}

function selecting({ key, entry, job, record }: ChangeRow): ActivitySearch {
  if (entry !== undefined) return { ...NOTHING_OPEN, sel: key };
  return job === undefined ? { ...NOTHING_OPEN, seq: String(record?.seq) } : { ...NOTHING_OPEN, job: job.id };
}
