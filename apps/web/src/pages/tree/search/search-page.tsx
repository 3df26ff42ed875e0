import { useNavigate, useSearch } from '@tanstack/react-router';
import type { SearchBody, SizesBody } from '@vivarium/contract';
import { useEffect, useRef, useState } from 'react';
import { searchMutation } from '../../../shared/api/jobs.ts';
import { useJob, useJobSubmit } from '../../../shared/jobs/use-job.ts';
import { useStream } from '../../../shared/stores/stream-store.ts';
import { Heading } from '../../../shared/ui/layout/page-heading.tsx';
import { usePageTitle } from '../../../shared/ui/layout/page-title.ts';
import { Pane } from '../../../shared/ui/layout/pane.tsx';
import { FaultNote } from '../../../shared/ui/notes/fault-note.tsx';
import { usePastMoment } from '../../../shared/url/past-moment.ts';
import type { SearchSearch } from '../../../shared/url/search-search.ts';
import { ZnodeActions } from '../actions/znode-actions.tsx';
import { SaveBar } from '../save/save-bar.tsx';
import { SelectionBar } from '../selection/selection-bar.tsx';
import { useSearchTexts } from './en.ts';
import { LargestNow } from './largest-now.tsx';
import css from './search.module.css';
import { searchBodyOf } from './search-body.ts';
import { SearchForm } from './search-form.tsx';
import { SearchResults } from './search-results.tsx';
import { SizeLists } from './size-lists.tsx';

/** The search with all its options and a table of results, and the largest znodes. */
export function SearchPage() {
  const t = useSearchTexts();
  const search: SearchSearch = useSearch({ from: '/c/$conn/search', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn/search' });
  const { submit, fault, job: own, isPending } = useJobSubmit(searchMutation, { isConcurrent: true });
  const job = useJob(search.job ?? null);
  const past = usePastMoment();
  const isSizes = search.view === 'sizes';
  const [isEdited, setEdited] = useState(false);
  /** A search that the user did not ask for adds no entry to the browser's history. */
  const start = (requested: SearchSearch, replace = false): void =>
    void submit(
      { ...bodyOf(requested), ...(past && { at: past.at }) },
      {
        onSuccess: (started) => navigate({ search: { ...requested, job: started.job.id }, replace }),
      },
    );
  useFollowLink(search, (requested) => start(requested, true));
  // Focus the text field, so that the user can type at once.
  useEffect(() => document.getElementById('search-text')?.focus(), []);
  const title = t(isSizes ? 'largest' : 'title');
  usePageTitle(search.q === undefined || isSizes ? title : `${title} “${search.q}”`);
  return (
    <>
      {past === null ? <Heading>{title}</Heading> : null}
      <div className={`page ${css.page}`}>
        <Pane title={title} head={null} className={css.form}>
          <SearchForm
            key={JSON.stringify([search.q, search.under, search.view, search.in, search.as, search.case])}
            search={search}
            onStart={start}
            onEdited={setEdited}
          />
          {job === undefined ? <p className="note">{isSizes ? t('sizesHint') : t('hint')}</p> : null}
          <FaultNote fault={fault} />
        </Pane>
        {job === undefined ? (
          past === null && <LargestNow />
        ) : job.kind === 'sizes' ? (
          <SizeLists job={job} />
        ) : (
          <SearchResults
            job={job}
            search={search.q === undefined ? null : { ...searchBodyOf(search), ...(past && { at: past.at }) }}
            wasFollowed={own === undefined ? isPending : own.id === job.id}
            mayReplace={!isEdited}
            onAgain={() => start(search, true)}
          />
        )}
      </div>
      <SelectionBar />
      {past === null ? <SaveBar /> : null}
      <ZnodeActions />
    </>
  );
}

function bodyOf(requested: SearchSearch): SearchBody | SizesBody {
  return requested.view === 'sizes' ? { under: requested.under ?? '/' } : searchBodyOf(requested);
}

/**
 * Starts the search that the URL describes, at most once. Does nothing if the URL names a search job that the server
 * still has.
 */
function useFollowLink(search: SearchSearch, start: (requested: SearchSearch) => void): void {
  const isKnown = useStream((state) => state.heardAtMs !== null);
  const retained = useStream(({ jobs }) => jobs.some(({ id }) => id === search.job));
  const followed = useRef('');
  useEffect(() => {
    const { job, ...requested } = search;
    const key = JSON.stringify(requested);
    if (!isKnown || retained || requested.q === undefined || followed.current === key) return;
    followed.current = key;
    start(requested);
  });
}
