import { useInfiniteQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import { AUDIT_PAGE } from '@vivarium/contract';
import { useEffect } from 'react';
import { auditQuery, invalidateAudit } from '../../shared/api/audit.ts';
import { formatStamp } from '../../shared/i18n/format.ts';
import { changes } from '../../shared/stores/changes.ts';
import { Button } from '../../shared/ui/button.tsx';
import { ListPage } from '../../shared/ui/list-page.tsx';
import { UnseenHeading } from '../../shared/ui/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import type { AuditSearch } from '../../shared/url/page-search.ts';
import { AuditAnswers } from './audit-answers.tsx';
import { AuditFilter } from './audit-filter.tsx';
import { queryOf } from './audit-query.ts';
import { AuditTable } from './audit-table.tsx';
import { AuditTools } from './audit-tools.tsx';
import { useAuditTexts } from './en.ts';
import { RecordPane } from './record-pane.tsx';
import { unhurried } from './unhurried.ts';

/** Shows who changed what from this dashboard. */
export function AuditPage() {
  const at = useAuditTexts();
  usePageTitle(at('title'));
  const search: AuditSearch = useSearch({ from: '/c/$conn/audit', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn/audit' });
  const go = (next: AuditSearch, replace: boolean) =>
    void navigate({ search: (now) => ({ ...now, ...next }), replace });
  const query = queryOf(search);
  const queries = useQueryClient();
  const pages = useInfiniteQuery(auditQuery(query));
  // Refetch when the write protection or a job changes, because both add audit records.
  useEffect(() => {
    const reread = unhurried(() => invalidateAudit(queries));
    const stops = [changes.on('guard', reread), changes.on('job', reread), changes.onMissed(reread)];
    return () => {
      for (const stop of stops) stop();
    };
  }, [queries]);
  const records = pages.data?.pages.flatMap((page) => page.records);
  const readTo = pages.data?.pages.at(-1)?.readTo;
  // Each request searches only part of the log. Keep fetching until a page is full, so that rare records in a long log
  // are found.
  const isShort = records !== undefined && records.length < AUDIT_PAGE;
  const { hasNextPage, isFetching, isError, fetchNextPage } = pages;
  useEffect(() => {
    if (isShort && hasNextPage && !isFetching && !isError) void fetchNextPage();
  }, [isShort, hasNextPage, isFetching, isError, fetchNextPage]);
  const searching =
    isShort && hasNextPage && readTo !== undefined
      ? at('searching', { time: formatStamp(Date.parse(readTo)) })
      : null;
  const open = records?.find(({ seq }) => String(seq) === search.seq);
  const isFiltered = Object.keys(query).length > 0;
  const close = () => go({ seq: undefined }, false);
  return (
    <>
      <UnseenHeading />
      <ListPage current={open && search.seq} onClose={close}>
        <Pane title={at('title')} caption={at('caption')} end={<AuditTools query={query} />}>
          <AuditFilter search={search} onGo={(next) => go(next, true)} />
          <AuditTable
            rows={records?.length === 0 && searching !== null ? undefined : records}
            error={pages.error}
            loading={searching ?? at('reading')}
            manual="audit"
            empty={at(isFiltered ? 'noMatch' : 'none')}
            current={search.seq}
            onOpen={({ seq }) => go({ seq: String(seq) === search.seq ? undefined : String(seq) }, false)}
            end={
              searching ??
              (hasNextPage && (
                <Button disabled={pages.isFetchingNextPage} onClick={() => void pages.fetchNextPage()}>
                  {at('older')}
                </Button>
              ))
            }
          />
        </Pane>
        {open !== undefined ? (
          <RecordPane record={open} onClose={close} />
        ) : records === undefined ? null : (
          <AuditAnswers
            records={records}
            onActor={(actor) => go({ actor }, false)}
            onChoose={(seq) => go({ seq }, false)}
          />
        )}
      </ListPage>
    </>
  );
}
