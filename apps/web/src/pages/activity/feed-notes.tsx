import type { ActivityPage } from '@vivarium/contract';
import { useChangesTexts } from '../../shared/activity/feed/audit/en.ts';
import { type FeedTranslate, useFeedTexts } from '../../shared/activity/feed/en.ts';
import { isAuditOnly } from '../../shared/activity/feed/feed-filters.ts';
import { useFeedLineTexts } from '../../shared/activity/feed/feed-line.ts';
import { shortGapsText } from '../../shared/activity/feed/short-gaps.ts';
import { liveRangeOf } from '../../shared/activity/feed/time-range.ts';
import type { Feed } from '../../shared/activity/feed/use-feed.ts';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { useJobTexts } from '../../shared/jobs/en.ts';
import { sourceHas } from '../../shared/source.ts';
import { useIsKeeper } from '../../shared/stores/keeper.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { VisibilityLink } from '../../shared/ui/links/visibility-link.tsx';
import type { ActivitySearch } from '../../shared/url/activity-search.ts';
import { type FeedAddress, NOTHING_OPEN } from './feed-address.ts';

interface NotesProps {
  readonly feed: Feed;
  readonly search: ActivitySearch;
}

/** Returns what the table shows while it has no rows. */
export function useFeedStates(feed: Feed, search: ActivitySearch) {
  const t = useFeedTexts();
  const tChanges = useChangesTexts();
  const tJob = useJobTexts();
  const verdict = useStream(({ ensemble }) => ensemble?.standing.verdict.kind);
  const { page, hasFailed, audit } = feed;
  const searching =
    audit.searchedTo && tChanges('searching', { time: formatTimestamp(Date.parse(audit.searchedTo)) });
  const loading = hasFailed ? t('failed') : searching || t('reading');
  if (isAuditOnly(search)) {
    const isJobs = search.kind === 'job' && !isFiltered(search) && liveRangeOf(search) === 'all';
    const manual = search.kind === 'job' ? 'jobs' : 'audit';
    return { loading, manual, empty: isJobs ? tJob('none') : tChanges('noMatch') } as const;
  }
  if (hasFailed || page === undefined) return { loading, empty: loading };
  // An outage that began before Vivarium did has no entry.
  const isOut =
    ['noQuorum', 'electing', 'unreachable', 'split'].includes(verdict ?? '') && liveRangeOf(search) !== null;
  return {
    loading,
    empty: (
      <>
        <p>{isOut ? t('empty.outage') : emptyText(page, search, t)}</p>
        <Limits feed={feed} search={search} />
      </>
    ),
  };
}

function isFiltered({ path, session, client, who, application, q, op }: ActivitySearch): boolean {
  return (path ?? session ?? client ?? who ?? application ?? q ?? op) !== undefined;
}

function emptyText({ toMs, keptFromMs }: ActivityPage, search: ActivitySearch, t: FeedTranslate): string {
  if (toMs < (keptFromMs ?? 0)) return t('empty.unwatched');
  return t(isFiltered(search) || search.kind !== undefined ? 'empty.noMatch' : 'empty');
}

/** The end of the feed: how to get older rows, and what the rows cannot show. */
export function FeedEnd({ feed, search, onGo }: NotesProps & { readonly onGo: FeedAddress['go'] }) {
  const t = useFeedTexts();
  const tChanges = useChangesTexts();
  const { audit, olderThanMs, hasOlderActions, range } = feed;
  const showOlder = (toMs: number) =>
    onGo({ ...NOTHING_OPEN, last: undefined, from: String(range.fromMs), to: String(Math.ceil(toMs)) });
  return (
    <>
      {hasOlderActions ? (
        <Button disabled={audit.pages.isFetching} onClick={() => void audit.pages.fetchNextPage()}>
          {tChanges('older')}
        </Button>
      ) : olderThanMs === null ? null : (
        <>
          <p>{t('more', { time: formatTimestamp(olderThanMs) })}</p>
          <Button onClick={() => showOlder(olderThanMs)}>{t('older')}</Button>
        </>
      )}
      <Limits feed={feed} search={search} />
    </>
  );
}

/** Says what the data source cannot show, if that matters for these filters. */
function Limits({ feed: { page, shortGaps }, search }: NotesProps) {
  const texts = useFeedLineTexts();
  const t = texts.feed;
  const isKeeper = useIsKeeper();
  if (page === undefined || isAuditOnly(search) || search.application !== undefined) return null;
  const { kind, session, client } = search;
  const { writesBy, unnamed = 0 } = page;
  if (kind === 'sessions' && writesBy !== 'tap')
    return (
      <p>
        {t('limit.sessions')} <VisibilityLink />
      </p>
    );
  if (kind !== undefined && kind !== 'writes') return null;
  const isByClient = (session ?? client) !== undefined;
  const limit =
    writesBy === 'count' && isKeeper ? 'keeper' : writesBy === 'watch' && isByClient ? 'byClient' : writesBy;
  return (
    <>
      {shortGaps.length > 0 ? <p>{shortGapsText(shortGaps, texts)}</p> : null}
      {unnamed > 0 ? <p>{t('limit.unnamed', { n: unnamed })}</p> : null}
      <p>
        {t(`limit.${limit}`)}{' '}
        {writesBy === 'tap' || isKeeper || !sourceHas('status') ? null : <VisibilityLink />}
      </p>
    </>
  );
}
