import type { JobView } from '@vivarium/contract';
import { useState } from 'react';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { JobProgress } from '../../../shared/jobs/job-progress.tsx';
import { isCount, sumOf } from '../../../shared/jobs/plan-counts.ts';
import { displayPath } from '../../../shared/path.ts';
import { sourceHas } from '../../../shared/source.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { Pane } from '../../../shared/ui/layout/pane.tsx';
import { ErrorNote } from '../../../shared/ui/notes/fault-note.tsx';
import { usePastMoment } from '../../../shared/url/past-moment.ts';
import { useCopyPaths } from '../actions/use-action-keys.ts';
import { useSearchTexts } from './en.ts';
import { GapNote, ReplaceButton } from './hit-actions.tsx';
import { HitTable } from './hit-table.tsx';
import css from './search.module.css';
import { EVERY_NAME, searchBodyOf } from './search-body.ts';
import { useHitFolder } from './use-hit-folder.ts';
import { type HitsOptions, useHits } from './use-hits.ts';

interface SearchResultsProps extends Pick<HitsOptions, 'search' | 'onAgain'> {
  readonly job: JobView;
  /** Whether the page has shown these results since the job began. */
  readonly wasFollowed: boolean;
  readonly mayReplace: boolean;
}

/** Shows the progress and the results of a search. */
export function SearchResults({ job, search, wasFollowed, mayReplace, onAgain }: SearchResultsProps) {
  const t = useSearchTexts();
  const tJob = useJobTexts();
  const copyPaths = useCopyPaths();
  const isPast = usePastMoment() !== null;
  const [inView, setInView] = useState<readonly string[]>([]);
  const searchHits = useHits({ job, search, inView, onAgain });
  const { hits, rows, isLoaded } = searchHits;
  const folder = useHitFolder(rows, searchHits.searchKey);
  const paths = hits.map(({ path }) => path);
  const actions = (
    <>
      {hits.length === 0 ? null : (
        <Button disabled={!isLoaded} onClick={() => copyPaths(paths)}>
          {t('copyPaths')}
        </Button>
      )}
      {mayReplace && search ? <ReplaceButton {...{ job, search, found: searchHits, onAgain }} /> : null}
    </>
  );
  const isWhole = job.state === 'done' && job.itemsFound <= job.items && sumOf(job.counts, 'hidden') === 0;
  const wasLeft = !wasFollowed && isLoaded && search !== null && !isPast && sourceHas('changes');
  return (
    <Pane
      title={t('hits')}
      caption={
        isLoaded &&
        t(isWhole ? 'listed' : 'listed.partial', { n: hits.length }) +
          t('edited', { n: rows.length - hits.length }) +
          t('below', { path: displayPath(folder) })
      }
      end={actions}
      className={css.result}
    >
      <div className={`column ${css.found}`}>
        {/* The job's own counts of matches do not follow the changes. */}
        <JobProgress job={{ ...job, counts: job.counts.filter(([name]) => isCount(name, 'hidden')) }} />
        <ErrorNote error={searchHits.error} />
        <HitTable
          hits={rows}
          folder={folder}
          search={search ?? searchBodyOf(EVERY_NAME)}
          mark={job.query ?? ''}
          isSearching={!isLoaded}
          empty={tJob('items.noMatch')}
          hasSizes
          onShow={setInView}
        />
        {job.itemsFound > job.items ? (
          <p className="soft">{tJob('items.cut', { shown: job.items, all: job.itemsFound })}</p>
        ) : null}
        {searchHits.hasGap || wasLeft ? <GapNote job={job} onAgain={onAgain} /> : null}
      </div>
    </Pane>
  );
}
