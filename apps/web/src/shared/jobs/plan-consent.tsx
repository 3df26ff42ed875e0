import type { JobKind, JobView } from '@vivarium/contract';
import { type Consent, ConsentFields } from '../confirmation/consent.tsx';
import { useJobTexts } from './en.ts';
import { countOf } from './job-labels.ts';
import { deletesOf } from './plan-counts.ts';

const NAME_LABELS: Partial<Record<JobKind, 'delete.type' | 'prune.type' | 'restore.type'>> = {
  deletePlan: 'delete.type',
  cleanupPlan: 'delete.type',
  importPlan: 'prune.type',
  restorePlan: 'restore.type',
};

/** Asks for the confirmations of a plan, with its counts in their labels. */
export function PlanConsent({
  plan,
  consent,
}: {
  readonly plan: JobView | undefined;
  readonly consent: Consent;
}) {
  const t = useJobTexts();
  const key = plan && NAME_LABELS[plan.kind];
  const isDelete = key === 'delete.type';
  const n = plan?.confirmations?.find(({ code }) => code === 'WRONG_NAME')?.count ?? deletesOf(plan);
  const ephemerals = { n: countOf(plan, 'ephemeral'), owners: countOf(plan, 'owners') };
  const ephemeralsKey = ephemerals.owners === 0 ? 'delete.chosenEphemerals' : 'delete.ephemerals';
  return (
    <>
      {isDelete && countOf(plan, 'undoable') === 1 && ephemerals.n < n ? (
        <p className="soft">{t('delete.undoable')}</p>
      ) : null}
      <ConsentFields
        consent={consent}
        nameLabel={key && ((name) => t(key, { name, n }))}
        labels={{ EPHEMERALS_INSIDE: t(ephemeralsKey, ephemerals) }}
        isFocused={isDelete && countOf(plan, 'unticked') === 0}
      />
    </>
  );
}
