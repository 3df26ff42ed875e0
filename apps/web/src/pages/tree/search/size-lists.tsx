import type { JobView } from '@vivarium/contract';
import { useMemo } from 'react';
import { ItemList } from '../../../shared/jobs/item-list.tsx';
import { JobProgress } from '../../../shared/jobs/job-progress.tsx';
import { useJobItems } from '../../../shared/jobs/use-job.ts';
import { Pane } from '../../../shared/ui/layout/pane.tsx';
import { useSearchTexts } from './en.ts';
import css from './search.module.css';

const LISTS = ['node', 'subtree', 'children'] as const;

/** Lists the largest nodes and subtrees. */
export function SizeLists({ job }: { readonly job: JobView }) {
  const t = useSearchTexts();
  const items = useJobItems(job);
  const lists = useMemo(
    () => LISTS.map((what) => [what, items.filter((item) => item.what === what)] as const),
    [items],
  );
  return (
    <Pane title={t('sizes')} className={css.result}>
      <div className={`column ${css.found}`}>
        <JobProgress job={job} />
        <div className={css.lists}>
          {items.length > 0 &&
            lists.map(([what, listed]) => (
              <section key={what} aria-label={t(what)} className="column" data-list={what}>
                <h3>{t(what)}</h3>
                <ItemList job={{ ...job, itemsFound: listed.length, items: listed.length }} items={listed} />
              </section>
            ))}
        </div>
      </div>
    </Pane>
  );
}
