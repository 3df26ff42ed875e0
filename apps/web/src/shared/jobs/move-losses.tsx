import { useInfiniteQuery } from '@tanstack/react-query';
import type { JobView } from '@vivarium/contract';
import { planRowsQuery } from '../api/jobs.ts';
import { Checkbox } from '../ui/controls/field.tsx';
import { LostPaths } from '../undo/loss-notes.tsx';
import { useJobTexts } from './en.ts';

interface LossConsentProps {
  readonly isGiven: boolean;
  readonly onChange: (isGiven: boolean) => void;
}

/** Asks before a move loses a sequence counter or a quota. */
export function LossConsent({ isGiven, onChange }: LossConsentProps) {
  const t = useJobTexts();
  return (
    <Checkbox className="check caution" checked={isGiven} onCheck={onChange}>
      <span>{t('loss.confirm')}</span>
    </Checkbox>
  );
}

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
