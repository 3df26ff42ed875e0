import type { JobItem, JobView } from '@vivarium/contract';
import { Replace } from 'lucide-react';
import { useState } from 'react';
import { WriteButton } from '../../shared/guard/write-button.tsx';
import { formatTime } from '../../shared/i18n/format.ts';
import { ItemList, SHORT_ROWS_MAX } from '../../shared/jobs/item-list.tsx';
import { JobProgress } from '../../shared/jobs/job-progress.tsx';
import { useJobItems } from '../../shared/jobs/use-job.ts';
import { Button } from '../../shared/ui/button.tsx';
import { copyText } from '../../shared/ui/copy.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import { useSearchTexts } from './en.ts';
import css from './search.module.css';
import { SizeLists } from './size-lists.tsx';
import { useFollowChanges } from './use-follow-changes.ts';
import { useHits } from './use-hits.ts';

interface SearchResultsProps {
  readonly job: JobView;
  /** Null if the results do not follow the tree. */
  readonly onAgain: (() => void) | null;
  /** Null if the text of this search cannot be replaced. */
  readonly onReplace: (() => void) | null;
}

/** Shows the progress and the results of a search, or the largest znodes. */
export function SearchResults({ job, onAgain, onReplace }: SearchResultsProps) {
  const t = useSearchTexts();
  const items = useJobItems(job);
  const [inView, setInView] = useState<readonly JobItem[] | null>(null);
  const isOutdated = useFollowChanges(job, items, inView ?? items.slice(0, SHORT_ROWS_MAX), onAgain);
  const hits = useHits(job, items);
  const isSizes = job.kind === 'sizes';
  const value = job.state === 'done' ? items.find(({ what }) => what === 'data') : undefined;
  const replace = onReplace !== null && value !== undefined && (
    <WriteButton icon={Replace} path={value.path} onWrite={onReplace}>
      {t('replaceOpen')}
    </WriteButton>
  );
  const copy = (): void =>
    void copyText(hits.map(({ path }) => path).join('\n'), t('pathsCopied', { n: hits.length }));
  const acts = !isSizes && hits.length > 0 && (
    <>
      <Button disabled={job.endedAtMs === null || items.length < job.items} onClick={copy}>
        {t('copyPaths')}
      </Button>
      {replace}
    </>
  );
  return (
    <Pane title={t(isSizes ? 'sizes' : 'hits')} end={acts} className={css.result}>
      <div className={css.found}>
        <JobProgress job={job} />
        {isOutdated ? (
          <p className={css.outdated} role="status">
            {t('outdated', { time: formatTime(job.startedAtMs) })}{' '}
            <Button onClick={() => onAgain?.()}>{t('again')}</Button>
          </p>
        ) : null}
        {isSizes ? (
          <SizeLists job={job} items={items} />
        ) : (
          <ItemList job={job} items={hits} mark={job.query ?? ''} onShow={setInView} />
        )}
      </div>
    </Pane>
  );
}
