import { useInfiniteQuery } from '@tanstack/react-query';
import type { JobView } from '@vivarium/contract';
import { planRowsQuery } from '../api/jobs.ts';
import { LostPaths } from '../undo/loss-notes.tsx';
import { useJobTexts } from './en.ts';

/** Names the quotas that a move leaves behind, because their rows may be far down in a long plan. */
export function LostQuotas({ job, n }: { readonly job: JobView; readonly n: number }) {
  const t = useJobTexts();
  const { data } = useInfiniteQuery(planRowsQuery(job.id, 'none'));
  const paths = data?.pages[0]?.rows.flatMap(({ what, path }) => (what === 'quotasLeft' ? path : [])) ?? [];
  return (
    <p className="caution">
      {t('loss.quotas', { n })} <LostPaths paths={paths} n={n} />
    </p>
  );
}
