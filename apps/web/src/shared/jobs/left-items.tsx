import type { JobView } from '@vivarium/contract';
import { ItemList } from './item-list.tsx';
import { isHeld } from './job-words.ts';
import { useJobItems } from './use-job.ts';

/** Lists the znodes that a job has left, if there are any. */
export function LeftItems({ job }: { readonly job: JobView }) {
  const items = useJobItems(job);
  return job.items === 0 || isHeld(job) ? null : <ItemList job={job} items={items} />;
}
